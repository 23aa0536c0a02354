/** The faults between two statements, with a database of a few lines in this process. */
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { mine } from './cli.ts';
import { obstacle, testFolder as test } from './testing.ts';

/** It answers each line. `insert` adds an id with its cents, unless it is there, and `select` adds up an account. */
const rows = new Map<string, readonly [account: string, cents: number]>();
const database = createServer((socket) => {
  socket.on('error', () => {});
  socket.on('data', (bytes) => {
    const [verb, id = '', account = '', cents] = String(bytes).trim().split(' ');
    if (verb === 'insert' && !rows.has(id)) rows.set(id, [account, Number(cents)]);
    const sum = [...rows.values()].reduce((sum, [of, cents]) => (of === id ? sum + cents : sum), 0);
    socket.write(verb === 'find' ? String(rows.has(id)) : String(sum));
  });
});
beforeAll(() => once(database.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void database.close());

/** @param pay the body of a function that pays, with `ask` for a statement */
function writeWallet(pay: string): string {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-hunt-`);
  const { port } = database.address() as AddressInfo;
  writeFileSync(
    `${folder}/wallet.mjs`,
    `import { once } from 'node:events';
    import { createServer } from 'node:http';
    import { connect } from 'node:net';
    async function ask(text) {
      const socket = connect(process.env.DB_PORT, '127.0.0.1');
      socket.write(text);
      const answer = await Promise.race([once(socket, 'data'), once(socket, 'close').then(() => { throw new Error('cut'); })]);
      socket.destroy();
      return String(answer);
    }
    const locks = new Map();
    const refuse = (status, text, headers) => { throw Object.assign(new Error(text), { status, headers }); };
    async function pay(id, account, cents) { ${pay} }
    createServer(async (request, response) => {
      const [, account, id, cents] = request.url.split('/');
      try {
        if (request.method === 'POST') await pay(id, account, cents);
        response.end(await ask('select ' + account));
      } catch (error) {
        response.writeHead(error.status ?? 500, error.headers).end(error.message);
      }
    }).listen(process.env.PORT, '127.0.0.1');`,
  );
  writeFileSync(
    `${folder}/mine.mjs`,
    `export default {
      start: 'node wallet.mjs',
      behind: { DB_PORT: 'lines://127.0.0.1:${port}/test' },
      pay: (url, { id, account, cents }) => fetch(url + '/' + account + '/' + id + '/' + cents, { method: 'POST' }),
      balance: async (url, account) => Number(await (await fetch(url + '/' + account)).text()),
    };`,
  );
  return folder;
}

const inTwoSteps = `
  if ((await ask('find ' + id)) === 'true') return;
  await ask('insert ' + id + '-money-' + Math.random() + ' ' + account + ' ' + cents);
  await ask('insert ' + id + ' noted 0');`;
const inOne = `await ask('insert ' + id + ' ' + account + ' ' + cents);`;

it.skipIf(process.platform === 'win32').each([
  ['cut', '✂ the connection to DB_PORT breaks after “insert'],
  ['kill', '☠ kill -9, after “insert'],
])('finds money and id in two steps by “%s”, and says between which statements', async (only, where) => {
  const folder = writeWallet(inTwoSteps);
  const { ending, text } = await test(folder, only);
  expect(ending).toBe('faulty');
  expect(text).toMatch(/^Payment \S+ was charged twice\.$/m);
  expect(text).toContain(where);
  expect(text).toContain('It happened again in 3 of 3 tries.');
  expect(text).toContain(`--only ${only}`);
  expect(text).toMatch(
    /^ {2}curl -X POST .*\/1"\n {2}# [☠✂] .*\n( {2}# up again\n)? {2}curl -X POST .*\/1"$/mu,
  );
  expect(readFileSync(`${folder}/mine.html`, 'utf8')).toContain('<svg');
});

it.skipIf(process.platform === 'win32')(
  'deletes the picture of an earlier fault, but no other page',
  async () => {
    const folder = writeWallet(`await ask('insert ' + id + Math.random() + ' ' + account + ' ' + cents);`);
    await test(folder, 'again');
    expect(existsSync(`${folder}/mine.html`)).toBe(true);
    copyFileSync(`${writeWallet(inOne)}/wallet.mjs`, `${folder}/wallet.mjs`);
    await test(folder, 'again');
    expect(existsSync(`${folder}/mine.html`)).toBe(false);
    writeFileSync(`${folder}/mine.html`, '<h1>My shop</h1>');
    await test(folder, 'again');
    expect(existsSync(`${folder}/mine.html`)).toBe(true);
  },
);

it.skipIf(process.platform === 'win32')('finds nothing if one statement does both', async () => {
  const folder = writeWallet(inOne);
  expect((await test(folder, 'cut')).text).toContain('Nothing found');
  expect((await test(folder, 'kill')).ending).toBe('right');
  expect(existsSync(`${folder}/mine.html`)).toBe(false);
});

/** What the IETF's draft about idempotency keys asks for. A lock that a request has left behind ends by itself. */
const locking = (answer: string, milliseconds: number) => `
  if ((await ask('find ' + id)) === 'true') return;
  if (locks.get(id) > Date.now()) refuse(${answer});
  locks.set(id, Date.now() + ${milliseconds});
  await ask('find 0');
  ${inOne}`;

it
  .skipIf(process.platform === 'win32')
  .each([`409, 'in progress', { 'retry-after': '1' }`, `409, 'conflict'`, `503, 'try again'`])(
  'sends a payment again until a lock ends: %s',
  async (answer) => {
    expect((await test(writeWallet(locking(answer, 3_000)), 'cut')).text).toContain('Nothing found');
  },
);

it.skipIf(process.platform === 'win32')('says how long it has waited for the end of a lock', async () => {
  const folder = writeWallet(locking(`409, 'in progress'`, 1e9));
  const described = readFileSync(`${folder}/mine.mjs`, 'utf8');
  writeFileSync(`${folder}/mine.mjs`, described.replace('behind:', 'locks: 2_000, behind:'));
  const { text } = await test(folder, 'cut');
  expect(text).toMatch(/^Payment \S+ was never acknowledged, though it was sent again and again\.$/m);
  expect(text).toMatch(/Nothing has ended this state in \d+ seconds\./);
});

it.skipIf(process.platform === 'win32')(
  'lets a service refuse only what the client knows to be paid',
  async () => {
    const folder = writeWallet(`
    if ((await ask('find ' + id)) === 'true') refuse(422, 'the reference must be unique');
    ${inOne}`);
    expect((await test(folder, 'again')).ending).toBe('right');
    const { text } = await test(folder, 'lost-answer');
    expect(text).toMatch(/^Payment \S+ was refused, but charged\.$/m);
    expect(text).toContain('The service refuses a payment that it already has.');
  },
);

it.skipIf(process.platform === 'win32')('reads the balance after a refusal', async () => {
  const declining = `await (async () => { ${inOne} })().catch(() => refuse(402, 'declined'));`;
  const { text } = await test(writeWallet(declining), 'cut');
  expect(text).toMatch(/^Payment \S+ was refused, but charged\.$/m);
  expect(text).toContain('The balance is 1 cent. It should be 0.');
  const careful = `if ((await ask('find 0').catch(() => 'cut')) === 'cut') refuse(402, 'declined'); ${inOne}`;
  expect((await test(writeWallet(careful), 'cut')).text).toContain('Nothing found');
});

it.skipIf(process.platform === 'win32').each([
  [0, 'everything was tried', '--only again'],
  [2, 'the service could not be tested', '--only nothing'],
  [3, 'something was not tried', '--minutes 0.000001'],
])('ends with code %d if %s', async (code, _, options) => {
  for (const name of ['log', 'error'] as const) vi.spyOn(console, name).mockImplementation(() => {});
  const words = [...options.split(' '), ...(obstacle ? ['--unguarded'] : [])];
  const call = { command: 'mine', extension: 'mjs' } as const;
  expect(await mine([`${writeWallet(inOne)}/mine.mjs`, ...words], call)).toBe(code);
  vi.restoreAllMocks();
});

it.skipIf(process.platform === 'win32').each([
  ["'/' + cents", "'/' + cents * 100", 'A payment of 1 cent changed the balance by 100.'],
  ["method: 'POST'", "method: 'PUT'", 'A payment of 1 cent did not change the balance.'],
  ['+ id +', '+ id + Math.random() +', 'repeated a payment with a different request'],
])('doubts the description before the service: %s', async (right, wrong, sentence) => {
  const folder = writeWallet(inOne);
  const described = readFileSync(`${folder}/mine.mjs`, 'utf8');
  writeFileSync(`${folder}/mine.mjs`, described.replace(right, wrong));
  const told = await test(folder, 'again').then(
    ({ text }) => text,
    (error: Error) => error.message,
  );
  expect(told).toContain(sentence);
});
