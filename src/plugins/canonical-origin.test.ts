import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  importMigratedWork,
  originMigrationEndpoint,
  itemsToMigrate,
} from '../features/progress/migrate-origin.ts';
import { createVersionedStore } from '../features/progress/versioned-store.ts';
import { createProgressStore } from '../features/progress/progress-store.ts';
import { memoryStorage } from '../features/progress/storage.ts';
import { storageContents, storageWithQuota } from '../features/progress/testing.ts';
import { redirectToLocalhost } from './canonical-origin.ts';

let server: Server;
let port: number;

beforeAll(async () => {
  server = createServer(
    (request, response) => void redirectToLocalhost(request, response, () => response.end('the site')),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  ({ port } = server.address() as AddressInfo);
});
afterAll(() => void server.close());

const send = (method: string, path: string, headers: Record<string, string>, body?: string) =>
  new Promise<{ status: number; body: string }>((resolve, reject) => {
    request({ port, host: '127.0.0.1', method, path, headers }, (response) =>
      text(response).then((body) => resolve({ status: response.statusCode!, body }), reject),
    )
      .on('error', reject)
      .end(body);
  });

it('redirects only browsers, and only from a loopback IP address', async () => {
  const open = (host: string, headers = {}) => send('GET', '/lab/', { host: `${host}:${port}`, ...headers });
  const navigates = { 'sec-fetch-dest': 'document' };
  for (const host of ['127.0.0.1', '[::1]']) {
    expect((await open(host, navigates)).body).toContain('<script>');
    expect((await open(host)).body).toBe('the site');
  }
  expect((await open('localhost', navigates)).body).toBe('the site');
  expect((await open('workspace.example', navigates)).body).toBe('the site');
});

it('accepts a migration only from the same server, and escapes it', async () => {
  const migrateFrom = (origin: string | undefined, host = `localhost:${port}`) =>
    send(
      'POST',
      originMigrationEndpoint,
      { host, ...(origin !== undefined && { origin }) },
      'brought={"path":"</script>"}\r\n',
    );
  const { status, body } = await migrateFrom(`http://127.0.0.1:${port}`);
  expect(status).toBe(200);
  const [, brought] = /id="brought">(.*?)<\/script>/s.exec(body)!;
  expect(JSON.parse(brought!)).toEqual({ path: '</script>' });
  for (const origin of [
    undefined,
    'null',
    'https://evil.example',
    'http://127.0.0.1:1',
    `http://127.0.0.1.evil:${port}`,
  ])
    expect((await migrateFrom(origin)).status, origin).toBe(403);
  expect((await migrateFrom(`http://127.0.0.1:${port}`, `evil.example:${port}`)).status).toBe(403);
});

it('rejects a body that is too large, before reading it', async () => {
  const headers = { host: `localhost:${port}`, origin: `http://127.0.0.1:${port}`, connection: 'close' };
  expect(
    (await send('POST', originMigrationEndpoint, { ...headers, 'content-length': '4000000000' })).status,
  ).toBe(413);
  expect(
    (await send('POST', originMigrationEndpoint, { ...headers, 'transfer-encoding': 'chunked' })).status,
  ).toBe(413);
});

it('migrates all work, and keeps the work already at localhost', () => {
  const subject = 'exercise:c/e';
  const open = (storage = memoryStorage()) => {
    const journal = createVersionedStore(storage);
    return { storage, journal, progress: createProgressStore(journal) };
  };
  const source = open();
  source.progress.save(subject, { '/e.ts': 'stub' }, { '/e.ts': 'there' }, { what: 'solved' });
  source.progress.savePrediction('c/l', 'q', 'yes');
  source.progress.saveSetting('x', true);
  source.progress.saveSetting('y', true);
  const target = open();
  target.progress.save('exercise:c/f', { '/f.ts': 'stub' }, { '/f.ts': 'here' }, { what: 'edited' });
  target.progress.saveSetting('y', false);
  const brought = { path: '/', items: itemsToMigrate(source.storage)! };
  expect(importMigratedWork(brought, target.journal)).toBeUndefined();
  expect(target.progress.readFiles(subject, { '/e.ts': 'stub' })).toEqual({ '/e.ts': 'there' });
  expect(target.progress.readFiles('exercise:c/f', { '/f.ts': 'stub' })).toEqual({ '/f.ts': 'here' });
  expect(target.progress.readPrediction('c/l', 'q')).toBe('yes');
  expect(['x', 'y'].map(target.progress.readSetting)).toEqual([true, false]);
  const once = storageContents(target.storage);
  importMigratedWork(brought, target.journal);
  expect(storageContents(target.storage)).toEqual(once);
  expect(importMigratedWork(brought, createVersionedStore(storageWithQuota(10)))).toEqual({
    file: expect.stringContaining('there'),
    why: expect.stringContaining('isn’t enough browser storage'),
  });
});

it('migrates nothing if no work is stored', () => {
  const storage = memoryStorage();
  createProgressStore(createVersionedStore(storage)).saveSetting('x', true);
  expect([itemsToMigrate(storage), itemsToMigrate(undefined)]).toEqual([undefined, undefined]);
});
