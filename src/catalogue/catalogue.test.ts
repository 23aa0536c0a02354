import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { readHints } from './catalogue.ts';

it('lists a test without a hint, and doesn’t serve cached hints after the suite is edited', () => {
  const root = mkdtempSync(`${tmpdir()}/lockstep-catalogue-`);
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const folder = `${root}/test/exercises/fixture/edited`;
  mkdirSync(folder, { recursive: true });
  for (const hint of ['Before.', 'After.', 'After.']) {
    writeFileSync(`${folder}/suite.test.ts`, `it('a', run); it('b', { meta: { hint: '${hint}' } }, run);`);
    expect(readHints('fixture/edited', root)).toEqual({ a: [], b: hint });
  }
});
