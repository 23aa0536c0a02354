import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it, vi } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { importBundled } from './import-bundled.ts';

// Test files share their modules. A module that's already loaded would keep the real root, and a later file would get ours.
vi.hoisted(() => vi.resetModules());
vi.mock('../../lib/node/repo-root.ts', async () => {
  const { realpathSync } = await import('node:fs');
  const { tmpdir } = await import('node:os');
  return { repoRoot: realpathSync(mkdtempSync(`${tmpdir()}/lockstep-bundle-`)).replaceAll('\\', '/') };
});
afterAll(() => {
  rmSync(repoRoot, { recursive: true });
  vi.resetModules();
});

it('keeps the URL of each module, and bundles again when an imported file changes', async () => {
  mkdirSync(`${repoRoot}/lib`);
  writeFileSync(`${repoRoot}/entry.ts`, "export * from './lib/value.ts';");
  writeFileSync(`${repoRoot}/lib/value.ts`, 'export const value: string = import.meta.url;');
  const load = () => importBundled<{ value: string }>('entry.ts');
  expect((await load()).value).toBe(pathToFileURL(`${repoRoot}/lib/value.ts`).href);

  writeFileSync(`${repoRoot}/lib/value.ts`, "export const value = 'changed';");
  expect((await load()).value).toBe('changed');
});
