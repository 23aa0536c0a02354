/**
 * Ben asks, "What was that 12-cent charge in March?" Write the audit trail that
 * can tell him, after the fees have changed. It records what each request did
 * to the balances, so that an auditor can check it without your code.
 *
 * ```text
 * before   Ana 10000, Ben 0,    fees 0
 * after    Ana  5960, Ben 4000, fees 40
 * postings Ana −4040, Ben +4000, fees +40
 * ```
 *
 * - Each balance that changed gets one posting, in any order. No posting is 0.
 * - The postings of an entry add up to 0. Deposits come from `CASH`, and
 *   withdrawals go there.
 * - A request that moved no money gets no entry.
 * - The trail is append-only. Its positions are 1, 2, 3 and so on, so that a
 *   missing entry leaves a gap.
 */
// Lesson: docs/09-capstone/02-transfers-and-audit-trail/index.mdx
import { unfinished } from '#course/unfinished';

/** The world outside the bank. It's never in `Balances`. */
export const CASH = 'cash';

/** Account ID → cents. An account is missing until it's opened. */
export type Balances = Map<string, number>;

export interface Posting {
  account: string;
  cents: number; // negative if money left the account
}

export interface Entry {
  position: number;
  day: number;
  key: string; // the request's idempotency key
  postings: Posting[];
}

/** Adds to `trail` in place, given the balances before and after a request. */
export function appendEntry(
  trail: Entry[],
  day: number,
  key: string,
  before: Balances,
  after: Balances,
): void {
  unfinished('record the money that the request moved');
}
