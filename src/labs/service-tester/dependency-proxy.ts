/** A fault-injecting TCP proxy between the service and one dependency, like Toxiproxy but aware of statements. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { createWireParser, type WireProtocol, type WireStatement } from './wire-protocols.ts';

/** One connection from the service to a dependency. */
export interface ProxiedConnection {
  /** The dependency's name for reports, such as `PostgreSQL (DATABASE_URL)`. */
  readonly dependency: string;
  /** Drops the current statement and all later ones. Replies to earlier statements still arrive. */
  dropRequests(): void;
  /** Delivers the current statement and drops all replies. Resolves when the dependency has executed it. */
  dropReplies(): Promise<void>;
  /** Buffers replies until the returned function is called. */
  delayReplies(): () => void;
  /** Resets the service's side. The dependency still executes what it has received. */
  cut(): void;
}

/** Identifies a statement across connections and payments, by its dependency and fingerprint. */
export const statementKey = ({ fingerprint }: WireStatement, { dependency }: ProxiedConnection): string =>
  `${dependency} ${fingerprint}`;

/** Called before a statement is forwarded, which is the moment to inject a fault. */
export type StatementListener = (statement: WireStatement, connection: ProxiedConnection) => void;

export interface DependencyProxyOptions {
  /** The environment variable that holds the dependency's address. */
  readonly variable: string;
  /** Such as `MySQL`, if the address shows it. Otherwise it's detected from the protocol. */
  readonly product?: string | undefined;
  /** Opens a connection to the dependency. Resolves with undefined if it isn't listening. */
  connect(): Promise<Socket | undefined>;
  /** Checks each frame before it's forwarded. Returning false cuts the connection. */
  allows(bytes: Buffer): boolean;
  readonly onStatement?: StatementListener;
}

export interface DependencyProxy {
  readonly port: number;
  /** When a client hung up because it was denied TLS (`performance.now()`), unless one has continued without it. */
  tlsRequiredAt: number | undefined;
  close(): void;
}

/** Connects to a local port. The socket is paused. Resolves with undefined if nothing listens there. */
export const connectToLocalPort = (port: number): Promise<Socket | undefined> =>
  new Promise((resolve) => {
    const socket = connect({ port, host: 'localhost', noDelay: true }).pause();
    socket.once('connect', () => resolve(socket)).once('error', () => resolve(undefined));
  });

const products: Partial<Record<WireProtocol, string>> = {
  postgres: 'PostgreSQL',
  redis: 'Redis',
  http: 'the HTTP API',
};

/** Not every message gets a reply. */
const replyTimeoutMs = 2_000;

/** @param listener a server that's already listening. By default, the proxy listens on a free port of 127.0.0.1. */
export async function startDependencyProxy(
  options: DependencyProxyOptions,
  listener?: Server,
): Promise<DependencyProxy> {
  const sockets = new Set<Socket>();
  let hasSeenPlaintext = false;
  const server = listener ?? createServer({ pauseOnConnect: true }).listen(0, '127.0.0.1');
  server.on('connection', async (client) => {
    client.setNoDelay().on('error', () => {});
    const upstream = await options.connect();
    if (!upstream) return void client.resetAndDestroy();
    sockets.add(client).add(upstream);
    const parser = createWireParser();
    let forwardsRequests = true;
    let isLastRequest = false;
    let isFaulted = false;
    let onReply = (bytes: Buffer): unknown => client.write(bytes);
    const connection: ProxiedConnection = {
      get dependency() {
        const product = options.product ?? products[parser.protocol];
        return product ? `${product} (${options.variable})` : options.variable;
      },
      dropRequests() {
        forwardsRequests = false;
      },
      dropReplies() {
        isFaulted = true;
        // In a pipeline, the next reply can belong to an earlier statement. These servers execute all that they've
        // received before they close a half-closed connection, so the close is the reliable signal.
        isLastRequest = parser.protocol === 'postgres' || parser.protocol === 'redis';
        return new Promise((resolve) => {
          onReply = () => isLastRequest || resolve();
          upstream.once('close', () => resolve());
          void sleep(replyTimeoutMs).then(resolve);
        });
      },
      delayReplies() {
        const delayed: Buffer[] = [];
        onReply = (bytes) => delayed.push(bytes);
        return () => {
          onReply = (bytes) => client.write(bytes);
          for (const bytes of delayed.splice(0)) client.write(bytes);
        };
      },
      cut() {
        forwardsRequests = false;
        onReply = () => {};
        if (!client.destroyed) client.resetAndDestroy();
        upstream.end();
      },
    };
    client.on('data', (chunk: Buffer) => {
      if (isTlsRequest(chunk)) {
        client.once('close', () => hasSeenPlaintext || (proxy.tlsRequiredAt = performance.now()));
        return void client.write('N');
      }
      hasSeenPlaintext = true;
      proxy.tlsRequiredAt = undefined;
      for (const { bytes, statement } of parser.push(chunk)) {
        if (!options.allows(bytes)) connection.cut();
        if (forwardsRequests && statement) options.onStatement?.(statement, connection);
        if (!forwardsRequests) return;
        upstream.write(bytes);
        if (!isLastRequest) continue;
        forwardsRequests = false;
        upstream.end();
      }
    });
    upstream.on('data', (bytes: Buffer) => onReply(bytes));
    for (const event of ['end', 'error', 'close']) client.on(event, () => upstream.end());
    client.on('close', () => sockets.delete(client));
    // During a fault, the service must not notice anything until the connection is cut or the service is killed.
    upstream.on('error', () => isFaulted || client.destroy());
    upstream.on('close', () => {
      if (!isFaulted) client.end();
      sockets.delete(upstream);
    });
    if (client.destroyed) upstream.end();
    client.resume();
    upstream.resume();
  });
  if (!listener) await once(server, 'listening');
  const proxy: DependencyProxy = {
    port: (server.address() as AddressInfo).port,
    tlsRequiredAt: undefined,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  return proxy;
}

/**
 * A PostgreSQL driver first asks for TLS or GSSAPI encryption, which would hide the database name and the statements.
 * After the reply "N", most drivers continue in plaintext.
 */
const isTlsRequest = (bytes: Buffer): boolean =>
  bytes.length === 8 && [80_877_103, 80_877_104].includes(bytes.readUInt32BE(4));
