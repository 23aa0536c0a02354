import { expect, it } from 'vitest';
import { transitiveExerciseDependencies, readReferenceSolution } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { withSandboxedSolution, type CompiledSolution } from '../sandboxed-solution.ts';
import { auditInSandbox } from '../choose-workload.ts';
import { compileSolution } from '../compile-solution.ts';
import { sandboxedStateMachine } from '../sandboxed-state-machine.ts';
import { generateBankRequests } from './requests.ts';

const exercise = 'capstone/fault-injection';
const log = generateBankRequests(1_000);

/** The reference bank, with a text replacement in one of its solutions. */
async function bankWith(changed = exercise, from = '', to = '') {
  const textOf = (id: string) => {
    const text = readReferenceSolution(id, repoRoot);
    if (id === changed) expect(text).toContain(from);
    return id === changed ? text.replace(from, to) : text;
  };
  const dependencies = Object.fromEntries(
    transitiveExerciseDependencies(exercise, repoRoot).map((dependency) => [dependency, textOf(dependency)]),
  );
  return compileSolution(exercise, textOf(exercise), dependencies);
}

const apply = (bank: CompiledSolution, ...lines: readonly string[]) =>
  withSandboxedSolution(bank, (answer) => sandboxedStateMachine(answer)(lines));

it('generates several days of requests, with a new fee rule and retries', () => {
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
  expect(generateBankRequests(1_000)).toEqual(log);
});

it('accounts for every cent of the reference', async () => {
  const { passed, messages } = await auditInSandbox(await bankWith(), log);
  expect(messages).toEqual([
    expect.stringMatching(/^Deposited [\d.]+, withdrew [\d.]+, .* no money was created or lost\.$/),
    expect.stringMatching(
      /^Customers submitted \d+ requests and retried \d+ times .* No request was executed twice\.$/,
    ),
    'The closing balances on all 9 statements match the ledger.',
  ]);
  expect(passed).toBe(true);
});

it.each([
  [
    'a request that is executed twice',
    'capstone/idempotency-keys',
    'if (record)',
    'if (record && request.key === "")',
    /twice/,
  ],
  ['a fee that vanishes', 'capstone/ledger', 'if (fee > 0)', 'if (fee < 0)', /vanished from the bank/],
])('describes the bug in terms of money: %s', async (_, changed, from, to, message) => {
  const { passed, messages } = await auditInSandbox(await bankWith(changed, from, to), log);
  expect(messages).toEqual([expect.stringMatching(message)]);
  expect(passed).toBe(false);
});

it('shows the balances after each command, and names the command that throws', async () => {
  const applied = await apply(await bankWith(), 'a1 on day 1: open Ana', 'a2 on day 1: deposit 5.00 to Ana');
  expect(applied[1]).toMatchObject({
    outcome: 'done',
    state: expect.stringMatching(/^fees 0\.00, Ana 5\.00, day 1, fee rule 1, entry \{/),
  });
  const broken = await bankWith(
    'capstone/idempotency-keys',
    'const record =',
    "if (request.key === 'a3') throw new Error('no money');\n  const record =",
  );
  await expect(apply(broken, 'a3 on day 1: open Ana')).rejects.toThrow(
    /^exercises\/capstone\/idempotency-keys\.ts:\d+: Error: no money\. The command was “a3 on day 1: open Ana”\.$/,
  );
});
