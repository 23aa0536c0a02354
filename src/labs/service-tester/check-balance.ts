/** The test oracle: checks the invariant that an acknowledged payment is applied exactly once. */
import type { PaymentOutcome, TestPayment } from './config.ts';

export interface SentPayment extends TestPayment {
  /** The most definite outcome of all its attempts. */
  outcome: PaymentOutcome;
}

/** A violation of the invariant. Its fields are written to the JSON report, and `kind` is part of a name in `known`. */
export interface BalanceViolation {
  /**
   * - twice: applied more than once
   * - lost: acknowledged, but never applied
   * - late: acknowledged, but missing from the next read (a stale read)
   * - stuck: never acknowledged, despite retries
   * - denied: reported as a duplicate, but never applied
   * - refused: rejected, but applied
   * - uneven: a transfer changed the total of its two accounts
   * - shared-key: not applied, because another customer had used its idempotency key
   */
  readonly kind: 'twice' | 'lost' | 'late' | 'stuck' | 'denied' | 'refused' | 'uneven' | 'shared-key';
  readonly payment: TestPayment;
  /** How many times the payment was applied. */
  readonly times: number;
  /** The change of the balance, in cents. */
  readonly balance: number;
  /** The correct change, in cents. */
  readonly expected: number;
  /** For a stale read: how many milliseconds later the balance was correct. */
  readonly lagMs?: number;
}

/**
 * Finds the first payment that wasn't applied as its outcome says. The payments to an account are 1, 10, 100, … cents,
 * so each decimal digit of the balance counts one of them.
 */
export function findBalanceViolation(
  sent: readonly SentPayment[],
  balance: number,
): BalanceViolation | undefined {
  const expected = sent.reduce((sum, { outcome, cents }) => (outcome === 'refused' ? sum : sum + cents), 0);
  for (const { outcome, ...payment } of sent) {
    const times = timesApplied(balance, payment);
    const kind = times > 1 ? 'twice' : (times < 1 ? kindIfMissing : kindIfApplied)[outcome];
    if (kind) return { kind, payment, times, balance, expected };
  }
  return undefined;
}

const timesApplied = (balance: number, { cents }: TestPayment): number => Math.floor(balance / cents) % 10;

/** Finds the first transfer that changed the total of its two accounts. Amounts are in cents. */
export function findUnbalancedTransfer(
  sent: readonly SentPayment[],
  debited: number,
  credited: number,
): BalanceViolation | undefined {
  const payment = sent.find((other) => timesApplied(debited, other) !== timesApplied(credited, other));
  if (!payment) return undefined;
  return {
    kind: 'uneven',
    payment,
    times: timesApplied(credited, payment),
    balance: credited,
    expected: debited,
  };
}

type KindByOutcome = Readonly<Partial<Record<PaymentOutcome, BalanceViolation['kind']>>>;

const kindIfMissing: KindByOutcome = { done: 'lost', known: 'denied', unknown: 'stuck' };
const kindIfApplied: KindByOutcome = { unknown: 'stuck', refused: 'refused' };

/** Whether the cause can be a lock that a failed request left behind, and that will expire. */
export const mayBeAbandonedLock = ({ kind }: BalanceViolation): boolean =>
  kind === 'stuck' || kind === 'denied';
