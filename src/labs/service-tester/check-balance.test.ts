import { expect, it } from 'vitest';
import { findFault, type Sent } from './check-balance.ts';
import type { Answer } from './config.ts';

const sent = (...answers: Answer[]): Sent[] =>
  answers.map((answer, nth) => ({ id: `p${nth + 1}`, account: 'ana', to: 'bob', cents: 10 ** nth, answer }));

it.each([
  [[], 0],
  [['done', 'known', 'done'], 111],
] as const)('finds nothing if the balance has each acknowledged payment once', (answers, balance) => {
  expect(findFault(sent(...answers), balance)).toBeUndefined();
});

it.each([
  [120, 'lost', 'p1', 0],
  [121, 'twice', 'p2', 2],
  [11, 'lost', 'p3', 0],
] as const)('reads in a balance of %d that one is %s: %s', (balance, kind, id, times) => {
  expect(findFault(sent('done', 'done', 'done'), balance)).toMatchObject({
    kind,
    times,
    payment: { id },
    expected: 111,
  });
});

it('tells “I know this payment” from money that has moved', () => {
  expect(findFault(sent('known'), 0)?.kind).toBe('denied');
});

it('lets a service refuse a payment only if it does not charge it', () => {
  expect(findFault(sent('done', 'refused'), 1)).toBeUndefined();
  expect(findFault(sent('done', 'refused'), 11)).toMatchObject({ kind: 'refused', times: 1, expected: 1 });
});

it('does not call a payment lost that nobody has acknowledged', () => {
  expect(findFault(sent('unknown'), 0)?.kind).toBe('stuck');
  expect(findFault(sent('unknown'), 1)?.kind).toBe('stuck');
  expect(findFault(sent('unknown'), 2)?.kind).toBe('twice');
});
