import { expect, it } from 'vitest';
import type { Call } from '../grading/verdict/verdict.ts';
import { drawCall, drawFailure, type Cell } from './failed-call.ts';

const words = (cells: readonly Cell[]) =>
  cells.map(({ name, text, isWrong }) => [isWrong && '✗', name, text].filter(Boolean).join(' '));

const withdrawal: Call = {
  name: 'apply',
  given: [
    { name: 'account', value: { status: 'open', balance: 250 } },
    { name: 'command', value: { kind: 'withdraw', cents: 251 } },
  ],
  result: { account: { status: 'open', balance: -1 }, outcome: 'done' },
};

it('a step of a state machine is its state, what was asked, the answer, and the state after it', () => {
  const drawn = drawCall(withdrawal, [
    { at: 'account.balance', expected: '250', received: '-1' },
    { at: 'outcome', expected: "'insufficient-funds'", received: "'done'" },
  ]);
  expect(drawn.asked).toBe('withdraw 251');
  expect(words(drawn.before)).toEqual(['open', '250']);
  expect([words(drawn.yours.answer), words(drawn.yours.after)]).toEqual([['✗ done'], ['open', '✗ -1']]);
  expect([words(drawn.right!.answer), words(drawn.right!.after)]).toEqual([
    ['insufficient-funds'],
    ['open', '250'],
  ]);
});

it('of a large state, only what is wrong is drawn', () => {
  const log = [1, 1, 2].map((term) => ({ term, command: 'add' }));
  const before = { self: 'n1', currentTerm: 5, votedFor: null, log, commitIndex: 2 };
  const call = {
    name: 'onTerm',
    given: [
      { name: 'server', value: before },
      { name: 'term', value: 7 },
    ],
    result: before,
  };
  const drawn = drawCall(call, [{ at: 'currentTerm', expected: '7', received: '5' }]);
  expect([drawn.asked, words(drawn.before), words(drawn.yours.after), words(drawn.right!.after)]).toEqual([
    'term 7',
    ['currentTerm 5'],
    ['✗ currentTerm 5'],
    ['currentTerm 7'],
  ]);
});

it('a function without a state turns what it is given into its result', () => {
  const call = { name: 'isAmount', given: [{ name: 'cents', value: 0 }], result: true };
  const drawn = drawCall(call, [{ at: '', expected: 'false', received: 'true' }]);
  expect([drawn.asked, words(drawn.before), words(drawn.yours.after), words(drawn.right!.after)]).toEqual([
    'isAmount',
    ['cents 0'],
    ['✗ true'],
    ['false'],
  ]);
});

it('a test that compares values of its own shows these', () => {
  const failure = { kind: 'wrong', name: 'AssertionError', message: '' } as const;
  const drawn = drawFailure({
    ...failure,
    differences: [{ at: 'calls of now()', expected: '1', received: '2' }],
  });
  expect([words(drawn!.yours.after), words(drawn!.right!.after)]).toEqual([['✗ 2'], ['1']]);
  expect(drawFailure(failure)).toBeUndefined();
});

it('a call that never ends leads to nothing', () => {
  const call = { name: 'isAmount', given: [{ name: 'cents', value: 1 }] };
  expect(drawCall(call, []).yours).toEqual({ answer: [], after: [] });
  expect(words(drawCall({ ...call, result: null }, []).yours.after)).toEqual(['null']);
});
