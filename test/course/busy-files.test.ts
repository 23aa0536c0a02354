import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { replaceFilesAtomically } from '../../src/features/cli/replace-files-atomically.ts';
import { describeFsError } from '../../src/lib/node/fs-error.ts';
import { createExerciseFileStore } from '../../src/plugins/file-sync/exercise-file-store.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = fs.mkdtempSync(`${tmpdir()}/lockstep-busy-`);
  path = `${folder}/a/b.ts`;
  replaceFilesAtomically([{ path, text: 'old' }]);
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  fs.rmSync(folder, { recursive: true });
});

/** Makes this many renames fail, as they do on Windows while the target is open. */
function failRenames(count: number, onFailure = () => {}) {
  const { renameSync } = fs;
  vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
    if (count-- <= 0) return renameSync(from, to);
    onFailure();
    throw Object.assign(new Error('EPERM: operation not permitted, rename'), {
      code: 'EPERM',
      syscall: 'rename',
      path: from,
    });
  });
  vi.spyOn(fs.promises, 'rename').mockImplementation(async (from, to) => fs.renameSync(from, to));
  syncBuiltinESMExports();
}

const texts = () =>
  fs.readdirSync(`${folder}/a`).map((name) => fs.readFileSync(`${folder}/a/${name}`, 'utf8'));
const saveFromPage = () => createExerciseFileStore(folder).write('a/b', 'new', (text) => text === 'old');
const saveFromCommand = async () => replaceFilesAtomically([{ path, text: 'new' }]);

it.each([
  ['the page', saveFromPage],
  ['a command', saveFromCommand],
])('%s waits for a file that is open briefly', async (_, save) => {
  failRenames(2);
  await save();
  expect(texts()).toEqual(['new']);
});

it('both report a file that stays open, and leave it unchanged', async () => {
  failRenames(Infinity);
  await expect(saveFromPage()).rejects.toMatchObject({ status: 423 });
  expect(await saveFromCommand().catch(describeFsError)).toMatch(
    /b\.ts cannot .* another program has it open/,
  );
  expect(texts()).toEqual(['old']);
});

it('the page doesn’t overwrite what the other program wrote meanwhile', async () => {
  failRenames(1, () => fs.writeFileSync(path, 'theirs'));
  expect(await saveFromPage()).toBe(false);
  expect(texts()).toEqual(['theirs']);
});
