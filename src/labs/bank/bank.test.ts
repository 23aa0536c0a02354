import { expect, it } from 'vitest';
import { partsOf, readSolution } from '../../grading/cli/catalogue.ts';
import { root } from '../../lib/node/repo-root.ts';
import { withAnswer, type CompiledAnswer } from '../sandboxed-solution.ts';
import { auditBank } from '../choose-task.ts';
import { compileAnswer } from '../compile.ts';
import { machineOf } from '../machine.ts';
import { businessOf } from './orders.ts';

const exercise = 'capstone/under-the-storm';
const log = businessOf(1_000);

/** The reference, with a change in one of its answers. */
async function bankWith(changed = exercise, from = '', to = '') {
  const textOf = (id: string) => {
    const text = readSolution(id, root);
    if (id === changed) expect(text).toContain(from);
    return id === changed ? text.replace(from, to) : text;
  };
  const parts = Object.fromEntries(partsOf(exercise, root).map((part) => [part, textOf(part)]));
  return compileAnswer(exercise, textOf(exercise), parts);
}

const apply = (bank: CompiledAnswer, ...lines: readonly string[]) =>
  withAnswer(bank, (answer) => machineOf(answer)(lines));

it('is the business of several days, with a new fee rule, and with orders that come again', () => {
  const texts = log.map(({ text }) => text);
  expect(texts).toHaveLength(1_000);
  expect(texts.filter((text) => /^day /.test(text))).toEqual([
    'day 2',
    'day 3',
    'day 4',
    'day 5',
    'day 6',
    'day 7',
  ]);
  expect(texts.indexOf('fee rule 2')).toBe(501);
  expect(texts.length - new Set(texts).size).toBeGreaterThan(50);
  expect(businessOf(1_000)).toEqual(log);
});

it('accounts for every cent of the reference', async () => {
  const { isRight, sentences } = await auditBank(await bankWith(), log);
  expect(sentences).toEqual([
    expect.stringMatching(/^Deposited [\d.]+, withdrew [\d.]+, .* no money was created or lost\.$/),
    expect.stringMatching(
      /^Customers submitted \d+ orders and retried \d+ times .* No order was executed twice\.$/,
    ),
    'The closing balances on all 9 statements match the ledger.',
  ]);
  expect(isRight).toBe(true);
});

it.each([
  [
    'an order that is carried out twice',
    'capstone/transfers',
    'if (receipt)',
    'if (receipt && id === "")',
    /twice/,
  ],
  ['a fee that vanishes', 'capstone/ledger', 'if (fee !== 0)', 'if (fee < 0)', /vanished from the bank/],
])('tells in money what is wrong: %s', async (_, changed, from, to, told) => {
  const { isRight, sentences } = await auditBank(await bankWith(changed, from, to), log);
  expect(sentences).toEqual([expect.stringMatching(told)]);
  expect(isRight).toBe(false);
});

it('shows the balances after each line, and names the line that throws', async () => {
  const applied = await apply(await bankWith(), 'a1 on day 1: open Ana', 'a2 on day 1: deposit 5.00 to Ana');
  expect(applied[1]).toMatchObject({
    outcome: 'done',
    state: expect.stringMatching(/^fees 0\.00, Ana 5\.00, day 1, fee rule 1, entry \{/),
  });
  const broken = await bankWith(
    'capstone/transfers',
    'const { accounts, today',
    "if (order.id === 'a3') throw new Error('no money');\n  const { accounts, today",
  );
  await expect(apply(broken, 'a3 on day 1: open Ana')).rejects.toThrow(
    /^Line \d+ of capstone\/transfers: Error: no money\. The line was “a3 on day 1: open Ana”\.$/,
  );
});
