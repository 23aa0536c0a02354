import { accessSync, constants, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { repoRoot } from './repo-root.ts';

/**
 * Returns a folder in `.lockstep` for files that a command needs, such as those of the lab's servers. Falls
 * back to a temporary folder if that isn't writable.
 */
export function ensureWorkFolder(name: string, parent = `${repoRoot}/.lockstep`): string {
  const folder = `${parent}/${name}`;
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    return folder;
  } catch {
    return `${tmpdir()}/lockstep${parent.replaceAll(/\W+/g, '-')}/${name}`;
  }
}
