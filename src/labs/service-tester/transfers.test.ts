/** Transfers, refunds and reused idempotency keys, against an in-memory bank. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { testServiceInFolder } from './test-helpers.ts';

const bank = `
  import { createServer } from 'node:http';
  import { setTimeout as pause } from 'node:timers/promises';
  const fault = process.env.FAULT;
  const accounts = new Map();
  const payments = new Map();
  const done = new Map();
  const add = (account, cents) => accounts.set(account, accounts.get(account) + cents);
  const once = async (key, answer, work) => {
    if (done.has(key)) return fault === 'echo' ? answer : done.get(key);
    done.set(key, answer);
    await work();
    return answer;
  };
  createServer(async (request, response) => {
    let text = '';
    for await (const part of request) text += part;
    const [, path, account] = request.url.split('/');
    const { id, from, to, cents } = text ? JSON.parse(text) : {};
    const answer = { status: 'ok', cents };
    if (path === 'accounts' && request.method === 'POST') accounts.set(account, 500_000);
    if (fault === 'strict' && payments.has(id) && payments.get(id).cents !== cents) return response.writeHead(422).end();
    if (path === 'transfers')
      return response.end(JSON.stringify(await once(id, answer, async () => {
        payments.set(id, { from, to, cents });
        add(from, -cents);
        if (fault === 'gap' && cents === 10) return;
        add(to, cents);
      })));
    if (path === 'refunds') {
      const refund = () => {
        const paid = payments.get(id);
        add(paid.from, paid.cents);
        add(paid.to, -paid.cents);
      };
      return response.end(JSON.stringify(fault === 'refund' ? (refund(), answer) : await once('r' + id, answer, refund)));
    }
    response.end(JSON.stringify({ cents: accounts.get(account) }));
  }).listen(process.env.PORT, '127.0.0.1');`;

function test(fault: string, only: string) {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-transfers-`);
  writeFileSync(`${folder}/bank.mjs`, bank);
  writeFileSync(
    `${folder}/mine.mjs`,
    `// Like many clients, this one throws on an error response.
    const post = async (url, body) => {
      const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
      if (!response.ok) throw new Error(response.statusText);
    };
    export default {
      start: 'node bank.mjs',
      env: { FAULT: '${fault}' },
      open: async (url, name) => { await post(url + '/accounts/' + name); return name; },
      pay: (url, { id, account, to, cents }) => post(url + '/transfers', { id, from: account, to, cents }),
      refund: (url, { id, cents }) => post(url + '/refunds', { id, cents }),
      balance: async (url, account) => (await (await fetch(url + '/accounts/' + account)).json()).cents,
    };`,
  );
  return testServiceInFolder(folder, only);
}

// These tests spend most of their time waiting, so they run concurrently.
const itOnUnix = it.skipIf(process.platform === 'win32').concurrent;

itOnUnix.each(['concurrent-payments', 'reuse', 'refund-retry'])(
  'finds nothing in a correct bank: %s',
  async (only) => {
    const { status, text } = await test('none', only);
    expect(status).toBe('passed');
    // Replaying the first response doesn't confirm the new amount, so it's only a warning.
    expect(text.includes('Respond with an error such as 422')).toBe(only === 'reuse');
  },
);

itOnUnix('allows a bank to reject a reused key', async () => {
  expect((await test('strict', 'reuse')).status).toBe('passed');
});

itOnUnix('finds a transfer that debits one account without crediting the other', async () => {
  const { text } = await test('gap', 'concurrent-payments');
  expect(text).toMatch(/^Payment \S+-p2 changed the total of the two accounts\.$/m);
  expect(text).toContain('11 cents left one account, and 1 reached the other.');
});

itOnUnix('finds a refund that is paid out twice', async () => {
  const { text } = await test('refund', 'refund-retry');
  expect(text).toMatch(/^The refund of \S+-p1 was paid out twice\.$/m);
});

itOnUnix('finds a reused key whose response confirms the new amount', async () => {
  const { text } = await test('echo', 'reuse');
  expect(text).toMatch(/^Payment \S+-p1 was acknowledged, but never applied\.$/m);
  expect(text).toContain('respond with 422');
});
