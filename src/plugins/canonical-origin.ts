import type { IncomingMessage, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { build } from 'esbuild';
import { root } from '../lib/node/repo-root.ts';
import { bringPath } from '../features/progress/migrate-origin.ts';

/** A name of this machine that is a number, with its port. */
const numbered = /^(?:127\.\d+\.\d+\.\d+|\[::1\])(:\d+)?$/;

/** More than any browser's localStorage holds. */
const maxBodyBytes = 32_000_000;

/**
 * For a browser, http://127.0.0.1:3000 and http://localhost:3000 are two sites, each with a storage of its own. So a page
 * that is opened at the number leads to localhost, and the learner's work at the number comes along
 * (src/features/progress/migrate-origin.entry.ts). A program that is no browser gets what it asks for.
 */
export const keepOneAddress = (request: IncomingMessage, response: ServerResponse, next: () => void) =>
  // The browser may go away while it sends.
  answer(request, response, next).catch(() => response.destroy());

async function answer(request: IncomingMessage, response: ServerResponse, next: () => void): Promise<void> {
  const { host = '', origin, 'sec-fetch-dest': destination } = request.headers;
  if (request.method === 'GET' && numbered.test(host) && destination === 'document')
    return send(response, '');
  if (request.method !== 'POST' || request.url !== bringPath) return next();
  const sender = numbered.exec(origin?.replace('http://', '') ?? '');
  // Any site could send code here, which would become the learner's.
  if (!sender || host !== `localhost${sender[1] ?? ''}`) return void response.writeHead(403).end();
  // Under `--lan`, any program in the network can forge both headers.
  if (!(Number(request.headers['content-length']) <= maxBodyBytes)) return void response.writeHead(413).end();
  const brought = (await text(request)).replace(/^.*?=/, '').replaceAll('<', String.raw`\u003c`);
  return send(response, `<script type="application/json" id="brought">${brought}</script>`);
}

async function send(response: ServerResponse, data: string): Promise<void> {
  script ??= build({
    entryPoints: [`${root}/src/features/progress/migrate-origin.entry.ts`],
    bundle: true,
    minify: true,
    format: 'iife',
    write: false,
  }).then(({ outputFiles }) => outputFiles[0]!.text);
  response
    .writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' })
    .end(
      `<!doctype html><html lang="en"><meta charset="utf-8"><title>Lockstep</title><body>${data}<script>${await script}</script><noscript>Open this page at localhost instead of 127.0.0.1.</noscript></body></html>`,
    );
}

let script: Promise<string> | undefined;
