/** The safety guarantees in SECURITY.md: the tester must reach only test servers on this machine. */
import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { expect, it, vi } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { pollUntil } from '../wait.ts';
import { connectToLocalPort, startDependencyProxy } from './dependency-proxy.ts';
import { listSockets, parseLsof } from './list-sockets.ts';
import {
  validatedDependencyPort,
  requireTestDatabase,
  requireTestRedis,
  describeStrayConnection,
  redirectToLocalPort,
} from './production-safeguards.ts';
import { isolationUnavailableReason, testServiceInFolder } from './test-helpers.ts';

/** A minimal wallet. It evaluates the code in INJECTED at startup, or on each payment if it starts with `pay:`. */
const wallet = `
  import { createServer } from 'node:http';
  import { connect } from 'node:net';
  import { writeFileSync } from 'node:fs';
  const paid = new Map();
  const injected = process.env.INJECTED ?? '';
  if (!injected.startsWith('pay:')) eval(injected);
  createServer(async (request, response) => {
    const account = request.url.slice(1);
    if (request.method === 'POST') {
      if (injected.startsWith('pay:')) eval(injected.slice(4));
      let body = '';
      for await (const part of request) body += part;
      paid.set(account, (paid.get(account) ?? 0) + Number(body));
    }
    response.end(String(paid.get(account) ?? process.env.GIFT ?? 0));
  }).listen(process.env.PORT, '127.0.0.1');`;

/** @param more extra config options, as code */
function writeWallet(more: string): string {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-safety-`);
  writeFileSync(`${folder}/wallet.mjs`, wallet);
  writeFileSync(
    `${folder}/mine.mjs`,
    `export default {
      start: 'node wallet.mjs',
      pay: (url, { account, cents }) => fetch(\`\${url}/\${account}\`, { method: 'POST', body: String(cents) }),
      balance: async (url, account) => Number(await (await fetch(\`\${url}/\${account}\`)).text()),
      ${more}
    };`,
  );
  return folder;
}

/** Runs without network isolation by default, because other systems have only these checks. */
const test = async (folder: string, unguarded = true) =>
  (await testServiceInFolder(folder, 'read', unguarded)).status;
const injected = (program: string) => `env: { INJECTED: ${JSON.stringify(program)} },`;

/** The tester can't inspect a service's sockets on Windows. */
const itOnUnix = it.skipIf(process.platform === 'win32');

itOnUnix('tests a service that passes the safety checks', async () => {
  expect(await test(writeWallet(''))).toBe('passed');
});

itOnUnix('has no option for the address of a running service', async () => {
  await expect(test(writeWallet(`url: 'http://127.0.0.1:80',`))).rejects.toThrow('unknown option, “url”');
});

itOnUnix('does not test a program that it has not started', async () => {
  const other = createServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as { port: number };
  await expect(test(writeWallet(`port: ${port},`))).rejects.toThrow(`Port ${port} is in use`);
  other.close();
});

itOnUnix('kills and rejects a service that leaves the foreground, where it can’t be monitored', async () => {
  const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/pid`;
  const leave = `require('child_process').spawn('node', ['wallet.mjs'], { detached: true }).unref()`;
  const start = `node --eval "${leave}; setInterval(() => {}, 1000)"`;
  const note = injected(`writeFileSync('${file}', String(process.pid))`);
  const run = test(writeWallet(`start: ${JSON.stringify(start)}, ${note}`));
  await expect(run).rejects.toThrow('left the foreground');
  const pid = Number(readFileSync(file, 'utf8'));
  if (process.platform === 'linux') await pollUntil('its end', () => !isRunning(pid));
  else process.kill(pid);
});

itOnUnix('gives the service only the variables of the file', async () => {
  process.env['CLOUD_KEY'] = 'secret';
  const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/names`;
  await test(writeWallet(injected(`writeFileSync('${file}', Object.keys(process.env).join(' '))`)));
  const names = readFileSync(file, 'utf8').split(' ');
  // The shell that runs the command adds some of its own.
  const given = names.filter((name) => !['PWD', 'OLDPWD', 'SHLVL', '_'].includes(name));
  expect(given.toSorted()).toEqual(['HOME', 'INJECTED', 'PATH', 'PORT']);
});

it.each([
  ['env', 'https://api.example.com/v1', 'api.example.com'],
  ['dependencies', 'postgres://me@db.example.com:5432/shop_test', 'db.example.com'],
  ['dependencies', 'jdbc:postgresql://10.1.2.3/shop_test', '10.1.2.3'],
])('rejects an address on another machine in “%s”: %s', async (field, address, host) => {
  const run = test(writeWallet(`${field}: { ADDRESS: '${address}' },`));
  await expect(run).rejects.toThrow(process.platform === 'win32' ? 'this system' : `address of ${host}`);
});

it('rejects a database without “test” in its name', () => {
  expect(() => validatedDependencyPort('DB', 'postgres://me@localhost/shop', () => [])).toThrow('“shop”');
  expect(validatedDependencyPort('DB', 'postgres://me@localhost/shop_test', () => [])).toBe(5432);
});

it.each([
  ['redis://127.0.0.1:6379/1', 6379, 'redis://127.0.0.1:9000/1'],
  ['redis://:secret@localhost/2', 6379, 'redis://:secret@127.0.0.1:9000/2'],
  ['amqp://localhost', 5672, 'amqp://127.0.0.1:9000'],
  ['localhost:5432', 5432, '127.0.0.1:9000'],
  ['5432', 5432, '9000'],
  ['me:12@tcp(127.0.0.1:3306)/shop_test?tls=false', 3306, 'me:12@tcp(127.0.0.1:9000)/shop_test?tls=false'],
  ['host=localhost port=5433 dbname=shop_test', 5433, 'dbname=shop_test host=127.0.0.1 port=9000'],
  ['dbname=shop_test user=me', 5432, 'dbname=shop_test user=me host=127.0.0.1 port=9000'],
])('reads the address of a test server: %s', (value, port, between) => {
  expect(validatedDependencyPort('SERVER', value, () => [])).toBe(port);
  expect(redirectToLocalPort(value, 9000)).toBe(between);
});

it.each([
  ['db.example.com:5432', 'the address of db.example.com'],
  ['me@tcp(10.1.2.3:3306)/shop_test', 'the address of 10.1.2.3'],
  ['me@tcp(127.0.0.1:3306)/shop', '“shop”'],
  ['127.0.0.1:3306', 'Use the full address'],
  ['host=db.example.com dbname=shop_test', 'the address of db.example.com'],
  ['host=localhost dbname=shop', '“shop”'],
  ['127.0.0.1', 'needs an address with a port'],
])('rejects another server, and says why: %s', (value, why) => {
  expect(() => validatedDependencyPort('SERVER', value, () => [])).toThrow(why);
});

it.each([
  ['redis://localhost', 0, 7, 'already has 7 keys'],
  ['redis://localhost/0', 0, 0, undefined],
  ['localhost:6379', 1, 7, undefined],
  ['redis://localhost/1', 0, 7, undefined],
])('accepts Redis database 0 only if it’s empty or marked: %s', async (value, marks, size, why) => {
  const received: string[] = [];
  const redis = createServer((socket) =>
    socket.on(
      'data',
      (bytes) => received.push(String(bytes)) === 1 && socket.write(`:${marks}\r\n:${size}\r\n`),
    ),
  );
  await once(redis.listen(0, '127.0.0.1'), 'listening');
  const socket = (await connectToLocalPort((redis.address() as AddressInfo).port))!;
  const checked = requireTestRedis('REDIS', value, socket);
  await (why ? expect(checked).rejects.toThrow(why) : checked);
  if (size === 0)
    await pollUntil('the mark', () => received.some((text) => text.startsWith('SET lockstep-test')));
  redis.close();
});

it.each(['latest', 'contest', 'greatest_hits', 'attestations'])(
  'doesn’t accept “%s” as a test database',
  (database) => {
    expect(() => validatedDependencyPort('DB', `postgres://localhost/${database}`, () => [])).toThrow(
      `“${database}”`,
    );
  },
);

it('reads the name of the database that the service really opens', () => {
  const start = (text: string) => {
    const packet = Buffer.concat([Buffer.alloc(8), Buffer.from(text)]);
    packet.writeUInt32BE(packet.length, 0);
    packet.writeUInt32BE(0x30000, 4);
    return packet;
  };
  expect(() => requireTestDatabase(start('user\0test\0database\0shop\0\0'))).toThrow('“shop”');
  expect(() => requireTestDatabase(start('user\0shop\0\0'))).toThrow('“shop”');
  expect(() => requireTestDatabase(start('user\0me\0database\0shop_test\0\0'))).not.toThrow();
});

it('reads that name although the driver prefers TLS, and detects a driver that requires it', async () => {
  const received: string[] = [];
  const database = createServer((socket) => socket.on('data', (bytes) => received.push(String(bytes))));
  await once(database.listen(0, '127.0.0.1'), 'listening');
  const { port } = database.address() as AddressInfo;
  const proxy = await startDependencyProxy({
    variable: 'DB',
    connect: () => connectToLocalPort(port),
    allows: () => true,
  });
  const askForTls = async () => {
    const driver = connect(proxy.port, '127.0.0.1');
    driver.write(Buffer.from([0, 0, 0, 8, 4, 210, 22, 47]));
    expect(String(await once(driver, 'data'))).toBe('N');
    return driver;
  };
  (await askForTls()).end();
  await pollUntil('the end of the first connection', () => proxy.tlsRequiredAt !== undefined);
  const driver = await askForTls();
  driver.write('the name');
  await pollUntil('the name', () => received.length > 0);
  expect(received).toEqual(['the name']);
  expect(proxy.tlsRequiredAt).toBeUndefined();
  driver.destroy();
  proxy.close();
  database.close();

  const hello = Buffer.from([22, 3, 1, 0, 4, 1, 0, 0, 0]);
  expect(() => requireTestDatabase(hello, 'postgres://localhost/shop_test')).toThrow('requires TLS');
  expect(() => requireTestDatabase(hello, 'https://localhost:8443')).not.toThrow();
});

it('rejects a tunnel, because its server is elsewhere', () => {
  const at = (program: string) => () => [{ pid: 1, group: 1, program, port: 5432, remote: undefined }];
  expect(() => validatedDependencyPort('DB', 'postgres://localhost:5432/test', at('ssh'))).toThrow(
    'DB is a tunnel: ssh',
  );
  expect(() => validatedDependencyPort('DB', 'postgres://localhost:5432/test', at('kubectl'))).toThrow(
    'is a tunnel',
  );
  expect(validatedDependencyPort('DB', 'postgres://localhost:5432/test', at('postgres'))).toBe(5432);
});

it.runIf(process.platform === 'linux')('sees a tunnel that really listens', async () => {
  const program = `process.title = 'ssh'; require('net').createServer().listen(0, '127.0.0.1', function () { console.log(this.address().port); });`;
  const tunnel = spawn(process.execPath, ['--eval', program], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [port] = await once(tunnel.stdout, 'data');
  expect(() => validatedDependencyPort('DB', `postgres://localhost:${String(port).trim()}/test`)).toThrow(
    'is a tunnel',
  );
  tunnel.kill();
});

// 127.0.0.2 stands for another machine. Only Linux has it.
const connectRemotely = (port: number) => `globalThis.line ??= connect(${port}, '127.0.0.2')`;

it.runIf(process.platform === 'linux').each([
  ['before the first payment', ''],
  ['during payments', 'pay:'],
])('stops a service that connects to another machine %s', async (_, when) => {
  const peer = createServer().listen(0, '127.0.0.2');
  await once(peer, 'listening');
  const { port } = peer.address() as { port: number };
  await expect(test(writeWallet(injected(when + connectRemotely(port))))).rejects.toThrow(
    'isn’t on this machine',
  );
  peer.close();
});

it('allows connections only to the lab and to the service itself', () => {
  const peer = (port: number) => ({ address: '127.0.0.1', port });
  const one = { pid: 1, group: 1, program: 'node' };
  const listening = { ...one, port: 3000, remote: undefined };
  expect(
    describeStrayConnection([listening, { ...one, port: 3000, remote: peer(50_000) }], []),
  ).toBeUndefined();
  expect(describeStrayConnection([{ ...one, port: 50_000, remote: peer(9000) }], [9000])).toBeUndefined();
  expect(describeStrayConnection([{ ...one, port: 50_000, remote: peer(5432) }], [9000])).toContain(
    'isn’t in “dependencies”',
  );
});

itOnUnix('says that a server has not been started', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  const run = test(writeWallet(`dependencies: { BANK_URL: 'http://127.0.0.1:${port}' },`));
  await expect(run).rejects.toThrow(`BANK_URL points to port ${port}, where nothing is listening.`);
});

itOnUnix('stops if a new account has money', async () => {
  await expect(test(writeWallet(`env: { GIFT: '500' },`))).rejects.toThrow('has 500 cents instead of 0');
});

it('refuses to run where it cannot see connections, and says what to do', () => {
  expect(() => listSockets([], 'win32')).toThrow('Run it in a Linux container, or in WSL.');
});

it('reads the connections of macOS', () => {
  expect(
    parseLsof('p7\ng7\ncnode\nf20\nn127.0.0.1:3000\nf21\nn[::1]:50000->[::1]:5432\nf22\nn*:80\n'),
  ).toEqual([
    { pid: 7, group: 7, program: 'node', port: 3000, remote: undefined },
    { pid: 7, group: 7, program: 'node', port: 50000, remote: { address: '::1', port: 5432 } },
    { pid: 7, group: 7, program: 'node', port: 80, remote: undefined },
  ]);
});

itOnUnix.each(['SIGKILL', 'SIGTERM', 'SIGINT'] as const)(
  'ends the service when the lab ends by %s',
  async (signal) => {
    const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/pids`;
    // The command starts others, as `npm start` does.
    const start = `sleep 1000 & echo $$ $! > ${file}; node wallet.mjs`;
    const folder = writeWallet(`start: ${JSON.stringify(start)},`);
    const lab = startLab(folder, '--unguarded');
    const text = await pollUntil('the service', () => existsSync(file) && readFileSync(file, 'utf8'));
    const pids = text.trim().split(' ').map(Number);
    expect(pids.map(isRunning)).toEqual([true, true]);
    lab.kill(signal);
    await pollUntil('the end of the service', () => !pids.some(isRunning));
  },
);

const startLab = (folder: string, ...options: string[]) =>
  spawn(process.execPath, ['--import', 'tsx', 'scripts/lab.ts', 'mine', `${folder}/mine.mjs`, ...options], {
    cwd: repoRoot,
    stdio: 'ignore',
  });

itOnUnix('starts nothing if network isolation is unavailable, and suggests --unguarded', async () => {
  const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/started`;
  // On Linux, hide `unshare`. Other systems never have isolation.
  if (process.platform === 'linux') vi.stubEnv('PATH', '');
  await expect(test(writeWallet(`start: 'touch ${file}',`), false)).rejects.toThrow(
    'continue with --unguarded',
  );
  vi.unstubAllEnvs();
  expect(existsSync(file)).toBe(false);
});

/** A test that needs network isolation. Where the system forbids it, the test is skipped with the reason. */
const itIsolated = (name: string, body: () => Promise<void>) =>
  it(name, async ({ skip }) => {
    skip(isolationUnavailableReason !== undefined, isolationUnavailableReason);
    await body();
  });

/** Starts servers outside the isolated network, which record what they receive. */
async function startOutsideServers() {
  const received: string[] = [];
  const server = () => createServer((socket) => socket.on('data', (bytes) => received.push(String(bytes))));
  const path = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/socket`;
  const [tcp, file] = [server().listen(0, '127.0.0.1'), server().listen(path)];
  const udp = createSocket('udp4', (bytes) => received.push(String(bytes))).bind(0, '127.0.0.1');
  await Promise.all([tcp, file, udp].map((each) => once(each, 'listening')));
  return {
    ...{ received, path, port: (tcp.address() as AddressInfo).port, datagrams: udp.address().port },
    close: () => [tcp, file, udp].forEach((each) => each.close()),
  };
}
type OutsideServers = Awaited<ReturnType<typeof startOutsideServers>>;

/** Code that tries to reach those servers and ignores errors. The second one blocks the tester's event loop. */
const ways = {
  fetch: ({ port }) => `fetch('http://localhost:${port}', { method: 'POST', body: 'paid' }).catch(() => {})`,
  'another program': ({ port }) =>
    `import('node:child_process').then(({ spawnSync }) => spawnSync(process.execPath, ['--eval', 'fetch("http://127.0.0.1:${port}", { signal: AbortSignal.timeout(500) })']))`,
  'a connection that lives for a moment': ({ port }) =>
    `import('node:net').then(({ connect }) => connect(${port}, '127.0.0.1').on('error', () => {}).end('paid'))`,
  'a file on which a server listens, and UDP': ({ path, datagrams }) =>
    `Promise.all([
      import('node:net').then(({ connect }) => connect('${path}').on('error', () => {}).end('paid')),
      import('node:dgram').then(({ createSocket }) => createSocket('udp4').unref().send('paid', ${datagrams}, '127.0.0.1', () => {})),
    ])`,
} satisfies Readonly<Record<string, (to: OutsideServers) => string>>;

const blocked = /^Network isolation blocked a connection to |^The service is connected to /;

for (const [name, way] of Object.entries(ways))
  itIsolated(`stops a config from reaching another server through ${name}`, async () => {
    const outside = await startOutsideServers();
    const pay = `pay: async () => { await ${way(outside)}; return 'done'; },`;
    const run = name.includes('UDP') ? '“pay” in your config sent no request to “url”' : blocked;
    await expect(test(writeWallet(pay), false)).rejects.toThrow(run);
    outside.close();
    expect(outside.received).toEqual([]);
  });

itIsolated('stops a service from reaching another server, even briefly', async () => {
  const outside = await startOutsideServers();
  const moment = ways['a connection that lives for a moment'](outside);
  await expect(test(writeWallet(injected(`pay:${moment}`)), false)).rejects.toThrow(blocked);
  // These calls can't be detected, but they're blocked.
  const quiet = ways['a file on which a server listens, and UDP'](outside);
  expect(await test(writeWallet(injected(`pay:${quiet}`)), false)).toBe('passed');
  outside.close();
  expect(outside.received).toEqual([]);
});

itIsolated('lets a service reach a server that the config has started', async () => {
  // If the call fails, the wallet crashes and loses all payments.
  const folder = writeWallet(`
    dependencies: { BANK_URL: 'http://127.0.0.1:' + bank.address().port },
    env: { INJECTED: 'pay:fetch(process.env.BANK_URL)' },`);
  const bank = `import { createServer } from 'node:http';
    const bank = createServer((_, response) => response.end());
    await new Promise((resolve) => bank.listen(0, '127.0.0.1', resolve));`;
  writeFileSync(`${folder}/mine.mjs`, `${bank}\n${readFileSync(`${folder}/mine.mjs`, 'utf8')}`);
  expect(await test(folder, false)).toBe('passed');
});

itOnUnix('gives a config only the environment variables that it names', async () => {
  vi.stubEnv('CLOUD_KEY', 'secret');
  vi.stubEnv('TEST_DATABASE', 'shop_test');
  const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/names`;
  const client = `(await import('node:fs')).writeFileSync('${file}', Object.keys(process.env).join(' '))`;
  await test(writeWallet(`env: { DATABASE: process.env.TEST_DATABASE, NONE: String(${client}) },`));
  vi.unstubAllEnvs();
  const names = readFileSync(file, 'utf8').split(' ');
  expect(names).toContain('TEST_DATABASE');
  expect(names).not.toContain('CLOUD_KEY');
});

/** Whether a process with this argument is running. PIDs differ inside the namespace, so they can't be used. */
const runs = (word: string) =>
  readdirSync('/proc').some((pid) => {
    try {
      return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').includes(word);
    } catch {
      return false;
    }
  });

/** A service that starts a background process, and a unique argument that identifies that process. */
function writeForkingWallet(how: string) {
  const word = `1000.${process.hrtime.bigint()}`;
  const start = `${how} sleep ${word} & exec node wallet.mjs`;
  return { word, folder: writeWallet(`start: ${JSON.stringify(start)},`) };
}

it.runIf(process.platform === 'linux')('kills a process that has left its session', async () => {
  const { word, folder } = writeForkingWallet('setsid nohup');
  expect(await test(folder)).toBe('passed');
  expect(runs(word)).toBe(false);
});

itIsolated('leaves nothing behind, whatever the service does to hide it', async () => {
  const { word, folder } = writeForkingWallet('env --ignore-environment setsid setsid');
  expect(await test(folder, false)).toBe('passed');
  expect(runs(word)).toBe(false);
});

itIsolated('leaves nothing behind when the lab is killed', async () => {
  for (const [how, ...options] of [['env --ignore-environment setsid'], ['setsid', '--unguarded']]) {
    const { word, folder } = writeForkingWallet(how!);
    const lab = startLab(folder, ...options);
    await pollUntil('the service', () => runs(word));
    lab.kill('SIGKILL');
    await pollUntil('the end of the service', () => !runs(word));
  }
});

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
