/** Safety checks that keep a test away from production: every dependency must be a local test server. */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { listSockets, type TcpSocketInfo } from './list-sockets.ts';
import { isPostgresStartup } from './wire-protocols.ts';

const isLocal = (host: string) => /^(localhost|127\.0\.0\.1|::1|0\.0\.0\.0|::ffff:127\.0\.0\.1)$/.test(host);

const defaultPorts: Readonly<Record<string, number>> = {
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

/** An address without a scheme: `127.0.0.1:6379`, `me@tcp(127.0.0.1:3306)/shop_test`, or only a port. */
const bareAddress = /(?:^|(?<host>\[[^\]]*\]|[\w.-]+):)(?<port>\d+)(?=\)?(?<path>\/\w*)?(?:\?.*)?$)/;

/** Parses a libpq connection string, such as `host=127.0.0.1 port=5432 dbname=shop_test`. */
function parseKeywords(value: string): Readonly<Record<string, string | undefined>> {
  const of = (name: string) => new RegExp(`\\b${name}=(\\S+)`).exec(value)?.[1];
  return { scheme: of('dbname') && 'postgres', host: of('host'), port: of('port'), path: `/${of('dbname')}` };
}

const parseAddress = (value: string): Readonly<Record<string, string | undefined>> =>
  (address.exec(value) ?? bareAddress.exec(value))?.groups ?? parseKeywords(value);

/** Whether the value is only a host name, with its port in another variable. */
export const isBareHostName = (value: string): boolean => /^(?!\d+$)[\w.-]+$/.test(value);

/** @throws Error if the variable's value contains a URL of another machine */
export function requireLocalAddress(variable: string, value: string): void {
  for (const { groups } of value.matchAll(new RegExp(address, 'gi'))) {
    const { host } = groups!;
    if (!isLocal(host!.replaceAll(/[[\]]/g, '')))
      throw new Error(
        `${variable} has the address of ${host}. Lockstep works only with test servers on this machine.`,
      );
  }
}

/**
 * Validates a dependency's address, and returns its port.
 *
 * @throws Error if it's remote or a tunnel, or if its database doesn't have “test” in its name
 */
export function validatedDependencyPort(
  variable: string,
  value: string,
  all: () => readonly TcpSocketInfo[] = () => listSockets(),
): number {
  const { scheme = '', host = 'localhost', port: given, path = '' } = parseAddress(value);
  requireLocalAddress(variable, `${scheme || 'tcp'}://${host}`);
  const port = Number(given ?? defaultPorts[scheme]);
  if (!port)
    throw new Error(
      `${variable} in “dependencies” needs an address with a port, such as postgres://me@127.0.0.1:5432/shop_test or 127.0.0.1:5432.`,
    );
  if (opaquePorts.includes(port) && !scheme && !path)
    throw new Error(
      `Lockstep can’t tell which database your service opens on port ${port}. Use the full address: ${variable}: 'mysql://127.0.0.1:${port}/shop_test'. If the variable’s name ends in PORT, the service gets only the port.`,
    );
  // Without a scheme or path, the name is checked when the service connects. Brokers and HTTP APIs have no
  // database name.
  if ((scheme || path) && !/^(http|amqp|kafka|nats|redis|valkey)/.test(scheme))
    requireTestName(path.slice(1));
  const tunnel = all().find(
    (socket) => socket.remote === undefined && socket.port === port && tunnels.test(socket.program),
  );
  if (tunnel)
    throw new Error(
      `${variable} is a tunnel: ${tunnel.program} listens on port ${port}, so the server isn’t on this machine.`,
    );
  return port;
}

const products = [
  ['PostgreSQL', /postgres/, 5432],
  ['MySQL', /mysql|mariadb/, 3306],
  ['MongoDB', /mongodb/, 27_017],
  ['Redis', /redis|valkey/, 6379],
  ['the AMQP broker', /amqp/, 5672],
  ['NATS', /nats/, 4222],
  ['Kafka', /kafka/, 9092],
] as const;

/** The kind of server, for reports, if the address's scheme or the port shows it. */
export function detectServerProduct(value: string, port: number): string | undefined {
  const { scheme } = parseAddress(value);
  return products.find(([, pattern, usualPort]) => (scheme ? pattern.test(scheme) : port === usualPort))?.[0];
}

/** Rewrites an address to another local port, keeping its format. */
export function redirectToLocalPort(value: string, port: number): string {
  const { scheme, user = '', path } = address.exec(value)?.groups ?? {};
  if (scheme) return value.replace(address, () => `${scheme}://${user}127.0.0.1:${port}${path}`);
  if (bareAddress.test(value))
    return value.replace(bareAddress, (_, host) => (host ? `127.0.0.1:${port}` : String(port)));
  return `${value.replaceAll(/\b(host|port)=\S+ ?/g, '')} host=127.0.0.1 port=${port}`.trim();
}

/** The ports of MySQL and MongoDB, whose first packet doesn't contain the database name. */
const opaquePorts = [3306, 27_017];

export const isRedis = (variable: string, value: string): boolean =>
  /^(redis|valkey)/.test(parseAddress(value)['scheme'] ?? '') || /redis|valkey/i.test(variable);

/**
 * Redis databases have numbers instead of names, and 0 is the default, so it can hold real data. It's
 * accepted only if it's empty, and is then marked with a key for later runs.
 *
 * @param socket a connection to the server, which this closes
 * @throws Error if database 0 has keys and no marker
 */
export async function requireTestRedis(variable: string, value: string, socket: Socket): Promise<void> {
  const { user = '', path = '' } = parseAddress(value);
  if (Number(path.slice(1)) > 0) return void socket.destroy();
  const password = decodeURIComponent(user.slice(user.indexOf(':') + 1, -1));
  socket.resume().write(`${password && `AUTH ${password}\r\n`}EXISTS ${markerKey}\r\nDBSIZE\r\n`);
  let reply = '';
  while (!/^-|:\d+\r\n:\d+\r\n$/m.test(reply)) reply += String(await once(socket, 'data'));
  const [, marks, size] = /:(\d+)\r\n:(\d+)/.exec(reply) ?? [];
  if (size === '0') socket.write(`SET ${markerKey} 1\r\n`);
  socket.end();
  if (size === undefined) throw new Error(`Redis rejected Lockstep’s check of ${variable}: ${reply.trim()}`);
  if (size !== '0' && marks === '0')
    throw new Error(
      `${variable} points to Redis database 0, which already has ${size} keys and might not be a test database. Use another database number, such as redis://127.0.0.1:6379/1, or start a second Redis for the test: redis-server --port 6380.`,
    );
}

const markerKey = 'lockstep-test';

function requireTestName(database: string): void {
  // A whole word, so that “latest” and “contest” don't match.
  if (!/(^|[^a-z])test(s|ing)?([^a-z]|$)/i.test(database))
    throw new Error(
      `${database ? `The database “${database}” doesn’t have the word “test” in its name` : 'The service connects without a database name'}. Create a test database, such as shop_test, and put its name in “dependencies” or “env”.`,
    );
}

/** Programs that forward a local port to a remote server. */
const tunnels =
  /^(ssh|autossh|kubectl|k9s|tsh|boundary|socat|cloud.?sql|alloydb|session-manager|aws|gcloud|az$|ngrok|flyctl|heroku)/i;

export const tlsRequiredMessage =
  'The service requires TLS for its database connection, which hides the database’s name from Lockstep. Turn TLS off for the test, for example with sslmode=disable.';

/**
 * Checks the database name in PostgreSQL's StartupMessage, because a service can take it from another
 * variable than the address. Other packets pass.
 *
 * @param server the address in `dependencies`
 * @throws Error if the name doesn't contain “test”, or if TLS hides it
 */
export function requireTestDatabase(packet: Buffer, server = ''): void {
  const isTls = packet.length > 5 && packet[0] === 22 && packet.readUInt16BE(3) === packet.length - 5;
  if (isTls && /postgres/i.test(server)) throw new Error(tlsRequiredMessage);
  if (!isPostgresStartup(packet)) return;
  const fields = packet.toString('utf8', 8).split('\0');
  const valueOf = (name: string) => {
    const at = fields.findIndex((word, index) => index % 2 === 0 && word === name);
    return at < 0 ? undefined : fields[at + 1];
  };
  requireTestName(valueOf('database') ?? valueOf('user') ?? '');
}

/**
 * Describes the first connection that leads to neither a proxy nor the service itself. Undefined if there's
 * none.
 *
 * @param proxyPorts the ports of the tester's proxies
 */
export function describeStrayConnection(
  connections: readonly TcpSocketInfo[],
  proxyPorts: readonly number[],
): string | undefined {
  const listeningPorts = new Set(connections.flatMap(({ port, remote }) => (remote ? [] : [port])));
  for (const { port, remote } of connections) {
    if (
      !remote ||
      (isLocal(remote.address) &&
        (listeningPorts.has(port) || listeningPorts.has(remote.port) || proxyPorts.includes(remote.port)))
    )
      continue;
    const where = `${remote.address}:${remote.port}`;
    return isLocal(remote.address)
      ? `The service is connected to ${where}, which isn’t in “dependencies”. Add the variable that holds this address, so that Lockstep can check that it’s a test server.`
      : `The service is connected to ${where}, which isn’t on this machine. Use only local test servers.`;
  }
  return undefined;
}
