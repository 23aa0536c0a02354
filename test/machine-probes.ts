/** What this machine can do. A test that needs more than Node and npm is skipped where its probe fails. */
import { spawnSync } from 'node:child_process';
import {
  accessSync,
  constants,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';

export const hasGit = (): boolean => spawnSync('git', ['--version']).status === 0;

/** On Windows, any link but a junction needs an administrator or Developer Mode. */
export const canCreateLinks = (type: 'dir' | 'junction' = 'dir'): boolean =>
  succeedsOnNewPath((path) => {
    mkdirSync(`${path}-target`);
    symlinkSync(`${path}-target`, path, type);
    // Some systems report success without creating anything.
    lstatSync(path);
  });

/** Root can write to any file, and some file systems have no permissions. */
export const canWriteProtect = (): boolean =>
  !succeedsOnNewPath((path) => {
    writeFileSync(path, '', { mode: 0o400 });
    accessSync(path, constants.W_OK);
  });

function succeedsOnNewPath(attempt: (path: string) => void): boolean {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-probe-`);
  try {
    attempt(`${folder}/probe`);
    return true;
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
