import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { request, type IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { serveFolder, type StaticServer } from '../../scripts/serve-folder.ts';
import { redirectToLocalhost } from '../../src/plugins/file-sync/canonical-origin.ts';

const home = mkdtempSync(join(tmpdir(), 'lockstep-serve-'));
const build = join(home, 'build');
for (const [path, content] of Object.entries({
  'secret.txt': 'SECRET',
  'index.html': 'SECRET',
  'build-private/secret.txt': 'SECRET',
  'build/.env': 'SECRET',
  'build/sw.js': 'SECRET',
  'build/index.html': 'home',
  'build/404.html': 'not found',
  'build/raft/index.html': 'raft',
  'build/assets/a b.js': 'script',
})) {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), content);
}
symlinkSync(home, join(build, 'link'), 'junction');
afterAll(() => rmSync(home, { recursive: true }));

describe.each(['/', '/lockstep/'])('the static server under %s', (base) => {
  let served: StaticServer;
  beforeAll(async () => {
    served = await serveFolder(build, { base, excludedFiles: ['sw.js'], first: redirectToLocalhost });
  });
  afterAll(() => served.close());

  /** Unlike `fetch`, sends the path and the `Host` header exactly as given. */
  const get = (path: string, headers: Record<string, string> = {}, method = 'GET') =>
    new Promise<{ status: number; headers: IncomingHttpHeaders; body: string }>((resolve, reject) => {
      request(served.origin, { path, headers, method }, async (response) =>
        resolve({ status: response.statusCode!, headers: response.headers, body: await text(response) }),
      )
        .on('error', reject)
        .end();
    });

  it('accepts the cookies of other apps on localhost', async () => {
    expect(await get(base, { cookie: `other=${'x'.repeat(200_000)}` })).toMatchObject({ body: 'home' });
  });

  it('serves pages, assets and the 404 page', async () => {
    expect(await get(base)).toMatchObject({ body: 'home', headers: { 'cache-control': 'no-cache' } });
    expect(await get(`${base}raft/?a=1`)).toMatchObject({ status: 200, body: 'raft' });
    expect(await get(`${base}raft`)).toMatchObject({ status: 301, headers: { location: `${base}raft/` } });
    expect(await get(`${base}assets/a%20b.js`)).toMatchObject({
      body: 'script',
      headers: { 'cache-control': expect.stringContaining('immutable') },
    });
    expect(await get(`${base}nothing/`)).toMatchObject({ status: 404, body: 'not found' });
  });

  it.each([
    '../secret.txt',
    '..%2fsecret.txt',
    '%2e%2e/secret.txt',
    '%2e%2e%2f',
    '..%252fsecret.txt',
    '..%5csecret.txt',
    '..\\secret.txt',
    'raft/..%2f..%2fsecret.txt',
    '..%2fbuild-private/secret.txt',
    encodeURIComponent(join(home, 'secret.txt')),
    'link/secret.txt',
    'link/',
    '.env',
    'sw.js',
    'index.html%00',
    'a'.repeat(5_000),
  ])('discloses nothing outside the site: case %#', async (path) => {
    const { status, body } = await get(base + path);
    expect([400, 404]).toContain(status);
    expect(body).not.toContain('SECRET');
    expect(body).not.toContain(home);
  });

  it.each(['%', '%E0%A4%A'])('responds with 400 to the malformed path %s', async (path) => {
    expect((await get(base + path)).status).toBe(400);
  });

  it('survives an impossible range', async () => {
    expect((await get(base, { range: 'bytes=3-1' })).status).toBe(416);
  });

  it.each([
    '//evil.example/..',
    '//evil.example/..%2fraft',
    '/\\evil.example/../raft',
    '/%2fevil.example/../raft',
    `${base}/evil.example/../raft`,
    `http://evil.example${base}raft`,
  ])('never redirects to another host: %s', async (path) => {
    const { headers } = await get(path);
    expect(new URL(headers.location ?? '/', served.origin).origin).toBe(served.origin);
  });

  it.each(['evil.example', 'localhost.evil.example:3000', '127.0.0.1.evil.example'])(
    'rejects the host %s',
    async (host) => expect((await get(base, { host })).status).toBe(403),
  );

  it.each(['localhost:3000', '[::1]:3000', '192.168.1.20:3000'])(
    'accepts the host %s, which DNS rebinding can’t produce',
    async (host) => expect((await get(base, { host })).body).toBe('home'),
  );

  it.each(['GET', 'OPTIONS'])('lets no other origin read the response to %s', async (method) => {
    for (const origin of ['http://evil.example', 'null']) {
      const { headers } = await get(base, { origin }, method);
      expect(Object.keys(headers).filter((name) => name.startsWith('access-control'))).toEqual([]);
    }
  });
});
