import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, vi } from 'vitest';
import { usualSite } from '../verdict/dev-server-url.ts';
import { writeCached } from '../../lib/node/cache-file.ts';
import { announceSite, siteAddress } from './site.ts';

it('leads to the dev server that runs, and to the usual port if none does', () => {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-site-`);
  vi.stubEnv('LOCKSTEP_BASE_URL', '/base/');
  expect(siteAddress(folder)).toBe(`${usualSite}/base`);
  vi.stubEnv('LOCKSTEP_BASE_URL', undefined);
  expect(siteAddress(folder)).toBe(usualSite);
  announceSite('http://localhost:3001/base', folder);
  expect(siteAddress(folder)).toBe('http://localhost:3001/base');
  // No process has this number: the server was killed before it could delete its note.
  writeCached(`${folder}/site.json`, JSON.stringify({ address: 'http://localhost:3001', pid: 2 ** 30 }));
  expect(siteAddress(folder)).toBe(usualSite);
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});
