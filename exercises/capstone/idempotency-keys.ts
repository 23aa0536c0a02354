/**
 * Ana sends Ben €40 from a train, and gets no response. Her laptop retries, a
 * minute or a month later. Put deduplication in front of your ledger, so that
 * she pays once, and the bank doesn't have to keep every key forever.
 *
 * ```text
 * day 1: a17 (created on day 1) → 'done', and Ana pays €40
 * day 4: a17 again              → 'done', and nothing changes
 * day 5: a17 again              → 'expired', and nothing changes
 * ```
 *
 * - A request is executed once. A retry gets the original outcome, even a
 *   rejection by the ledger, whatever has changed since.
 * - A request expires. Reject it as `expired` if today is more than
 *   `RETENTION_DAYS` after its day. Accept any other, even one dated tomorrow.
 * - Records don't pile up. After `startDay`, no expired request has one.
 * - The day never goes backward. `startDay` can skip days, and ignores a day
 *   that isn't later than today.
 */
// Lesson: docs/09-capstone/02-transfers-and-audit-trail/index.mdx
import { unfinished } from '#course/unfinished';
import {
  execute,
  type Accounts,
  type Command,
} from '#exercise/capstone/ledger';
import type { Outcome } from '#exercise/state-machines/bank-account';

export const RETENTION_DAYS = 3;

/** Every retry has the same key, day and command. */
export interface PaymentRequest {
  key: string; // the idempotency key
  day: number; // when it was created, according to the customer's device
  command: Command;
}

export interface IdempotencyRecord {
  day: number;
  outcome: Outcome;
}

/** All of the replicated state. Both functions update it in place. */
export interface BankState {
  accounts: Accounts;
  today: number;
  records: Map<string, IdempotencyRecord>; // by idempotency key
}

/** Handles a new or retried request. Pass `fee` on to `execute`. */
export function handleRequest(
  state: BankState,
  request: PaymentRequest,
  fee: number,
): Outcome | 'expired' {
  unfinished('execute the request, unless it is a retry or has expired');
}

export function startDay(state: BankState, day: number): void {
  unfinished('advance the day, and delete the records that are no longer needed');
}
