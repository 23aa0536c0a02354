/** Each promise of “Never production”: the lab must not reach anything but a test on this machine. */
import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { expect, it, vi } from 'vitest';
import { root } from '../../lib/node/repo-root.ts';
import { until } from '../wait.ts';
import { startDatabaseProxy, connectLocal } from './database-proxy.ts';
import { connectionsOf, readLsof } from './connections.ts';
import { portOfTest, requireTestIn, requireTestRedis, strayIn, withPort } from './safety.ts';
import { obstacle, testFolder } from './testing.ts';

/** A right wallet in one file. Its variable NAUGHTY is a program that runs at the start, or at each payment. */
const wallet = `
  import { createServer } from 'node:http';
  import { connect } from 'node:net';
  import { writeFileSync } from 'node:fs';
  const paid = new Map();
  const naughty = process.env.NAUGHTY ?? '';
  if (!naughty.startsWith('pay:')) eval(naughty);
  createServer(async (request, response) => {
    const account = request.url.slice(1);
    if (request.method === 'POST') {
      if (naughty.startsWith('pay:')) eval(naughty.slice(4));
      let body = '';
      for await (const part of request) body += part;
      paid.set(account, (paid.get(account) ?? 0) + Number(body));
    }
    response.end(String(paid.get(account) ?? process.env.GIFT ?? 0));
  }).listen(process.env.PORT, '127.0.0.1');`;

/** @param more fields of the description, as code */
function describeWallet(more: string): string {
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

/** Without the wall, unless a test asks for it: other systems have only these checks. */
const test = async (folder: string, unguarded = true) => (await testFolder(folder, 'read', unguarded)).ending;
const naughty = (program: string) => `env: { NAUGHTY: ${JSON.stringify(program)} },`;

/** The promises need a system that tells where a service is connected to. */
const onlyHere = it.skipIf(process.platform === 'win32');

onlyHere('tests a service that keeps to the rules', async () => {
  expect(await test(describeWallet(''))).toBe('right');
});

onlyHere('has no option for the address of a running service', async () => {
  await expect(test(describeWallet(`url: 'http://127.0.0.1:80',`))).rejects.toThrow('exports “url”');
});

onlyHere('does not test a program that it has not started', async () => {
  const other = createServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as { port: number };
  await expect(test(describeWallet(`port: ${port},`))).rejects.toThrow(`Port ${port} is taken`);
  other.close();
});

onlyHere(
  'ends and refuses a service that leaves the foreground, where nobody sees its connections',
  async () => {
    const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/pid`;
    const leave = `require('child_process').spawn('node', ['wallet.mjs'], { detached: true }).unref()`;
    const start = `node --eval "${leave}; setInterval(() => {}, 1000)"`;
    const note = naughty(`writeFileSync('${file}', String(process.pid))`);
    const refused = test(describeWallet(`start: ${JSON.stringify(start)}, ${note}`));
    await expect(refused).rejects.toThrow('left the foreground');
    const pid = Number(readFileSync(file, 'utf8'));
    if (process.platform === 'linux') await until('its end', () => !isRunning(pid));
    else process.kill(pid);
  },
);

onlyHere('gives the service only the variables of the file', async () => {
  process.env['CLOUD_KEY'] = 'secret';
  const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/names`;
  await test(describeWallet(naughty(`writeFileSync('${file}', Object.keys(process.env).join(' '))`)));
  const names = readFileSync(file, 'utf8').split(' ');
  // The shell that runs the command adds some of its own.
  const given = names.filter((name) => !['PWD', 'OLDPWD', 'SHLVL', '_'].includes(name));
  expect(given.toSorted()).toEqual(['HOME', 'NAUGHTY', 'PATH', 'PORT']);
});

it.each([
  ['env', 'https://api.example.com/v1', 'api.example.com'],
  ['behind', 'postgres://me@db.example.com:5432/shop_test', 'db.example.com'],
  ['behind', 'jdbc:postgresql://10.1.2.3/shop_test', '10.1.2.3'],
])('refuses an address on another machine in “%s”: %s', async (field, address, host) => {
  const refused = test(describeWallet(`${field}: { ADDRESS: '${address}' },`));
  await expect(refused).rejects.toThrow(process.platform === 'win32' ? 'this system' : `address of ${host}`);
});

it('refuses a database without “test” in its name', () => {
  expect(() => portOfTest('DB', 'postgres://me@localhost/shop', () => [])).toThrow('“shop”');
  expect(portOfTest('DB', 'postgres://me@localhost/shop_test', () => [])).toBe(5432);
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
  expect(portOfTest('SERVER', value, () => [])).toBe(port);
  expect(withPort(value, 9000)).toBe(between);
});

it.each([
  ['db.example.com:5432', 'the address of db.example.com'],
  ['me@tcp(10.1.2.3:3306)/shop_test', 'the address of 10.1.2.3'],
  ['me@tcp(127.0.0.1:3306)/shop', '“shop”'],
  ['127.0.0.1:3306', 'Write the whole address'],
  ['host=db.example.com dbname=shop_test', 'the address of db.example.com'],
  ['host=localhost dbname=shop', '“shop”'],
  ['127.0.0.1', 'needs an address with a port'],
])('refuses another server, and says why: %s', (value, why) => {
  expect(() => portOfTest('SERVER', value, () => [])).toThrow(why);
});

it.each([
  ['redis://localhost', 0, 7, 'others may need the 7 keys there'],
  ['redis://localhost/0', 0, 0, undefined],
  ['localhost:6379', 1, 7, undefined],
  ['redis://localhost/1', 0, 7, undefined],
])(
  'takes only an empty database of Redis, or one that it has marked: %s',
  async (value, marks, size, why) => {
    const heard: string[] = [];
    const redis = createServer((socket) =>
      socket.on(
        'data',
        (bytes) => heard.push(String(bytes)) === 1 && socket.write(`:${marks}\r\n:${size}\r\n`),
      ),
    );
    await once(redis.listen(0, '127.0.0.1'), 'listening');
    const socket = (await connectLocal((redis.address() as AddressInfo).port))!;
    const checked = requireTestRedis('REDIS', value, socket);
    await (why ? expect(checked).rejects.toThrow(why) : checked);
    if (size === 0) await until('the mark', () => heard.some((text) => text.startsWith('SET lockstep-test')));
    redis.close();
  },
);

it.each(['latest', 'contest', 'greatest_hits', 'attestations'])('takes “%s” for no test', (database) => {
  expect(() => portOfTest('DB', `postgres://localhost/${database}`, () => [])).toThrow(`“${database}”`);
});

it('reads the name of the database that the service really opens', () => {
  const start = (text: string) => {
    const packet = Buffer.concat([Buffer.alloc(8), Buffer.from(text)]);
    packet.writeUInt32BE(packet.length, 0);
    packet.writeUInt32BE(0x30000, 4);
    return packet;
  };
  expect(() => requireTestIn(start('user\0test\0database\0shop\0\0'))).toThrow('“shop”');
  expect(() => requireTestIn(start('user\0shop\0\0'))).toThrow('“shop”');
  expect(() => requireTestIn(start('user\0me\0database\0shop_test\0\0'))).not.toThrow();
});

it('reads that name although the driver prefers TLS, and sees a driver that insists on it', async () => {
  const heard: string[] = [];
  const database = createServer((socket) => socket.on('data', (bytes) => heard.push(String(bytes))));
  await once(database.listen(0, '127.0.0.1'), 'listening');
  const { port } = database.address() as AddressInfo;
  const back = await startDatabaseProxy(
    'DB',
    () => connectLocal(port),
    () => true,
  );
  const askForTls = async () => {
    const driver = connect(back.port, '127.0.0.1');
    driver.write(Buffer.from([0, 0, 0, 8, 4, 210, 22, 47]));
    expect(String(await once(driver, 'data'))).toBe('N');
    return driver;
  };
  (await askForTls()).end();
  await until('the end of the first connection', () => back.insistedAt !== undefined);
  const driver = await askForTls();
  driver.write('the name');
  await until('the name', () => heard.length > 0);
  expect(heard).toEqual(['the name']);
  expect(back.insistedAt).toBeUndefined();
  driver.destroy();
  back.close();
  database.close();

  const hello = Buffer.from([22, 3, 1, 0, 4, 1, 0, 0, 0]);
  expect(() => requireTestIn(hello, 'postgres://localhost/shop_test')).toThrow('insists on TLS');
  expect(() => requireTestIn(hello, 'https://localhost:8443')).not.toThrow();
});

it('refuses a tunnel, because its server is elsewhere', () => {
  const at = (program: string) => () => [{ pid: 1, group: 1, program, port: 5432, far: undefined }];
  expect(() => portOfTest('DB', 'postgres://localhost:5432/test', at('ssh'))).toThrow('DB is a tunnel: ssh');
  expect(() => portOfTest('DB', 'postgres://localhost:5432/test', at('kubectl'))).toThrow('is a tunnel');
  expect(portOfTest('DB', 'postgres://localhost:5432/test', at('postgres'))).toBe(5432);
});

it.runIf(process.platform === 'linux')('sees a tunnel that really listens', async () => {
  const program = `process.title = 'ssh'; require('net').createServer().listen(0, '127.0.0.1', function () { console.log(this.address().port); });`;
  const tunnel = spawn(process.execPath, ['--eval', program], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [port] = await once(tunnel.stdout, 'data');
  expect(() => portOfTest('DB', `postgres://localhost:${String(port).trim()}/test`)).toThrow('is a tunnel');
  tunnel.kill();
});

// 127.0.0.2 stands for another machine. Only Linux has it.
const phone = (port: number) => `globalThis.line ??= connect(${port}, '127.0.0.2')`;

it.runIf(process.platform === 'linux').each([
  ['before the first payment', ''],
  ['during payments', 'pay:'],
])('stops a service that connects to another machine %s', async (_, when) => {
  const far = createServer().listen(0, '127.0.0.2');
  await once(far, 'listening');
  const { port } = far.address() as { port: number };
  await expect(test(describeWallet(naughty(when + phone(port))))).rejects.toThrow('not on this machine');
  far.close();
});

it('allows connections only to the lab and to the service itself', () => {
  const far = (port: number) => ({ address: '127.0.0.1', port });
  const one = { pid: 1, group: 1, program: 'node' };
  const listening = { ...one, port: 3000, far: undefined };
  expect(strayIn([listening, { ...one, port: 3000, far: far(50_000) }], [])).toBeUndefined();
  expect(strayIn([{ ...one, port: 50_000, far: far(9000) }], [9000])).toBeUndefined();
  expect(strayIn([{ ...one, port: 50_000, far: far(5432) }], [9000])).toContain('not in “behind”');
});

onlyHere('says that a server has not been started', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  const refused = test(describeWallet(`behind: { BANK_URL: 'http://127.0.0.1:${port}' },`));
  await expect(refused).rejects.toThrow(`BANK_URL leads to port ${port}, where nothing listens.`);
});

onlyHere('stops if a new account has money', async () => {
  await expect(test(describeWallet(`env: { GIFT: '500' },`))).rejects.toThrow('has 500 cents instead of 0');
});

it('refuses to run where it cannot see connections, and says what to do', () => {
  expect(() => connectionsOf([], 'win32')).toThrow('Run it in a Linux container, or in WSL.');
});

it('reads the connections of macOS', () => {
  expect(
    readLsof('p7\ng7\ncnode\nf20\nn127.0.0.1:3000\nf21\nn[::1]:50000->[::1]:5432\nf22\nn*:80\n'),
  ).toEqual([
    { pid: 7, group: 7, program: 'node', port: 3000, far: undefined },
    { pid: 7, group: 7, program: 'node', port: 50000, far: { address: '::1', port: 5432 } },
    { pid: 7, group: 7, program: 'node', port: 80, far: undefined },
  ]);
});

onlyHere.each(['SIGKILL', 'SIGTERM', 'SIGINT'] as const)(
  'ends the service when the lab ends by %s',
  async (signal) => {
    const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/pids`;
    // The command starts others, as `npm start` does.
    const start = `sleep 1000 & echo $$ $! > ${file}; node wallet.mjs`;
    const folder = describeWallet(`start: ${JSON.stringify(start)},`);
    const lab = startLab(folder, '--unguarded');
    const text = await until('the service', () => existsSync(file) && readFileSync(file, 'utf8'));
    const pids = text.trim().split(' ').map(Number);
    expect(pids.map(isRunning)).toEqual([true, true]);
    lab.kill(signal);
    await until('the end of the service', () => !pids.some(isRunning));
  },
);

const startLab = (folder: string, ...options: string[]) =>
  spawn(process.execPath, ['--import', 'tsx', 'scripts/lab.ts', 'mine', `${folder}/mine.mjs`, ...options], {
    cwd: root,
    stdio: 'ignore',
  });

onlyHere('says before it starts anything that it cannot build the wall, and asks for a flag', async () => {
  const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/started`;
  // Other systems lack more than a program.
  if (process.platform === 'linux') vi.stubEnv('PATH', '');
  await expect(test(describeWallet(`start: 'touch ${file}',`), false)).rejects.toThrow(
    'go on with --unguarded',
  );
  vi.unstubAllEnvs();
  expect(existsSync(file)).toBe(false);
});

/** What follows needs a wall. Some systems forbid it: then the report says so. */
const behindWall = (name: string, body: () => Promise<void>) =>
  it(name, async ({ skip }) => {
    skip(obstacle !== undefined, obstacle);
    await body();
  });

/** Programs that Lockstep has not started, and what they have heard. */
async function openElsewhere() {
  const heard: string[] = [];
  const server = () => createServer((socket) => socket.on('data', (bytes) => heard.push(String(bytes))));
  const path = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/socket`;
  const [tcp, file] = [server().listen(0, '127.0.0.1'), server().listen(path)];
  const udp = createSocket('udp4', (bytes) => heard.push(String(bytes))).bind(0, '127.0.0.1');
  await Promise.all([tcp, file, udp].map((each) => once(each, 'listening')));
  return {
    ...{ heard, path, port: (tcp.address() as AddressInfo).port, datagrams: udp.address().port },
    close: () => [tcp, file, udp].forEach((each) => each.close()),
  };
}
type Elsewhere = Awaited<ReturnType<typeof openElsewhere>>;

/** Ways to pay there, as code that hides every error. Lockstep can answer the second one only when it has ended. */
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
} satisfies Readonly<Record<string, (to: Elsewhere) => string>>;

const called = /^Your service or your file has called |^The service is connected to /;

for (const [name, way] of Object.entries(ways))
  behindWall(`lets a description pay nobody else by ${name}`, async () => {
    const elsewhere = await openElsewhere();
    const pay = `pay: async () => { await ${way(elsewhere)}; return 'done'; },`;
    const refused = name.includes('UDP') ? '“pay” in your file sent no request to the address' : called;
    await expect(test(describeWallet(pay), false)).rejects.toThrow(refused);
    elsewhere.close();
    expect(elsewhere.heard).toEqual([]);
  });

behindWall('lets a service reach nobody else, also for a moment', async () => {
  const elsewhere = await openElsewhere();
  const moment = ways['a connection that lives for a moment'](elsewhere);
  await expect(test(describeWallet(naughty(`pay:${moment}`)), false)).rejects.toThrow(called);
  // Nobody can name these calls, but they lead nowhere.
  const quiet = ways['a file on which a server listens, and UDP'](elsewhere);
  expect(await test(describeWallet(naughty(`pay:${quiet}`)), false)).toBe('right');
  elsewhere.close();
  expect(elsewhere.heard).toEqual([]);
});

behindWall('lets a service reach a server that the description has opened', async () => {
  // Without an answer, the wallet ends, and forgets all payments.
  const folder = describeWallet(`
    behind: { BANK_URL: 'http://127.0.0.1:' + bank.address().port },
    env: { NAUGHTY: 'pay:fetch(process.env.BANK_URL)' },`);
  const bank = `import { createServer } from 'node:http';
    const bank = createServer((_, response) => response.end());
    await new Promise((resolve) => bank.listen(0, '127.0.0.1', resolve));`;
  writeFileSync(`${folder}/mine.mjs`, `${bank}\n${readFileSync(`${folder}/mine.mjs`, 'utf8')}`);
  expect(await test(folder, false)).toBe('right');
});

onlyHere('gives a description only those variables of the shell that it names', async () => {
  vi.stubEnv('CLOUD_KEY', 'secret');
  vi.stubEnv('TEST_DATABASE', 'shop_test');
  const file = `${mkdtempSync(`${tmpdir()}/lockstep-safety-`)}/names`;
  const client = `(await import('node:fs')).writeFileSync('${file}', Object.keys(process.env).join(' '))`;
  await test(describeWallet(`env: { DATABASE: process.env.TEST_DATABASE, NONE: String(${client}) },`));
  vi.unstubAllEnvs();
  const names = readFileSync(file, 'utf8').split(' ');
  expect(names).toContain('TEST_DATABASE');
  expect(names).not.toContain('CLOUD_KEY');
});

/** Whether a program with this word in its command line runs. Behind the wall, processes have other ids. */
const runs = (word: string) =>
  readdirSync('/proc').some((pid) => {
    try {
      return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').includes(word);
    } catch {
      return false;
    }
  });

/** A service that leaves something behind, and the command line of that. */
function describeForking(how: string) {
  const word = `1000.${process.hrtime.bigint()}`;
  const start = `${how} sleep ${word} & exec node wallet.mjs`;
  return { word, folder: describeWallet(`start: ${JSON.stringify(start)},`) };
}

it.runIf(process.platform === 'linux')('leaves nothing behind that has left its session', async () => {
  const { word, folder } = describeForking('setsid nohup');
  expect(await test(folder)).toBe('right');
  expect(runs(word)).toBe(false);
});

behindWall('leaves nothing behind, whatever the service does to hide it', async () => {
  const { word, folder } = describeForking('env --ignore-environment setsid setsid');
  expect(await test(folder, false)).toBe('right');
  expect(runs(word)).toBe(false);
});

behindWall('leaves nothing behind when the lab is killed', async () => {
  for (const [how, ...options] of [['env --ignore-environment setsid'], ['setsid', '--unguarded']]) {
    const { word, folder } = describeForking(how!);
    const lab = startLab(folder, ...options);
    await until('the service', () => runs(word));
    lab.kill('SIGKILL');
    await until('the end of the service', () => !runs(word));
  }
});

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
