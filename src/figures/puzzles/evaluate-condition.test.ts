import { describe, expect, it } from 'vitest';
import { findCounterexample } from '../../sim/model-check/bfs.ts';
import { createStateSpace } from '../../sim/model-check/state-space.ts';
import { tabulateCondition } from '../../systems/harness/evaluate.ts';
import {
  conditionAutocompletions,
  evaluateDuplicateCheckSource,
  normalizeConditionSource,
  withoutLastToken,
  type ConditionSandboxOutput,
} from './evaluate-condition.ts';
import { modelCheckCondition } from './model-check-condition.ts';
import { paymentModel, noDuplicateCheck } from './payment-model.ts';

/** Stands in for the sandbox. Only for code that terminates. */
async function run(program: string): Promise<ConditionSandboxOutput> {
  let printed = '';
  try {
    const body = program.replace("import { tabulateCondition } from '#course/evaluate';", "'use strict';");
    const log = (text: string) => (printed = text);
    new Function('console', 'tabulateCondition', body)({ log }, tabulateCondition);
    return { printed };
  } catch {
    return { failed: 'syntax' };
  }
}

const counterexample = findCounterexample(createStateSpace(paymentModel(noDuplicateCheck))).counterexample!
  .actions;
const countViolations = (violations: Uint8Array) => violations.reduce((one, other) => one + other, 0);

async function grade(line: string) {
  const reading = await evaluateDuplicateCheckSource(line, run);
  if (reading.kind !== 'condition') return reading.message;
  const { violations, counterexample: found } = modelCheckCondition(reading.condition, counterexample);
  return [
    countViolations(violations),
    found && `${found.kind}, ${found.violation}, ${found.actions.length} moves`,
  ];
}

describe('the reader’s condition', () => {
  it.each([
    ['paid.includes(payment)', 4_564, 'own, twice, 3 moves'],
    ['paid.indexOf(payment.id) > 0', 3_763, 'own, twice, 3 moves'],
    ['payment.euros === 50', 4_960, 'shortest, never, 1 moves'],
    ['true', 4_960, 'shortest, never, 1 moves'],
    ['paid.indexOf(payment.id)', 4_960, 'shortest, never, 1 moves'],
    ['paid.length > 0', 4_662, 'shortest, never, 3 moves'],
    ['paid[0] === payment.id', 3_101, 'shortest, twice, 5 moves'],
    ['paid.at(-1) === payment.id', 336, 'shortest, twice, 5 moves'],
    ['paid[0] === payment.id || paid[1] === payment.id', 0, 'third payment, twice, 7 moves'],
  ])('%s: %d games go wrong', async (line, games, game) => {
    expect(await grade(line)).toEqual([games, game]);
  });

  it.each([
    'paid.includes(payment.id)', 'paid.find((id) => id === payment.id)', 'paid.lastIndexOf(payment.id) >= 0', 'new Set(paid).has(payment.id)',
    'if (paid.includes(payment.id)) return;', 'paid.includes(payment.id', 'return paid.some((id) => id === payment.id);',
  ])('accepts %s', async (line) => {
    expect(await grade(line)).toEqual([0, undefined]);
  }); // oxfmt-ignore

  it.each([
    ['', ''],
    ['pai', 'Keep typing…'],
    ['paid', 'That is a list. Turn it into a condition.'],
    ['payment.id', 'That is a number. Turn it into a condition.'],
    ['paid.', 'Keep typing…'],
    ['paid.incl(', 'Keep typing…'],
    ['paid.includes', 'Keep typing…'],
    ['bank.paid', '“bank” isn’t defined. You can use payment and paid.'],
    ['paid.has(payment.id)', 'paid is a list, so it has no “has”. Try includes.'],
    ['payment.id = 1', 'A single = assigns a value. To compare, use ===.'],
    ['paid.pop() === payment.id', 'Your condition can read the list, but can’t modify it.'],
    [
      '(() => { throw Object.assign(new Error(), { name: "EndlessLoopError" }); })()',
      'This condition never finishes running.',
    ],
    ['1 = payment.id', 'Did you mean ===?'],
  ])('gives feedback on “%s”: %s', async (line, says) => {
    expect(await grade(line)).toBe(says);
  });

  it('is reported if it does not terminate', async () => {
    const never = async (): Promise<ConditionSandboxOutput> => ({ failed: 'time' });
    expect(await evaluateDuplicateCheckSource('(() => { for (;;); })()', never)).toMatchObject({
      message: 'This condition never finishes running.',
    });
  });

  it('is normalized: no `if`, no semicolon, all brackets', () => {
    expect(normalizeConditionSource('if (paid.includes(payment.id)) return;')).toBe(
      'paid.includes(payment.id)',
    );
    expect(normalizeConditionSource('  return paid.at(-1) ;')).toBe('paid.at(-1) ');
  });

  it('can be built from four completions, and deleted token by token', () => {
    const words = ['paid', '.includes(', 'payment', '.id'];
    let text = '';
    for (const word of words) {
      expect(conditionAutocompletions(text).words).toContain(word);
      text += word;
    }
    expect(text).toBe('paid.includes(payment.id');
    for (const word of [...words].reverse()) {
      expect(text.endsWith(word)).toBe(true);
      text = withoutLastToken(text);
    }
    expect(text).toBe('');
    expect(conditionAutocompletions('paid.in')).toEqual({ prefixLength: 3, words: ['.includes('] });
  });
});
