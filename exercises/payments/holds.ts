/**
 * Ana has €200, and a fuel pump needs a guarantee for up to €150. Write the
 * account that reserves it. Merchants retry, and the network reorders their
 * commands. Holds don't expire in this exercise.
 *
 * ```text
 * hold('pump', 15000)     → 'open'      posted 20000, available  5000
 * capture('pump', 6000)   → 'captured'  posted 14000, available 14000
 * release('pump')         → 'captured'  posted 14000, available 14000
 * ```
 *
 * - Money can be reserved only once. Reject a new hold that exceeds the
 *   available balance: the posted balance minus all open holds. You don't have
 *   to remember a rejected hold.
 * - A capture or a release ends a hold. Only the captured amount leaves the
 *   account. Reject a capture that exceeds the hold, and leave the hold open.
 * - A hold opens once and ends once. A duplicate `hold`, or any command for a
 *   hold that has ended, changes nothing and returns its status, however late.
 * - A command can overtake its hold. An early release succeeds, and the money
 *   is never reserved. An early capture gets `unknown-hold`, and can be retried.
 */
// Lesson: docs/08-payments/02-holds/index.mdx
import { unfinished } from '#course/unfinished';

export type Status = 'open' | 'captured' | 'released';

/** Amounts are in cents. Unless it's rejected, a command returns the status. */
export class Account {
  private balance: number;
  // The holds:

  constructor(balance: number) {
    this.balance = balance;
  }

  postedBalance(): number {
    return this.balance;
  }

  availableBalance(): number {
    unfinished('return the money that is not reserved');
  }

  hold(id: string, cents: number): Status | 'insufficient-funds' {
    unfinished('reserve the money');
  }

  capture(id: string, cents: number): Status | 'exceeds-hold' | 'unknown-hold' {
    unfinished('take the final amount, and end the hold');
  }

  release(id: string): Status {
    unfinished('end the hold without taking money');
  }
}
