/** A service that generates its own account IDs, and reads its file only when it starts. */
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { testServiceInFolder } from './test-helpers.ts';

const points = `
  import { appendFileSync, readFileSync } from 'node:fs';
  import { createServer } from 'node:http';
  const members = new Map();
  const done = new Set();
  const apply = ({ member, reference, points }) => {
    if (done.has(reference)) return;
    if (process.env.FORGETS !== 'immediately') done.add(reference);
    members.set(member, (members.get(member) ?? 0) + points);
  };
  const store = (event) => {
    const write = () => appendFileSync(process.env.FILE, JSON.stringify(event) + '\\n');
    if (process.env.FORGETS === 'latest' && event.points > 0) setTimeout(write, 60_000);
    else write();
    apply(event);
  };
  for (const line of readFileSync(process.env.FILE, { encoding: 'utf8', flag: 'a+' }).split('\\n')) if (line) apply(JSON.parse(line));
  if (process.env.FORGETS === 'references') done.clear();
  createServer(async (request, response) => {
    let body = '';
    for await (const part of request) body += part;
    const member = request.url.slice(1);
    if (member === '') {
      const id = 'm' + process.pid + '-' + members.size;
      store({ member: id, reference: id, points: 0 });
      return response.end(id);
    }
    if (!members.has(member)) return response.writeHead(404).end('no such member');
    if (request.method === 'POST') store({ member, ...JSON.parse(body) });
    response.end(String(members.get(member)));
  }).listen(process.env.PORT, '127.0.0.1');`;

/** @param more extra config options, as code */
async function test(more = '', only?: string) {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-members-`);
  writeFileSync(`${folder}/points.mjs`, points);
  writeFileSync(
    `${folder}/mine.mjs`,
    `export default {
      start: 'node points.mjs',
      env: { FILE: '{folder}/points' },
      open: async (url) => (await fetch(url, { method: 'POST' })).text(),
      pay: (url, { id, account, cents }) =>
        fetch(url + '/' + account, { method: 'POST', body: JSON.stringify({ reference: id, points: cents }) }),
      balance: async (url, account) => Number(await (await fetch(url + '/' + account)).text()),
      ${more}
    };`,
  );
  return { ...(await testServiceInFolder(folder, only)), files: readdirSync(folder) };
}

// These tests spend most of their time waiting, so they run concurrently.
const itOnUnix = it.skipIf(process.platform === 'win32').concurrent;

itOnUnix('continues if a second instance doesn’t see the first one’s accounts', async () => {
  const { status, text } = await test();
  expect(text).toContain('? read the balance right after a payment, with two instances (incomplete)');
  expect(text).toContain('the second instance doesn’t seem to see the first one’s data');
  expect(text).toContain('set “instances: 1” in your config');
  expect(text).toContain('✓ kill the service during a payment');
  expect(status).toBe('incomplete');
});

itOnUnix('starts no second instance of a service that never runs twice', async () => {
  const { text } = await test('instances: 1,', 'retry-2');
  expect(text).toContain('your config says “instances: 1”');
});

itOnUnix('prints a script with new IDs, but only if curl can reproduce the bug', async () => {
  const killed = await test(`env: { FILE: '{folder}/points', FORGETS: 'references' },`, 'restart');
  expect(killed.text).toMatch(/^Payment \S+ was charged twice\.$/m);
  expect(killed.text).not.toContain('curl');
  const { text } = await test(`env: { FILE: '{folder}/points', FORGETS: 'immediately' },`, 'retry');
  const script = text.slice(text.indexOf('URL='), text.indexOf('Reproduced in'));
  expect(script.replaceAll(/m\d+-\d+/g, 'm1').replaceAll(/ -H '.*?'/g, '')).toBe(`URL=http://127.0.0.1:3000
  ID=$(date +%s)
  curl -X POST "$URL/"
  ACCOUNT=m1   # Replace this with the ID from the response above.
  curl "$URL/\${ACCOUNT}"
  for n in 1 2; do curl -X POST -d '{"reference":"'$ID'-p1","points":1}' "$URL/\${ACCOUNT}"; done
  curl "$URL/\${ACCOUNT}"

`);
});

itOnUnix.each([
  [
    `balance: async () => '0',`,
    '“balance” in your config failed for account',
    'it returned the string “0” instead of a number',
  ],
  [
    `open: async () => ({ id: 'm1' }),`,
    '“open” in your config returned the object {"id":"m1"}',
    'must return the ID',
  ],
  [
    `open: (url) => fetch(url, { method: 'POST' }),`,
    '“open” in your config returned the response of “fetch”',
    'must return the ID',
  ],
  [`open: async () => {},`, '“open” in your config returned nothing', 'must return the ID'],
])('names the config function that returns an invalid value: %s', async (wrong, where, what) => {
  const run = test(wrong, 'read');
  await expect(run).rejects.toThrow(where);
  await expect(run).rejects.toThrow(what);
});

itOnUnix('runs the service in the folder of its config, or in the one that “cwd” names', async () => {
  expect((await test(`env: { FILE: 'points' },`, 'read')).files).toContain('points');
  const elsewhere = mkdtempSync(`${tmpdir()}/lockstep-members-`);
  const more = `cwd: '../${basename(elsewhere)}', start: 'node $SERVER/points.mjs',`;
  const { files } = await test(`${more} env: { FILE: 'points', SERVER: import.meta.dirname },`, 'read');
  expect(files).not.toContain('points');
  expect(readdirSync(elsewhere)).toEqual(['points']);
  await expect(test(`cwd: 'nowhere',`)).rejects.toThrow(/^There’s no folder .*nowhere\. Correct “cwd”/);
});

itOnUnix('reports a lost payment if a restart loses the whole account', async () => {
  const { text } = await test(`env: { FILE: '/dev/null' },`, 'restart');
  expect(text).toMatch(/^Payment \S+ was acknowledged, but never applied\.$/m);
});

itOnUnix('reads the balance after a restart, before a retry can hide the loss', async () => {
  const { text } = await test(`env: { FILE: '{folder}/points', FORGETS: 'latest' },`, 'restart');
  expect(text).toMatch(/^Payment \S+ was acknowledged, but never applied\.$/m);
  expect(text).toMatch(
    /☠ kill -9\n.* the service has restarted\n.* → read the balance\n.* ← changed by 0 cents\n/,
  );
});
