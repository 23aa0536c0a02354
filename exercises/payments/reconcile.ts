/**
 * Ana's card was charged €20, and the money isn't in her account. The totals
 * still match, because Ben's €20 missed the cutoff. Write the job that reports
 * Ana's charge, without raising a false alarm about Ben's.
 *
 * ```text
 * ledger   mia-1 5000 (day 1),  ben-1 2000 (day 1)
 * lines    mia-1 5000,          ana-1 2000
 * today    2   →   [{ id: 'ana-1', reason: 'unknown' }]
 * ```
 *
 * - Every line needs a payment with its ID. Report the line as `unknown` if
 *   there's none, and as `amount-mismatch` if the amounts differ at all.
 * - Every payment needs a line, but the line can be late. Report the payment as
 *   `missing` only if it has none and is more than `GRACE_DAYS` days old.
 * - A card must be charged only once. Report an ID that's on several lines as
 *   `duplicate`, whatever else is wrong with it.
 * - Report each ID at most once, in any order. Don't correct the ledger.
 */
// Lesson: docs/08-payments/03-reconciliation/index.mdx
import { unfinished } from '#course/unfinished';

export const GRACE_DAYS = 3;

export interface Payment {
  id: string; // unique in the ledger
  cents: number; // negative for a refund
  day: number;
}

export interface SettlementLine {
  id: string;
  cents: number;
}

export interface Discrepancy {
  id: string;
  reason: 'unknown' | 'amount-mismatch' | 'missing' | 'duplicate';
}

/** `lines` has the lines of all settlement files so far, in any order. */
export function reconcile(
  ledger: Payment[],
  lines: SettlementLine[],
  today: number,
): Discrepancy[] {
  unfinished('compare the ledger with the lines');
}
