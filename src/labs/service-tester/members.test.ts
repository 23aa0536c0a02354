/** A service that opens accounts under ids of its own, and reads its file only when it starts. */
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { testFolder } from './testing.ts';

const points = `
  import { appendFileSync, readFileSync } from 'node:fs';
  import { createServer } from 'node:http';
  const members = new Map();
  const done = new Set();
  const apply = ({ member, reference, points }) => {
    if (done.has(reference)) return;
    done.add(reference);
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

/** @param more fields of the description, as code */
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
  return { ...(await testFolder(folder, only)), files: readdirSync(folder) };
}

const onlyHere = it.skipIf(process.platform === 'win32');

onlyHere('goes on when a second instance does not know the accounts of the first', async () => {
  const { ending, text } = await test();
  expect(text).toContain('– a balance is read right after a payment, from another instance: not finished');
  expect(text).toContain('The lab had started a second instance.');
  expect(text).toContain('write “instances: 1” in your file');
  expect(text).toContain('✓ the service is killed inside a payment');
  expect(ending).toBe('untested');
});

onlyHere('starts no second instance of a service that never runs twice', async () => {
  const { text } = await test('instances: 1,', 'again-2');
  expect(text).toContain('not tried, because your file says “instances: 1”');
});

onlyHere('lists the requests as a script, with the kill between them and with new ids', async () => {
  const { text } = await test(`env: { FILE: '{folder}/points', FORGETS: 'references' },`, 'restart');
  const list = text.slice(text.indexOf('URL='), text.indexOf('It happened again'));
  expect(list.replaceAll(/m\d+-\d+/g, 'm1').replaceAll(/ -H '.*?'/g, '')).toBe(`URL=http://127.0.0.1:3000
  ID=$(date +%s)
  curl -X POST "$URL/"
  ACCOUNT=m1   # Write the id that the service has answered now.
  curl "$URL/\${ACCOUNT}"
  curl -X POST -d '{"reference":"'$ID'-p1","points":1}' "$URL/\${ACCOUNT}"
  # ☠ kill -9
  # up again
  curl "$URL/\${ACCOUNT}"
  curl -X POST -d '{"reference":"'$ID'-p1","points":1}' "$URL/\${ACCOUNT}"
  curl "$URL/\${ACCOUNT}"

`);
});

onlyHere.each([
  [
    `balance: async () => '0',`,
    '“balance” in your file fails for the account',
    'it returned the text “0” instead of a number',
  ],
  [
    `open: async () => ({ id: 'm1' }),`,
    '“open” in your file returned the object {"id":"m1"}',
    'must return the id',
  ],
  [
    `open: (url) => fetch(url, { method: 'POST' }),`,
    '“open” in your file returned the response of “fetch”',
    'must return the id',
  ],
  [`open: async () => {},`, '“open” in your file returned nothing', 'must return the id'],
])('says which function of the file returns a wrong value: %s', async (wrong, where, what) => {
  const refused = test(wrong, 'read');
  await expect(refused).rejects.toThrow(where);
  await expect(refused).rejects.toThrow(what);
});

onlyHere('runs the service in the folder of its description, or in the one that “cwd” names', async () => {
  expect((await test(`env: { FILE: 'points' },`, 'read')).files).toContain('points');
  const elsewhere = mkdtempSync(`${tmpdir()}/lockstep-members-`);
  const more = `cwd: '../${basename(elsewhere)}', start: 'node $SERVER/points.mjs',`;
  const { files } = await test(`${more} env: { FILE: 'points', SERVER: import.meta.dirname },`, 'read');
  expect(files).not.toContain('points');
  expect(readdirSync(elsewhere)).toEqual(['points']);
  await expect(test(`cwd: 'nowhere',`)).rejects.toThrow(/^There is no folder .*nowhere\. Correct “cwd”/);
});

onlyHere('finds the payment lost when the service forgets the whole account', async () => {
  const { text } = await test(`env: { FILE: '/dev/null' },`, 'restart');
  expect(text).toMatch(/^Payment \S+ was acknowledged, but the balance does not have it\.$/m);
});

onlyHere('reads the balance after a restart, before another try can repair it', async () => {
  const { text } = await test(`env: { FILE: '{folder}/points', FORGETS: 'latest' },`, 'restart');
  expect(text).toMatch(/^Payment \S+ was acknowledged, but the balance does not have it\.$/m);
  expect(text).toMatch(/☠ kill -9\n.* up again\n.* → balance\?\n.* ← 0 cents\n/);
});
