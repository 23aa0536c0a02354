import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { ensureWorkFolder } from './work-folder.ts';

it('falls back to a stable temporary folder if the usual one is not writable', () => {
  const inside = mkdtempSync(`${tmpdir()}/lockstep-work-`);
  expect(ensureWorkFolder('labs', inside)).toBe(`${inside}/labs`);
  rmSync(inside, { recursive: true });
  writeFileSync(inside, 'a file where the folder should be');
  const other = ensureWorkFolder('labs', inside);
  expect(other).not.toContain(inside);
  expect(ensureWorkFolder('labs', inside)).toBe(other);
  rmSync(inside);
});
