import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createFileSyncHandler } from '../../plugins/file-sync/handler.ts';
import { createFileClient, type ExerciseFileClient, type LabReportClient } from './file-sync-client.ts';
import { contentFingerprint } from './file-record.ts';
import { findLocalServer, type LocalServerInfo } from './local-server-info.ts';

/** Tests the client together with the server, over a real connection. */
const id = 'a/b';
let folder: string;
let server: Server;
let port = 0;
let disk: ExerciseFileClient & LabReportClient;
/** Requests whose responses haven't finished. */
let openRequests: number;
const localServer: LocalServerInfo = { token: 'token', place: 'here', base: '/' };
/** What the page finds when it looks for the server's data again. */
let renewed: LocalServerInfo | undefined;

async function start(token = 'token') {
  const handle = createFileSyncHandler({
    folder,
    labs: `${folder}/../labs`,
    root: folder,
    base: '/',
    token,
    isKnown: (each) => each === id,
    stubOf: () => 'stub\n',
  });
  server = createServer((request, response) => {
    openRequests++;
    response.on('close', () => openRequests--);
    void handle(request, response, () => response.writeHead(404).end());
  });
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  ({ port } = server.address() as AddressInfo);
}

function stop() {
  server.closeAllConnections();
  return new Promise((resolve) => server.close(resolve));
}

beforeEach(async () => {
  folder = `${mkdtempSync(`${tmpdir()}/lockstep-disk-`)}/exercises`;
  mkdirSync(`${folder}/a`, { recursive: true });
  writeFileSync(`${folder}/a/b.ts`, 'old\n');
  openRequests = 0;
  port = 0;
  await start();
  const origin = `http://127.0.0.1:${port}`;
  renewed = undefined;
  disk = createFileClient(localServer, {
    // The headers that a browser adds to a page's requests.
    sendRequest: (path, init) =>
      fetch(origin + String(path), { ...init, headers: { ...(init?.headers as object), origin } }),
    renew: async () => renewed,
  });
});

afterEach(async () => {
  await stop();
  rmSync(dirname(folder), { recursive: true });
});

/** The long timeout is reached only if the condition never holds. */
const eventually = (holds: () => void) => vi.waitFor(holds, { timeout: 60_000 });

/** Sends a request with headers that `fetch` forbids. */
const requestWithHeaders = (path: string, headers: Record<string, string>) =>
  new Promise<Response>((resolve, reject) => {
    request({ port, host: '127.0.0.1', path, headers }, (response) =>
      text(response).then((body) => resolve(new Response(body, { status: response.statusCode! })), reject),
    ).end();
  });

/** Counts the calls of a watcher, and can stop it. */
function watch() {
  const seen = { calls: 0, leave: () => {} };
  seen.leave = disk.subscribe(id, () => seen.calls++);
  return seen;
}

it('reads, writes, and reads back what it wrote', async () => {
  expect((await disk.read(id)).code).toBe('old\n');
  expect(await disk.write(id, 'new\n', 'old\n')).toBe(true);
  expect((await disk.read(id)).code).toBe('new\n');
});

it('does not overwrite a text that the page has not seen', async () => {
  writeFileSync(`${folder}/a/b.ts`, 'theirs\n');
  expect(await disk.write(id, 'mine\n', 'old\n')).toBe(false);
  expect(readFileSync(`${folder}/a/b.ts`, 'utf8')).toBe('theirs\n');
});

it('writes a text that is too large to outlive the page', async () => {
  const large = `// ${'ä'.repeat(50_000)}\n`;
  expect(await disk.write(id, large, 'old\n')).toBe(true);
  expect((await disk.read(id)).code).toBe(large);
});

it('writes for the last time over any text that it has seen or sent, and over no other', async () => {
  const seen = ['old\n', 'on its way\n'].map(contentFingerprint);
  expect(await disk.writeLast(id, 'last\n', seen)).toBe(true);
  writeFileSync(`${folder}/a/b.ts`, 'theirs\n');
  expect(await disk.writeLast(id, 'late\n', [...seen, contentFingerprint(undefined)])).toBe(false);
  rmSync(`${folder}/a/b.ts`);
  expect(await disk.writeLast(id, 'late\n', seen)).toBe(false);
  expect(await disk.writeLast(id, 'late\n', [...seen, contentFingerprint(undefined)])).toBe(true);
  expect((await disk.read(id)).code).toBe('late\n');
});

it('fails with the server’s message, or with its own when there is no server', async () => {
  await expect(disk.read('a/c')).rejects.toThrow(
    'There is no such exercise. Use an ID of the form chapter/name.',
  );
  await stop();
  await expect(disk.read(id)).rejects.toThrow(/^The server isn’t responding/);
  await start('of the next npm start');
  await expect(disk.read(id)).rejects.toThrow(/Reload the page/);
});

it('continues after the next npm start, whose token it finds, but not with the files of another clone', async () => {
  await stop();
  await start('of the next npm start');
  renewed = { ...localServer, token: 'of the next npm start', place: 'another clone' };
  await expect(disk.write(id, 'mine\n', 'old\n')).rejects.toThrow(/Reload the page/);
  renewed = { ...renewed, place: 'here' };
  await disk.write(id, 'mine\n', 'old\n');
  expect(readFileSync(`${folder}/a/b.ts`, 'utf8')).toBe('mine\n');
});

describe('a watcher', () => {
  it('is called when the server is reached, when the file changes, and when the server stops or returns', async () => {
    const seen = watch();
    await eventually(() => expect(seen.calls).toBe(1));
    await disk.read(id);
    writeFileSync(`${folder}/a/b.ts`, 'theirs\n');
    await eventually(() => expect(seen.calls).toBe(2));
    await stop();
    await eventually(() => expect(seen.calls).toBe(3));
    await start();
    await eventually(() => expect(seen.calls).toBe(4));
    seen.leave();
  });

  it('is called even when there is no server, so that it can say so', async () => {
    await stop();
    const seen = watch();
    await eventually(() => expect(seen.calls).toBe(1));
    seen.leave();
    await start();
  });

  it('gives up after one request, with the reason, under another host name or through a proxy', async () => {
    const headers: readonly Record<string, string>[] = [
      { host: 'workspace.example', 'sec-fetch-site': 'same-origin' },
      { 'x-forwarded-host': 'workspace.example' },
    ];
    for (const header of headers) {
      let requests = 0;
      const remote = createFileClient(localServer, {
        sendRequest: (path, init) => {
          requests++;
          return requestWithHeaders(String(path), {
            ...(init?.headers as Record<string, string>),
            ...header,
          });
        },
      });
      const calls = await new Promise<number>((resolve) => remote.subscribe(id, () => resolve(requests)));
      expect(calls).toBe(1);
      await expect(remote.read(id)).rejects.toThrow(
        /^Exercise files are not served .* open http:\/\/localhost:\d+\./,
      );
    }
  });

  it('closes its connection when it unsubscribes', async () => {
    const seen = watch();
    await eventually(() => expect([seen.calls, openRequests]).toEqual([1, 1]));
    seen.leave();
    await eventually(() => expect(openRequests).toBe(0));
  });
});

describe('the data for the server', () => {
  const open = (meta: object | null) => findLocalServer({ querySelector: () => meta } as unknown as Document);
  const meta = { content: 'token', dataset: { place: 'here', base: '/lockstep/' } };

  it('is found in the server’s HTML', () => {
    expect(open(meta)).toEqual({ token: 'token', place: 'here', base: '/lockstep/' });
  });

  it('is missing on a built site', () => expect(open(null)).toBeUndefined());
});

describe('the runs of the labs', () => {
  it('are none before the first one', async () => {
    expect(await disk.runs()).toEqual([]);
    await expect(disk.run('nats')).rejects.toThrow('This lab hasn’t been run on this machine yet.');
  });

  it('are listed without their traces, and loaded one at a time with them', async () => {
    const labs = `${folder}/../labs`;
    mkdirSync(`${labs}/run-17`, { recursive: true });
    for (const engine of ['raft', 'nats'])
      writeFileSync(
        `${labs}/${engine}.json`,
        JSON.stringify({ version: 2, engine, lost: 0, trace: { events: [] } }),
      );
    expect(await disk.runs()).toEqual([
      { version: 2, engine: 'nats', lost: 0 },
      { version: 2, engine: 'raft', lost: 0 },
    ]);
    expect(await disk.run('raft')).toEqual({ version: 2, engine: 'raft', lost: 0, trace: { events: [] } });
  });
});
