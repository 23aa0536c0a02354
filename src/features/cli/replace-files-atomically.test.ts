import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { replaceFilesAtomically } from './replace-files-atomically.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(`${tmpdir()}/lockstep-replace-`)));
afterEach(() => rmSync(folder, { recursive: true }));

const change = (name: string, text: string) => ({ path: `${folder}/${name}`, text });
const files = () =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]));

it('gives each file its new text, and leaves no other files', () => {
  writeFileSync(`${folder}/a`, 'old');
  replaceFilesAtomically([change('a', 'new'), change('b', 'grün')]);
  expect(files()).toEqual({ a: 'new', b: 'grün' });
});

it('restores the files that it has replaced when it cannot replace the next one', () => {
  writeFileSync(`${folder}/a`, 'grün', 'latin1');
  writeFileSync(`${folder}/empty`, '');
  // The same file twice: the second time, its temporary file no longer exists.
  expect(() =>
    replaceFilesAtomically([
      change('a', 'new'),
      change('empty', 'new'),
      change('b', 'new'),
      change('b', 'again'),
    ]),
  ).toThrow(/ENOENT/);
  expect(files()).toEqual({ a: expect.any(String), empty: '' });
  expect(readFileSync(`${folder}/a`, 'latin1')).toBe('grün');
});
