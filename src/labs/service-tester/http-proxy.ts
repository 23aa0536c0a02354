import { once } from 'node:events';
import {
  createServer,
  request,
  STATUS_CODES,
  type IncomingHttpHeaders,
  type IncomingMessage,
} from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  /** Whether another request was on its way when this one came. */
  readonly during: boolean;
  /** Undefined if the client got none. */
  answer?: Answered;
}

/** All in which one request can differ from another. */
export const textOf = ({ path, headers, body }: Request): string => JSON.stringify([path, headers, body]);

export interface Answered {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** After how many milliseconds a client may send the same request again, if the answer asks it to wait. */
export function waitIn({ status, headers }: Answered): number | undefined {
  const after = headers['retry-after'];
  if (after === undefined) return [409, 423].includes(status) ? 1_000 : undefined;
  // It is a number of seconds, or a date.
  return Number(after) * 1_000 || Math.max(0, Date.parse(after) - Date.now()) || 0;
}

/** What may happen to a request on its way. */
export interface FrontRules {
  /** The service gets the request when this resolves. */
  readonly before?: () => Promise<void> | void;
  /** If it returns true, the client does not get the answer. */
  readonly loses?: () => boolean;
}

/** Stands between the clients and the service, and gives each request to the next instance. */
export interface HttpProxy {
  readonly port: number;
  rules: FrontRules;
  /** All that the clients have sent since this was last emptied. */
  seen: Request[];
  close(): void;
}

/** Status and first words. Of a page with an error, only its title says something. */
export function firstWords({ status, body }: Answered): string {
  const text = /^\s*(<|$)/.test(body) ? (STATUS_CODES[status] ?? '') : body.replaceAll(/\s+/g, ' ').trim();
  return `${status} ${text.length > 100 ? `${text.slice(0, 100)}…` : text}`;
}

export async function openFront(nextPort: () => number | undefined): Promise<HttpProxy> {
  let onTheirWay = 0;
  const server = createServer(async (incoming, outgoing) => {
    onTheirWay += 1;
    try {
      const { rules } = front;
      const body = await bytesOf(incoming);
      const { method = 'GET', url: path = '/', headers } = incoming;
      const seen: Request = { method, path, headers, body: body.toString(), during: onTheirWay > 1 };
      front.seen.push(seen);
      await rules.before?.();
      const port = nextPort();
      if (port === undefined) throw new Error('nothing runs');
      // A connection of its own: what happens to one request must not reach another.
      const asking = request({ host: 'localhost', port, method, path, headers, agent: false });
      asking.end(body);
      const [answer] = (await once(asking, 'response')) as [IncomingMessage];
      const content = await bytesOf(answer);
      if (rules.loses?.()) throw new Error('lost');
      seen.answer = { status: answer.statusCode!, headers: { ...answer.headers }, body: content.toString() };
      // It arrives whole, and not in the pieces in which the service sent it.
      delete answer.headers['transfer-encoding'];
      outgoing.writeHead(answer.statusCode!, answer.headers);
      outgoing.end(content);
    } catch {
      // No answer is what a client sees of a service that has died.
      incoming.socket.destroy();
    } finally {
      onTheirWay -= 1;
    }
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const front: HttpProxy = {
    port: (server.address() as AddressInfo).port,
    rules: {},
    seen: [],
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
  return front;
}

async function bytesOf(message: IncomingMessage): Promise<Buffer> {
  const parts: Buffer[] = [];
  for await (const part of message) parts.push(part as Buffer);
  return Buffer.concat(parts);
}
