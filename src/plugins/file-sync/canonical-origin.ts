import type { IncomingMessage, ServerResponse } from 'node:http';

/** Matches a loopback IP address, and captures its port. */
const loopbackHost = /^(?:127\.\d+\.\d+\.\d+|\[::1\])(:\d+)?$/;

/**
 * Middleware that redirects browsers from a loopback IP address to localhost. http://127.0.0.1:3000 and
 * http://localhost:3000 are different origins with separate storage, so a learner who used both would see only
 * part of their work. Other HTTP clients aren't redirected.
 */
export function redirectToLocalhost(
  request: IncomingMessage,
  response: ServerResponse,
  next: () => void,
): void {
  const { host = '', 'sec-fetch-dest': destination } = request.headers;
  const loopback = loopbackHost.exec(host);
  // Anything but a path, appended to the host name, could name another host.
  if (!loopback || destination !== 'document' || !request.url?.startsWith('/')) return next();
  response.writeHead(307, { location: `http://localhost${loopback[1] ?? ''}${request.url}` }).end();
}
