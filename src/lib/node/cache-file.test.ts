import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readCached, ignoringFsErrors, writeCached } from './cache-file.ts';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(`${tmpdir()}/lockstep-cache-`);
  file = `${folder}/verdicts/a.json`;
  vi.spyOn(console, 'error').mockImplementation(() => {});
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

it.each(['{"passed":"17 of 17 › grün"}', ''])('returns the text that was written: “%s”', (text) => {
  writeCached(file, text);
  expect(readCached(file)).toBe(text);
  expect(readdirSync(`${folder}/verdicts`)).toEqual(['a.json']);
});

it.each<[string, (whole: Buffer) => void]>([
  ['is missing', () => rmSync(file)],
  ['is empty after a power cut', () => writeFileSync(file, '')],
  ['is cut off', (whole) => writeFileSync(file, whole.subarray(0, -1))],
  ['has zeros for its text', (whole) => writeFileSync(file, Buffer.alloc(whole.length))],
  ['has an older format', () => writeFileSync(file, '{"passed":17}')],
  [
    'is a folder',
    () => {
      rmSync(file);
      mkdirSync(`${file}/b`, { recursive: true });
    },
  ],
])('makes a file again that %s', (_, damage) => {
  writeCached(file, 'the text');
  damage(readFileSync(file));
  expect(readCached(file)).toBeUndefined();
  writeCached(file, 'the text');
  expect(readCached(file)).toBe('the text');
});

it('continues after a file system error, and warns once', async () => {
  vi.resetModules();
  const { readCached, writeCached } = await import('./cache-file.ts');
  writeFileSync(`${folder}/verdicts`, 'a file where the folder should be');
  writeCached(file, 'the text');
  writeCached(file, 'the text');
  expect(readCached(file)).toBeUndefined();
  expect(vi.mocked(console.error).mock.calls).toEqual([
    [
      expect.stringMatching(
        /cannot\sbe\sread\sor\swritten:\s[\s\S]+\swon’t\sbe\scached\sfor\sthe\snext\srun\.$/,
      ),
    ],
  ]);
});

it('rethrows errors that are not from the file system', () => {
  expect(() =>
    ignoringFsErrors(() => {
      throw new TypeError('x is undefined');
    }),
  ).toThrow('x is undefined');
});
