import { timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { localServerTokenHeader } from '../../features/progress/file-sync-client.ts';
import { HttpError } from './http-error.ts';

/**
 * Rejects DNS rebinding: an attacker points a host name at 127.0.0.1, the browser treats the server as
 * part of that site, and the site's scripts can read the token. A remote workspace's proxy has a host name
 * too, but uses HTTPS. We can tell them apart because browsers send `Sec-Fetch-Site` only to secure origins,
 * and scripts can't set it.
 *
 * @throws HttpError 403
 */
export function rejectDnsRebinding({ headers, socket }: IncomingMessage): void {
  const { host = '', 'sec-fetch-site': site } = headers;
  if (site !== undefined || isIpAddress(host) || isLocalhost(host)) return;
  throw new HttpError(
    403,
    `This server doesn’t accept the host name "${host}". Open http://localhost:${socket.localPort}, or use https.`,
  );
}

/**
 * Whether a WebSocket handshake comes from the dev server's own page. CORS doesn't apply to WebSockets, so any site could
 * otherwise read the build errors that the server broadcasts, with their paths and source code.
 */
export function isSameOriginWebSocket({ headers }: Pick<IncomingMessage, 'headers'>): boolean {
  // A page can't set any of these headers, and a browser always sends `Origin`.
  const { origin, host = '', 'x-forwarded-host': forwarded } = headers;
  if (origin === undefined || origin === `https://${forwarded ?? host}`) return true;
  return origin === `http://${host}` && (isIpAddress(host) || isLocalhost(host));
}

/**
 * Accepts only requests from the course's own page on this machine. Each check prevents an attack on a local server:
 * another machine in the network; a proxy that makes the port public; DNS rebinding; another site in the same browser;
 * another program that has not read the page.
 *
 * @throws HttpError 403, or 401 if only the token is wrong
 */
export function authorizeFileSyncRequest({ socket, headers, method }: IncomingMessage, token: string): void {
  const { host = '' } = headers;
  const port = socket.localPort;
  const advice = `Forward port ${port} to your machine, and open http://localhost:${port}.`;
  if (!isLoopback(socket.remoteAddress)) {
    throw new HttpError(
      403,
      `Only this machine can access the exercise files. ${advice} If you use a container, start it with --network host.`,
    );
  }
  if (!isLoopbackHost(host)) {
    throw new HttpError(403, `Exercise files are not served for the host name "${host}". ${advice}`);
  }
  // Some proxies rewrite `Host` to localhost, and show only in these headers.
  if (['forwarded', 'x-forwarded-for', 'x-forwarded-host'].some((name) => headers[name] !== undefined)) {
    throw new HttpError(403, `Exercise files are not served through a proxy. ${advice}`);
  }
  const { origin } = headers;
  const site = headers['sec-fetch-site'];
  const isCrossOrigin =
    (origin !== undefined && origin !== `http://${host}` && origin !== `https://${host}`) ||
    (site !== undefined && site !== 'same-origin') ||
    // Browsers send `Origin` with every request that can write.
    (method !== 'GET' && origin === undefined);
  if (isCrossOrigin)
    throw new HttpError(403, 'Only pages served by this server can access the exercise files.');
  if (!sameToken(headers[localServerTokenHeader], token)) {
    throw new HttpError(
      401,
      'The server has restarted since this page loaded. Reload the page. Your code is safe.',
    );
  }
}

const isLoopback = (address = '') => /^(127\.\d+\.\d+\.\d+|::1|::ffff:127\.\d+\.\d+\.\d+)$/.test(address);

const isIpAddress = (host: string) => /^(\d+\.\d+\.\d+\.\d+|\[[\da-f:.]+\])(:\d+)?$/i.test(host);

const isLocalhost = (host: string) => /^([\w.-]+\.)?localhost(:\d+)?$/i.test(host);

const isLoopbackHost = (host: string) => /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])(:\d+)?$/i.test(host);

function sameToken(given: string | string[] | undefined, token: string): boolean {
  const [a, b] = [Buffer.from(String(given)), Buffer.from(token)];
  return a.length === b.length && timingSafeEqual(a, b);
}
