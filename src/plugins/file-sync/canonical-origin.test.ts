import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { redirectToLocalhost } from './canonical-origin.ts';

let server: Server;

beforeAll(async () => {
  server = createServer((request, response) => redirectToLocalhost(request, response, () => response.end()));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterAll(() => void server.close());

/** Resolves to the URL that the server redirects to, or to undefined if it serves the request. */
const redirectOf = (host: string, destination?: string, path = '/lab/?x') =>
  new Promise<string | undefined>((resolve, reject) => {
    const { port } = server.address() as AddressInfo;
    const headers = { host, ...(destination && { 'sec-fetch-dest': destination }) };
    request({ port, host: '127.0.0.1', path, headers }, (response) =>
      resolve(response.resume().headers.location),
    )
      .on('error', reject)
      .end();
  });

it.each([
  ['127.0.0.1:3000', 'http://localhost:3000/lab/?x'],
  ['[::1]:3001', 'http://localhost:3001/lab/?x'],
  ['127.0.0.1', 'http://localhost/lab/?x'],
])('redirects a browser from %s to %s', async (host, url) => {
  expect(await redirectOf(host, 'document')).toBe(url);
});

it('doesn’t redirect other hosts, other clients or the files of a page', async () => {
  for (const host of ['localhost:3000', 'workspace.example', '127.0.0.1.evil.example'])
    expect(await redirectOf(host, 'document'), host).toBeUndefined();
  expect(await redirectOf('127.0.0.1:3000')).toBeUndefined();
  expect(await redirectOf('127.0.0.1:3000', 'script')).toBeUndefined();
});

it('never redirects to another host', async () => {
  expect(await redirectOf('127.0.0.1', 'document', 'http://evil.example/')).toBeUndefined();
  expect(new URL((await redirectOf('127.0.0.1', 'document', '//evil.example/'))!).host).toBe('localhost');
});
