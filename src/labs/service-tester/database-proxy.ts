import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { openReader } from './wire-protocols.ts';

export interface Link {
  /** The variable with the address of the server. */
  readonly name: string;
  readonly near: Socket;
  readonly far: Socket;
  /** Breaks the connection on both sides. */
  cut(): void;
}

/** What happens to the packets. Without a rule they pass. */
export interface BackRules {
  /** To the server, in a few words. A rule that returns false keeps the packet back. */
  readonly ask?: (link: Link, statement: string) => boolean;
  /** From the server. The rule may write the packet later. */
  readonly answer?: (link: Link, bytes: Buffer) => boolean;
}

/** Stands between the service and a server that it needs, such as its database. */
export interface DatabaseProxy {
  readonly port: number;
  /** When the service has ended a connection because it got no TLS, if it has never gone on without. */
  insistedAt: number | undefined;
  rules: BackRules;
  close(): void;
}

/** Opens a connection to a port of this machine, if somebody listens there. It reads nothing before it is resumed. */
export const connectLocal = (port: number): Promise<Socket | undefined> =>
  new Promise((resolve) => {
    const socket = connect({ port, host: 'localhost', noDelay: true }).pause();
    socket.once('connect', () => resolve(socket)).once('error', () => resolve(undefined));
  });

/**
 * @param name the variable with the address of the server
 * @param open opens a connection to the server, if it listens
 * @param admits is asked about each packet to the server. If it refuses one, the connection breaks.
 */
export async function startDatabaseProxy(
  name: string,
  open: () => Promise<Socket | undefined>,
  admits: (bytes: Buffer, statement: string) => boolean,
): Promise<DatabaseProxy> {
  const links = new Set<Link>();
  let hasSpoken = false;
  const server = createServer({ noDelay: true, pauseOnConnect: true }, async (near) => {
    near.on('error', () => {});
    const far = await open();
    if (!far) return void near.resetAndDestroy();
    const link = {
      name,
      near,
      far,
      cut() {
        near.resetAndDestroy();
        far.destroy();
      },
    };
    links.add(link);
    const read = openReader();
    near.on('data', (bytes) => {
      if (asksForTls(bytes)) {
        near.once('close', () => hasSpoken || (back.insistedAt = performance.now()));
        return void near.write('N');
      }
      hasSpoken = true;
      back.insistedAt = undefined;
      const statement = read(bytes);
      if (!admits(bytes, statement)) link.cut();
      else if (back.rules.ask?.(link, statement) !== false) far.write(bytes);
    });
    far.on('data', (bytes) => {
      if (back.rules.answer?.(link, bytes) !== false) near.write(bytes);
    });
    for (const event of ['end', 'error', 'close']) near.on(event, () => far.end());
    far.on('end', () => near.end()).on('error', () => near.destroy());
    far.on('close', () => {
      near.destroy();
      links.delete(link);
    });
    near.resume();
    far.resume();
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const back: DatabaseProxy = {
    port: (server.address() as AddressInfo).port,
    insistedAt: undefined,
    rules: {},
    close() {
      server.close();
      for (const link of links) link.cut();
    },
  };
  return back;
}

/**
 * A driver of PostgreSQL first asks for TLS or GSSAPI, in which nobody could read the name of the database. After the
 * answer “N”, most drivers go on without.
 */
const asksForTls = (bytes: Buffer): boolean =>
  bytes.length === 8 && [80_877_103, 80_877_104].includes(bytes.readUInt32BE(4));
