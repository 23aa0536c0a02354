import { expect, it } from 'vitest';
import type { SerializedCall } from '../grading/verdict/verdict.ts';
import { buildCallFigure, buildFailedTestFigure, type DrawnCallValue } from './failed-call-figure.ts';

const format = (cells: readonly DrawnCallValue[]) =>
  cells.map(({ name, text, isWrong }) => [isWrong && '✗', name, text].filter(Boolean).join(' '));

const withdrawal: SerializedCall = {
  name: 'apply',
  given: [
    { name: 'account', value: { status: 'open', balance: 250 } },
    { name: 'command', value: { kind: 'withdraw', cents: 251 } },
  ],
  result: { account: { status: 'open', balance: -1 }, outcome: 'done' },
};

it('draws a state machine’s step as state, input, output and next state', () => {
  const drawn = buildCallFigure(withdrawal, [
    { at: 'account.balance', expected: '250', received: '-1' },
    { at: 'outcome', expected: "'insufficient-funds'", received: "'done'" },
  ]);
  expect(drawn.asked).toBe('withdraw 251');
  expect(format(drawn.before)).toEqual(['open', '250']);
  expect([format(drawn.yours.answer), format(drawn.yours.after)]).toEqual([['✗ done'], ['open', '✗ -1']]);
  expect([format(drawn.right!.answer), format(drawn.right!.after)]).toEqual([
    ['insufficient-funds'],
    ['open', '250'],
  ]);
});

it('draws only the wrong fields of a large state', () => {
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
  const drawn = buildCallFigure(call, [{ at: 'currentTerm', expected: '7', received: '5' }]);
  expect([drawn.asked, format(drawn.before), format(drawn.yours.after), format(drawn.right!.after)]).toEqual([
    'term 7',
    ['currentTerm 5'],
    ['✗ currentTerm 5'],
    ['currentTerm 7'],
  ]);
});

it('draws a stateless function as arguments and result', () => {
  const call = { name: 'isAmount', given: [{ name: 'cents', value: 0 }], result: true };
  const drawn = buildCallFigure(call, [{ at: '', expected: 'false', received: 'true' }]);
  expect([drawn.asked, format(drawn.before), format(drawn.yours.after), format(drawn.right!.after)]).toEqual([
    'isAmount',
    ['cents 0'],
    ['✗ true'],
    ['false'],
  ]);
});

it('draws the compared values if the test recorded no call', () => {
  const failure = { kind: 'wrong', name: 'AssertionError', message: '' } as const;
  const drawn = buildFailedTestFigure({
    ...failure,
    differences: [{ at: 'calls of now()', expected: '1', received: '2' }],
  });
  expect([format(drawn!.yours.after), format(drawn!.right!.after)]).toEqual([['✗ 2'], ['1']]);
  expect(buildFailedTestFigure(failure)).toBeUndefined();
});

it('draws no outcome for a call that never returns', () => {
  const call = { name: 'isAmount', given: [{ name: 'cents', value: 1 }] };
  expect(buildCallFigure(call, []).yours).toEqual({ answer: [], after: [] });
  expect(format(buildCallFigure({ ...call, result: null }, []).yours.after)).toEqual(['null']);
});
