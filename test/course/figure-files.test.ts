import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it, vi } from 'vitest';

const root = mkdtempSync(`${tmpdir()}/lockstep-figures-`);
afterAll(() => rmSync(root, { recursive: true }));

it('lists docs again only for a definition that is new, has moved or is gone', async () => {
  vi.doMock('../../src/lib/node/repo-root.ts', () => ({ repoRoot: root }));
  const { figureFile } = await import('../../src/plugins/figures/figure-files.ts');
  mkdirSync(`${root}/docs/other`, { recursive: true });
  writeFileSync(`${root}/docs/a.demo.ts`, '');
  expect(figureFile('demo', 'a')).toBe('docs/a.demo.ts');

  // A new listing would throw for this duplicate.
  writeFileSync(`${root}/docs/other/a.demo.ts`, '');
  expect(figureFile('demo', 'a')).toBe('docs/a.demo.ts');

  renameSync(`${root}/docs/a.demo.ts`, `${root}/docs/other/a.demo.ts`);
  expect(figureFile('demo', 'a')).toBe('docs/other/a.demo.ts');

  writeFileSync(`${root}/docs/b.demo.ts`, '');
  expect(figureFile('demo', 'b')).toBe('docs/b.demo.ts');

  rmSync(`${root}/docs/b.demo.ts`);
  expect(() => figureFile('demo', 'b')).toThrow('There is no demo "b"');
});
