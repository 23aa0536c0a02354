import type { IncomingMessage, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { build } from 'esbuild';
import { repoRoot } from '../lib/node/repo-root.ts';
import { originMigrationEndpoint } from '../features/progress/migrate-origin.ts';

/** Matches a loopback IP address, and captures its port. */
const loopbackHost = /^(?:127\.\d+\.\d+\.\d+|\[::1\])(:\d+)?$/;

/** More than any browser's localStorage holds. */
const maxBodyBytes = 32_000_000;

/**
 * Middleware that redirects browsers from a loopback IP address to localhost. http://127.0.0.1:3000 and
 * http://localhost:3000 are different origins with separate storage, so the redirect also migrates the
 * learner's work (src/features/progress/migrate-origin.entry.ts). Other HTTP clients aren't redirected.
 */
export const redirectToLocalhost = (request: IncomingMessage, response: ServerResponse, next: () => void) =>
  // The browser can disconnect in the middle of a request.
  handle(request, response, next).catch(() => response.destroy());

async function handle(request: IncomingMessage, response: ServerResponse, next: () => void): Promise<void> {
  const { host = '', origin, 'sec-fetch-dest': destination } = request.headers;
  if (request.method === 'GET' && loopbackHost.test(host) && destination === 'document')
    return send(response, '');
  if (request.method !== 'POST' || request.url !== originMigrationEndpoint) return next();
  const sender = loopbackHost.exec(origin?.replace('http://', '') ?? '');
  // Without this check, any site could post code here, and it would be stored as the learner's.
  if (!sender || host !== `localhost${sender[1] ?? ''}`) return void response.writeHead(403).end();
  // Under `--lan`, any program in the network can forge both headers.
  if (!(Number(request.headers['content-length']) <= maxBodyBytes)) return void response.writeHead(413).end();
  const payload = (await text(request)).replace(/^.*?=/, '').replaceAll('<', String.raw`\u003c`);
  return send(response, `<script type="application/json" id="brought">${payload}</script>`);
}

async function send(response: ServerResponse, data: string): Promise<void> {
  script ??= build({
    entryPoints: [`${repoRoot}/src/features/progress/migrate-origin.entry.ts`],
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
