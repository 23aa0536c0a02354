/**
 * A reverse proxy in front of the service. It records all requests, and can delay them or drop their
 * responses.
 */
import { once } from 'node:events';
import {
  createServer,
  request,
  STATUS_CODES,
  type IncomingHttpHeaders,
  type IncomingMessage,
} from 'node:http';
import type { AddressInfo } from 'node:net';

/** A request and its response. These fields are written to the JSON report. */
export interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  /** Whether another request was in flight when this one arrived. */
  readonly during: boolean;
  /** The response. Undefined if the client didn't receive one. */
  answer?: RecordedResponse;
}

/** A request's path, headers and body as one string, for comparing and searching. */
export const serializeRequest = ({ path, headers, body }: RecordedRequest): string =>
  JSON.stringify([path, headers, body]);

export interface RecordedResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/**
 * How many milliseconds the response asks the client to wait before it retries. Undefined if it doesn't ask.
 */
export function retryDelayOf({ status, headers }: RecordedResponse): number | undefined {
  const after = headers['retry-after'];
  if (after === undefined) return [409, 423].includes(status) ? 1_000 : undefined;
  // Retry-After is either a number of seconds or a date.
  return Number(after) * 1_000 || Math.max(0, Date.parse(after) - Date.now()) || 0;
}

/** The faults to inject into requests. */
export interface HttpFaultRules {
  /** The request is forwarded when this resolves. */
  readonly beforeRequest?: () => Promise<void> | void;
  /** Returning true closes the client's connection instead of delivering the response. */
  readonly dropsResponse?: () => boolean;
}

/** The proxy between the test client and the service's instances. */
export interface HttpProxy {
  readonly port: number;
  rules: HttpFaultRules;
  /** The requests received since this array was last replaced. */
  requests: RecordedRequest[];
  close(): void;
}

/** The status code and the start of the body. For an HTML or empty body, the status text instead. */
export function summarizeResponse({ status, body }: RecordedResponse): string {
  const text = /^\s*(<|$)/.test(body) ? (STATUS_CODES[status] ?? '') : body.replaceAll(/\s+/g, ' ').trim();
  return `${status} ${text.length > 100 ? `${text.slice(0, 100)}…` : text}`;
}

/**
 * Listens on a free port of 127.0.0.1.
 *
 * @param nextPort picks the instance for a request, or returns undefined if none is running
 */
export async function startHttpProxy(nextPort: () => number | undefined): Promise<HttpProxy> {
  let inFlight = 0;
  const server = createServer(async (incoming, outgoing) => {
    inFlight += 1;
    try {
      const { rules } = proxy;
      const body = await readBody(incoming);
      const { method = 'GET', url: path = '/', headers } = incoming;
      const recorded: RecordedRequest = {
        method,
        path,
        headers,
        body: body.toString(),
        during: inFlight > 1,
      };
      proxy.requests.push(recorded);
      await rules.beforeRequest?.();
      const port = nextPort();
      if (port === undefined) throw new Error('No instance is running.');
      // Each request gets its own connection, so that a fault can't affect another request.
      const upstream = request({ host: 'localhost', port, method, path, headers, agent: false });
      upstream.end(body);
      const [response] = (await once(upstream, 'response')) as [IncomingMessage];
      const content = await readBody(response);
      if (rules.dropsResponse?.()) throw new Error('The response is dropped.');
      recorded.answer = {
        status: response.statusCode!,
        headers: { ...response.headers },
        body: content.toString(),
      };
      // The body was buffered, so it's no longer chunked.
      delete response.headers['transfer-encoding'];
      outgoing.writeHead(response.statusCode!, response.headers);
      outgoing.end(content);
    } catch {
      // This is what a client sees when a service crashes.
      incoming.socket.destroy();
    } finally {
      inFlight -= 1;
    }
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const proxy: HttpProxy = {
    port: (server.address() as AddressInfo).port,
    rules: {},
    requests: [],
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
  return proxy;
}

async function readBody(message: IncomingMessage): Promise<Buffer> {
  const parts: Buffer[] = [];
  for await (const part of message) parts.push(part as Buffer);
  return Buffer.concat(parts);
}
