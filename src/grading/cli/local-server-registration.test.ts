import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, vi } from 'vitest';
import { defaultLocalServerUrl } from '../verdict/local-server-url.ts';
import { writeCached } from '../../lib/node/cache-file.ts';
import { registerLocalServer, localServerUrl } from './local-server-registration.ts';

it('returns the running server’s URL, or the default if none is running', () => {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-site-`);
  vi.stubEnv('LOCKSTEP_BASE_URL', '/base/');
  expect(localServerUrl(folder)).toBe(`${defaultLocalServerUrl}/base`);
  vi.stubEnv('LOCKSTEP_BASE_URL', undefined);
  expect(localServerUrl(folder)).toBe(defaultLocalServerUrl);
  registerLocalServer('http://localhost:3001/base', folder);
  expect(localServerUrl(folder)).toBe('http://localhost:3001/base');
  // No process has this ID, as if the server had been killed before it could delete its file.
  writeCached(`${folder}/site.json`, JSON.stringify({ address: 'http://localhost:3001', pid: 2 ** 30 }));
  expect(localServerUrl(folder)).toBe(defaultLocalServerUrl);
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});
