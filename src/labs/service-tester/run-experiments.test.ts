/** Fault injection between statements, against a minimal in-process database. */
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { likelyCauses } from './diagnose.ts';
import { runServiceTesterCli } from './cli.ts';
import { isolationUnavailableReason, testServiceInFolder as test } from './test-helpers.ts';

/** `insert` adds a row unless its ID exists, `find` checks for an ID, and `select` sums an account. */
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

/**
 * @param pay the body of the payment handler. It can call `query`, and `respond` to send the response early.
 * @param options extra config options, as code
 * @param startup code that the service runs when it starts
 */
function writeWallet(pay: string, { options = '', startup = '' } = {}): string {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-experiments-`);
  const { port } = database.address() as AddressInfo;
  writeFileSync(
    `${folder}/wallet.mjs`,
    `import { once } from 'node:events';
    import { createServer } from 'node:http';
    import { connect } from 'node:net';
    async function query(text) {
      const socket = connect(process.env.DB_PORT, '127.0.0.1');
      socket.write(text);
      const answer = await Promise.race([once(socket, 'data'), once(socket, 'close').then(() => { throw new Error('cut'); })]);
      socket.destroy();
      return String(answer);
    }
    const locks = new Map();
    const reject = (status, text, headers) => { throw Object.assign(new Error(text), { status, headers }); };
    async function pay(id, account, cents, respond) { ${pay} }
    ${startup}
    createServer(async (request, response) => {
      const [, account, id, cents] = request.url.split('/');
      try {
        if (request.method === 'POST') await pay(id, account, cents, (status) => response.writeHead(status).end());
        if (!response.writableEnded) response.end(await query('select ' + account));
      } catch (error) {
        if (!response.writableEnded) response.writeHead(error.status ?? 500, error.headers).end(error.message);
      }
    }).listen(process.env.PORT, '127.0.0.1');`,
  );
  writeFileSync(
    `${folder}/mine.mjs`,
    `export default {
      start: 'node wallet.mjs',
      dependencies: { DB_PORT: 'lines://127.0.0.1:${port}/test' },
      pay: (url, { id, account, cents }) => fetch(url + '/' + account + '/' + id + '/' + cents, { method: 'POST' }),
      balance: async (url, account) => Number(await (await fetch(url + '/' + account)).text()),
      ${options}
    };`,
  );
  return folder;
}

// These tests spend most of their time waiting, so they run concurrently.
const itOnUnix = it.skipIf(process.platform === 'win32').concurrent;

const inTwoSteps = `
  if ((await query('find ' + id)) === 'true') return;
  await query('insert ' + id + '-money-' + Math.random() + ' ' + account + ' ' + cents);
  await query('insert ' + id + ' noted 0');`;
const inOne = `await query('insert ' + id + ' ' + account + ' ' + cents);`;

itOnUnix.each([
  ['cut', '✂ the connection to DB_PORT drops, after “insert'],
  ['kill', '☠ kill -9, after “insert'],
])('finds a non-atomic write with “%s”, and names the statement', async (only, where) => {
  const folder = writeWallet(inTwoSteps);
  const { status, text } = await test(folder, only);
  expect(status).toBe('failed');
  expect(text).toMatch(/^Payment \S+ was charged twice\.$/m);
  expect(text).toContain(where);
  expect(text).toContain('Reproduced in 3 of 3 reruns.');
  expect(text).toContain(`--only ${only}`);
  // curl can't inject the fault, so a script would be misleading.
  expect(text).not.toContain('curl');
  expect(readFileSync(`${folder}/mine.html`, 'utf8')).toContain('<svg');
});

itOnUnix('deletes the HTML report of an earlier run, but no other file', async () => {
  const folder = writeWallet(`await query('insert ' + id + Math.random() + ' ' + account + ' ' + cents);`);
  await test(folder, 'retry');
  expect(existsSync(`${folder}/mine.html`)).toBe(true);
  copyFileSync(`${writeWallet(inOne)}/wallet.mjs`, `${folder}/wallet.mjs`);
  await test(folder, 'retry');
  expect(existsSync(`${folder}/mine.html`)).toBe(false);
  writeFileSync(`${folder}/mine.html`, '<h1>My shop</h1>');
  await test(folder, 'retry');
  expect(existsSync(`${folder}/mine.html`)).toBe(true);
});

itOnUnix('finds nothing if one statement does both', async () => {
  const folder = writeWallet(inOne);
  expect((await test(folder, 'cut')).text).toContain('Passed: no bugs found');
  expect((await test(folder, 'kill')).status).toBe('passed');
  expect(existsSync(`${folder}/mine.html`)).toBe(false);
});

/** Locks the key during a request, as the IETF's Idempotency-Key draft describes. An abandoned lock expires. */
const locking = (answer: string, milliseconds: number) => `
  if ((await query('find ' + id)) === 'true') return;
  if (locks.get(id) > Date.now()) reject(${answer});
  locks.set(id, Date.now() + ${milliseconds});
  await query('find 0');
  ${inOne}`;

itOnUnix.each([`409, 'in progress', { 'retry-after': '1' }`, `409, 'conflict'`, `503, 'try again'`])(
  'retries until a lock expires: %s',
  async (answer) => {
    expect((await test(writeWallet(locking(answer, 3_000)), 'cut')).text).toContain('Passed: no bugs found');
  },
);

itOnUnix('reports how long it waited for a lock to expire', async () => {
  const folder = writeWallet(locking(`409, 'in progress'`, 1e9));
  const config = readFileSync(`${folder}/mine.mjs`, 'utf8');
  writeFileSync(`${folder}/mine.mjs`, config.replace('dependencies:', 'lockTimeoutMs: 2_000, dependencies:'));
  const { text } = await test(folder, 'cut');
  expect(text).toMatch(/^Payment \S+ was never acknowledged, despite retries\.$/m);
  expect(text).toMatch(/still stuck after \d+ seconds\./);
});

itOnUnix('allows a service to reject a retry only after it has acknowledged the payment', async () => {
  const folder = writeWallet(`
    if ((await query('find ' + id)) === 'true') reject(422, 'the reference must be unique');
    ${inOne}`);
  expect((await test(folder, 'retry')).status).toBe('passed');
  const { text } = await test(folder, 'lost-response');
  expect(text).toMatch(/^Payment \S+ was rejected, but charged\.$/m);
  expect(text).toContain('The service rejects the retry of a payment that it has applied.');
});

itOnUnix('reads the balance after a rejection', async () => {
  const declining = `await (async () => { ${inOne} })().catch(() => reject(402, 'declined'));`;
  const { text } = await test(writeWallet(declining), 'cut');
  expect(text).toMatch(/^Payment \S+ was rejected, but charged\.$/m);
  expect(text).toContain('The balance changed by 1 cent instead of 0.');
  expect(text).toContain('An unknown commit outcome');
  const careful = `if ((await query('find 0').catch(() => 'cut')) === 'cut') reject(402, 'declined'); ${inOne}`;
  expect((await test(writeWallet(careful), 'cut')).text).toContain('Passed: no bugs found');
});

// Not concurrent, because it mocks the console.
it.skipIf(process.platform === 'win32').each([
  [0, 'everything passed', '--only retry'],
  [2, 'the service could not be tested', '--only nothing'],
  [3, 'something wasn’t tested', '--minutes 0.000001'],
])('exits with code %d if %s', async (code, _, options) => {
  for (const name of ['log', 'error'] as const) vi.spyOn(console, name).mockImplementation(() => {});
  const words = [...options.split(' '), ...(isolationUnavailableReason ? ['--unguarded'] : [])];
  const call = { command: 'mine', extension: 'mjs' } as const;
  expect(await runServiceTesterCli([`${writeWallet(inOne)}/mine.mjs`, ...words], call)).toBe(code);
  vi.restoreAllMocks();
});

itOnUnix.each([
  ["'/' + cents", "'/' + cents * 100", 'A payment of 1 cent changed the balance by 100.'],
  ["method: 'POST'", "method: 'PUT'", 'A payment of 1 cent didn’t change the balance.'],
  ['+ id +', '+ id + Math.random() +', 'retried a payment with a different request'],
])('blames the config before the service: %s', async (right, wrong, sentence) => {
  const folder = writeWallet(inOne);
  const config = readFileSync(`${folder}/mine.mjs`, 'utf8');
  writeFileSync(`${folder}/mine.mjs`, config.replace(right, wrong));
  const output = await test(folder, 'retry').then(
    ({ text }) => text,
    (error: Error) => error.message,
  );
  expect(output).toContain(sentence);
});

itOnUnix.each(['cut', 'kill'])('finds a response that is sent before the commit with “%s”', async (only) => {
  // Reads wait for the write, so that only an injected fault can reveal the bug.
  const startup = `let write; const send = query; query = async (text) => (await write?.catch(() => {}), send(text));`;
  const pay = `respond(200); await (write = send('insert ' + id + ' ' + account + ' ' + cents));`;
  const { faults } = await test(writeWallet(pay, { startup }), only);
  expect(faults).toMatchObject([{ kind: 'lost', reproduced: 3, cause: likelyCauses.earlyResponse.cause }]);
});

itOnUnix('finds the same fault point despite a background poller', async () => {
  const startup = `(function poll() { query('select jobs').catch(() => {}).then(() => setTimeout(poll, 10)); })();`;
  const { faults, text } = await test(writeWallet(inTwoSteps, { startup }), 'cut');
  // The fourth point loses the reply to the second statement.
  expect(faults).toMatchObject([{ kind: 'twice', scenario: 4, reproduced: 3 }]);
  expect(text).not.toContain('jobs');
});

itOnUnix('reports a fault point that no payment reaches as not tested', async () => {
  // Calibration sends three payments and profiling four. After those, the first statement disappears.
  const pay = `if (++count <= 7) await query('find ' + id); ${inOne}`;
  const { status, text } = await test(writeWallet(pay, { startup: 'let count = 0;' }), 'cut');
  expect(status).toBe('incomplete');
  expect(text).toMatch(/^\? .* no payment reached them: cut:1 \(before “find/m);
});

itOnUnix('diagnoses an unknown commit outcome that is recorded as a failure', async () => {
  const pay = `if (failed.has(id)) reject(400, 'failed earlier');
    try { ${inOne} } catch (error) { failed.add(id); throw error; }`;
  const { faults } = await test(writeWallet(pay, { startup: 'const failed = new Set();' }), 'cut:2');
  expect(faults).toMatchObject([{ kind: 'refused', cause: likelyCauses.unknownOutcome.cause }]);
});

itOnUnix('suggests consistencyDelayMs for an asynchronous service, which then passes', async () => {
  // A payment appears in the second read after it, so the result doesn't depend on timing.
  const startup = `const pending = new Set(); const send = query;
    query = (text) => pending.delete(text) ? send(text).then((cents) => cents.replace(/^1$/, '0')) : send(text);`;
  const pay = `${inOne} pending.add('select ' + account); respond(202);`;
  const { faults } = await test(writeWallet(pay, { startup }), 'read');
  expect(faults).toMatchObject([{ kind: 'late' }]);
  expect(faults[0]!.cause).toMatch(/^The service is asynchronous\..* became correct \d+ ms later\.$/);
  expect(faults[0]!.fix).toMatch(/set “consistencyDelayMs: \d+”/);

  // This one applies a payment after a delay that starts before the response, and reads wait for the write.
  const delayed = `const send = query; let write; query = async (text) => (await write, send(text));`;
  const later = `setTimeout(() => (write = send('insert ' + id + ' ' + account + ' ' + cents)), 50); respond(202);`;
  const folder = writeWallet(later, { startup: delayed, options: 'consistencyDelayMs: 300,' });
  expect((await test(folder, 'read')).status).toBe('passed');
});

itOnUnix('lets “setup” and “open” seed the database, even from a blocking script', async () => {
  const { port } = database.address() as AddressInfo;
  const script = `require('net').connect(${port}, '127.0.0.1').on('data', () => process.exit()).write('insert from-setup seeded 7')`;
  const options = `
    setup: async () => (await import('node:child_process')).execFileSync(process.execPath, ['-e', "${script}"]),
    async open(url, name) {
      const socket = (await import('node:net')).connect(${port}, '127.0.0.1');
      await new Promise((resolve) => socket.on('data', resolve).write('insert opened-' + name + ' ' + name + ' 1000000'));
      socket.destroy();
      return name;
    },`;
  const pay = `if ((await query('find from-setup')) !== 'true' || (await query('find opened-' + account)) !== 'true') reject(404, 'not seeded'); ${inOne}`;
  expect((await test(writeWallet(pay, { options }), 'retry')).status).toBe('passed');
});

itOnUnix.each([
  ['shared', undefined, 'passed', true],
  ['shared', 'global', 'passed', false],
  ['shared', 'customer', 'failed', false],
  ['separate', 'customer', 'passed', false],
])('judges %s keys with keyScope %s as %s', async (keys, keyScope, status, isWarning) => {
  const pay = keys === 'shared' ? `${inOne} respond(200);` : `id += account; ${inOne} respond(200);`;
  const report = await test(writeWallet(pay, { options: `keyScope: ${JSON.stringify(keyScope)},` }), 'reuse');
  expect(report.status).toBe(status);
  expect(report.faults.map(({ kind }) => kind)).toEqual(status === 'failed' ? ['shared-key'] : []);
  expect(report.warnings.some(({ kind }) => kind === 'key-shared-across-customers')).toBe(isWarning);
});
