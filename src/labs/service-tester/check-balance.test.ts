import { expect, it } from 'vitest';
import { findBalanceViolation, type SentPayment } from './check-balance.ts';
import type { PaymentOutcome } from './config.ts';

const sent = (...outcomes: PaymentOutcome[]): SentPayment[] =>
  outcomes.map((outcome, index) => ({
    id: `p${index + 1}`,
    account: 'ana',
    to: 'bob',
    cents: 10 ** index,
    outcome,
  }));

it.each([
  [[], 0],
  [['done', 'known', 'done'], 111],
] as const)('finds nothing if the balance has each acknowledged payment once', (outcomes, balance) => {
  expect(findBalanceViolation(sent(...outcomes), balance)).toBeUndefined();
});

it.each([
  [120, 'lost', 'p1', 0],
  [121, 'twice', 'p2', 2],
  [11, 'lost', 'p3', 0],
] as const)('decodes a balance of %d as the violation “%s” of %s', (balance, kind, id, times) => {
  expect(findBalanceViolation(sent('done', 'done', 'done'), balance)).toMatchObject({
    kind,
    times,
    payment: { id },
    expected: 111,
  });
});

it('reports a duplicate response for a payment that was never applied', () => {
  expect(findBalanceViolation(sent('known'), 0)?.kind).toBe('denied');
});

it('allows a rejection only if the payment isn’t applied', () => {
  expect(findBalanceViolation(sent('done', 'refused'), 1)).toBeUndefined();
  expect(findBalanceViolation(sent('done', 'refused'), 11)).toMatchObject({
    kind: 'refused',
    times: 1,
    expected: 1,
  });
});

it('reports an unacknowledged payment as stuck, not lost', () => {
  expect(findBalanceViolation(sent('unknown'), 0)?.kind).toBe('stuck');
  expect(findBalanceViolation(sent('unknown'), 1)?.kind).toBe('stuck');
  expect(findBalanceViolation(sent('unknown'), 2)?.kind).toBe('twice');
});
