import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connectionsOf, type Connection } from './connections.ts';

const isHere = (host: string) => /^(localhost|127\.0\.0\.1|::1|0\.0\.0\.0|::ffff:127\.0\.0\.1)$/.test(host);

const usualPorts: Readonly<Record<string, number>> = {
  postgres: 5432,
  postgresql: 5432,
  mysql: 3306,
  mariadb: 3306,
  mongodb: 27017,
  redis: 6379,
  rediss: 6379,
  valkey: 6379,
  amqp: 5672,
  nats: 4222,
  http: 80,
};

const address =
  /(?<scheme>[a-z][\w+]*):\/\/(?<user>[^@/\s]*@)?(?<host>\[[^\]]*\]|[^:/?\s,]+)(?::(?<port>\d+))?(?<path>[^?\s]*)/i;

/** Without a scheme: `127.0.0.1:6379`, `me@tcp(127.0.0.1:3306)/shop_test`, or only a port. */
const bare = /(?:^|(?<host>\[[^\]]*\]|[\w.-]+):)(?<port>\d+)(?=\)?(?<path>\/\w*)?(?:\?.*)?$)/;

/** `host=127.0.0.1 port=5432 dbname=shop_test` */
function readWords(value: string): Readonly<Record<string, string | undefined>> {
  const of = (name: string) => new RegExp(`\\b${name}=(\\S+)`).exec(value)?.[1];
  return { scheme: of('dbname') && 'postgres', host: of('host'), port: of('port'), path: `/${of('dbname')}` };
}

const partsOf = (value: string): Readonly<Record<string, string | undefined>> =>
  (address.exec(value) ?? bare.exec(value))?.groups ?? readWords(value);

/** A host for which another variable has the port. */
export const isHost = (value: string): boolean => /^(?!\d+$)[\w.-]+$/.test(value);

/** @throws Error if a variable has the address of another machine */
export function requireHere(variable: string, value: string): void {
  for (const { groups } of value.matchAll(new RegExp(address, 'gi'))) {
    const { host } = groups!;
    if (!isHere(host!.replaceAll(/[[\]]/g, '')))
      throw new Error(
        `${variable} has the address of ${host}. Lockstep works only with test servers on this machine.`,
      );
  }
}

/**
 * The port of a test server.
 *
 * @throws Error if it is not on this machine, if it is the end of a tunnel, or if its database does not call itself a test
 */
export function portOfTest(
  variable: string,
  value: string,
  all: () => readonly Connection[] = () => connectionsOf(),
): number {
  const { scheme = '', host = 'localhost', port: given, path = '' } = partsOf(value);
  requireHere(variable, `${scheme || 'tcp'}://${host}`);
  const port = Number(given ?? usualPorts[scheme]);
  if (!port)
    throw new Error(
      `${variable} in “behind” needs an address with a port, such as postgres://me@127.0.0.1:5432/shop_test or 127.0.0.1:5432.`,
    );
  if (unnamed.includes(port) && !scheme && !path)
    throw new Error(
      `Lockstep cannot see which database your service opens at port ${port}. Write the whole address: ${variable}: 'mysql://127.0.0.1:${port}/shop_test'. If the name of the variable ends with PORT, the service gets only the port.`,
    );
  // Without a scheme, the service names its database when it connects. Servers of messages and pages have no databases.
  if ((scheme || path) && !/^(http|amqp|kafka|nats|redis|valkey)/.test(scheme)) requireTest(path.slice(1));
  const tunnel = all().find(
    (each) => each.far === undefined && each.port === port && tunnels.test(each.program),
  );
  if (tunnel)
    throw new Error(
      `${variable} is a tunnel: ${tunnel.program} listens at port ${port}, so the server is not on this machine.`,
    );
  return port;
}

/** The same address, at another port of this machine. */
export function withPort(value: string, port: number): string {
  const { scheme, user = '', path } = address.exec(value)?.groups ?? {};
  if (scheme) return value.replace(address, () => `${scheme}://${user}127.0.0.1:${port}${path}`);
  if (bare.test(value)) return value.replace(bare, (_, host) => (host ? `127.0.0.1:${port}` : String(port)));
  return `${value.replaceAll(/\b(host|port)=\S+ ?/g, '')} host=127.0.0.1 port=${port}`.trim();
}

/** MySQL and MongoDB, where the first packet does not show the name of the database. */
const unnamed = [3306, 27_017];

export const isRedis = (variable: string, value: string): boolean =>
  /^(redis|valkey)/.test(partsOf(value)['scheme'] ?? '') || /redis|valkey/i.test(variable);

/**
 * The databases of Redis have numbers instead of names, and everybody uses number 0. So that one must be empty at first.
 * Then it gets a mark.
 *
 * @param socket a connection to the server
 * @throws Error if somebody else may need what is in it
 */
export async function requireTestRedis(variable: string, value: string, socket: Socket): Promise<void> {
  const { user = '', path = '' } = partsOf(value);
  if (Number(path.slice(1)) > 0) return void socket.destroy();
  const password = decodeURIComponent(user.slice(user.indexOf(':') + 1, -1));
  socket.resume().write(`${password && `AUTH ${password}\r\n`}EXISTS ${mark}\r\nDBSIZE\r\n`);
  let said = '';
  while (!/^-|:\d+\r\n:\d+\r\n$/m.test(said)) said += String(await once(socket, 'data'));
  const [, marks, size] = /:(\d+)\r\n:(\d+)/.exec(said) ?? [];
  if (size === '0') socket.write(`SET ${mark} 1\r\n`);
  socket.end();
  if (size === undefined)
    throw new Error(`Redis does not let Lockstep look into ${variable}: ${said.trim()}`);
  if (size !== '0' && marks === '0')
    throw new Error(
      `${variable} leads to database 0 of Redis, and others may need the ${size} keys there. Name another number, such as redis://127.0.0.1:6379/1, or start a second Redis for the test: redis-server --port 6380.`,
    );
}

const mark = 'lockstep-test';

function requireTest(database: string): void {
  // Not “latest”, and not “contest”.
  if (!/(^|[^a-z])test(s|ing)?([^a-z]|$)/i.test(database))
    throw new Error(
      `${database ? `The database “${database}” does not have the word “test” in its name` : 'The service names no database when it connects'}. Create one for Lockstep, such as shop_test, and name it in “behind”, or in a variable in “env”.`,
    );
}

/** Programs that bring a server from elsewhere to a port of this machine. */
const tunnels =
  /^(ssh|autossh|kubectl|k9s|tsh|boundary|socat|cloud.?sql|alloydb|session-manager|aws|gcloud|az$|ngrok|flyctl|heroku)/i;

export const insistsOnTls =
  'The service insists on TLS to its database, and then Lockstep cannot see which database it opens. Switch TLS off for the test, for example with sslmode=disable.';

/**
 * Reads the name of the database in the first packet to PostgreSQL: a service may take it from another variable than its
 * address.
 *
 * @param server the address in “behind”
 * @throws Error if the database does not call itself a test, or if TLS hides its name
 */
export function requireTestIn(packet: Buffer, server = ''): void {
  const isTls = packet.length > 5 && packet[0] === 22 && packet.readUInt16BE(3) === packet.length - 5;
  if (isTls && /postgres/i.test(server)) throw new Error(insistsOnTls);
  const isStart =
    packet.length > 8 && packet.readUInt32BE(4) === 0x30000 && packet.readUInt32BE(0) === packet.length;
  if (!isStart) return;
  const words = packet.toString('utf8', 8).split('\0');
  const valueOf = (name: string) => {
    const at = words.findIndex((word, nth) => nth % 2 === 0 && word === name);
    return at < 0 ? undefined : words[at + 1];
  };
  requireTest(valueOf('database') ?? valueOf('user') ?? '');
}

/**
 * A sentence about the first connection that leads elsewhere than to Lockstep or to the service itself.
 *
 * @param ours the ports at which Lockstep listens
 */
export function strayIn(connections: readonly Connection[], ours: readonly number[]): string | undefined {
  const own = new Set(connections.flatMap(({ port, far }) => (far ? [] : [port])));
  for (const { port, far } of connections) {
    if (!far || (isHere(far.address) && (own.has(port) || own.has(far.port) || ours.includes(far.port))))
      continue;
    const where = `${far.address}:${far.port}`;
    return isHere(far.address)
      ? `The service is connected to ${where}, which is not in “behind”. Put the variable with this address there, so that Lockstep can check that it is a test server.`
      : `The service is connected to ${where}, which is not on this machine. Test it only with what runs here.`;
  }
  return undefined;
}
