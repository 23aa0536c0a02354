import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, vi } from 'vitest';
import { defaultDevServerUrl } from '../verdict/dev-server-url.ts';
import { writeCached } from '../../lib/node/cache-file.ts';
import { registerDevServer, devServerUrl } from './dev-server-registration.ts';

it('returns the running dev server’s URL, or the default if none is running', () => {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-site-`);
  vi.stubEnv('LOCKSTEP_BASE_URL', '/base/');
  expect(devServerUrl(folder)).toBe(`${defaultDevServerUrl}/base`);
  vi.stubEnv('LOCKSTEP_BASE_URL', undefined);
  expect(devServerUrl(folder)).toBe(defaultDevServerUrl);
  registerDevServer('http://localhost:3001/base', folder);
  expect(devServerUrl(folder)).toBe('http://localhost:3001/base');
  // No process has this ID, as if the server had been killed before it could delete its file.
  writeCached(`${folder}/site.json`, JSON.stringify({ address: 'http://localhost:3001', pid: 2 ** 30 }));
  expect(devServerUrl(folder)).toBe(defaultDevServerUrl);
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});
