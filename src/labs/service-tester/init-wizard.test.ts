import { expect, it } from 'vitest';
import { templates } from './templates.ts';
import { runInitWizard } from './init-wizard.ts';

const answered = (...answers: string[]) =>
  runInitWizard(async ({ defaultAnswer }) => answers.shift() ?? defaultAnswer);

it('returns the template if every default is accepted', async () => {
  expect(await answered()).toBe(templates['header.mjs']);
});

it('puts each of the six answers into the config', async () => {
  const text = await answered(
    "sh -c 'run me'",
    '../shop',
    'DB=mysql://me@127.0.0.1:3306/test REDIS_ADDR=127.0.0.1:6379',
    'POST /accounts/<string:wallet>',
    '/v1/:id/money',
    '1',
  );
  expect(text).toContain(String.raw`start: 'sh -c \'run me\''`);
  expect(text).toContain(
    `dependencies: { DB: 'mysql://me@127.0.0.1:3306/test', REDIS_ADDR: '127.0.0.1:6379' }`,
  );
  expect(text).toContain(`  cwd: '../shop',`);
  expect(text).toContain('fetch(`${url}/accounts/${account}`');
  expect(text).toContain('fetch(`${url}/v1/${account}/money`');
  expect(text).toMatch(/^ {2}instances: 1,$/m);
});

it('asks again if the answer is not a path', async () => {
  const text = await answered(
    'run',
    '.',
    '-',
    'POST members/m1/credits {…}',
    '/members/{account}/credits',
    '/members/{account}',
  );
  expect(text).toContain('fetch(`${url}/members/${account}/credits`');
  expect(text).toContain('fetch(`${url}/members/${account}`)');
});

it('supports a service without dependencies', async () => {
  expect(await answered('run', '.', '-')).toContain('dependencies: {},');
});
