/**
 * The bank rejects Ana's €50 transfer, so she pays Ben in cash. Then her salary
 * arrives, and so does a second copy of the request. Don't pay Ben again.
 *
 * ```text
 * Ana has €30.    payment 7 → { outcome: 'rejected', balance: 30 }
 * Ana has €1,030. payment 7 → { outcome: 'rejected', balance: 30 }
 *                 payment 8 → { outcome: 'paid', balance: 980 }
 *                 payment 7 → null
 * ```
 *
 * - A new payment is executed. It's new if its sequence number is higher than
 *   any that its client has sent before.
 * - A retry gets the original result, even a rejection. It has its client's
 *   latest number and moves no money, however much has happened since.
 * - A delayed request moves no money, and gets `null`. It has a lower number,
 *   so its client has stopped waiting for it, even if it was never executed.
 */
// Lesson: docs/01-state-machines/02-idempotent-commands/index.mdx
import { unfinished } from '#course/unfinished';

export interface Payment {
  clientId: string; // a device, such as Ana's phone
  sequenceNumber: number; // each client counts its own payments, from 1
  from: string;
  to: string;
  euros: number;
}

export interface Result {
  outcome: 'paid' | 'rejected';
  balance: number; // the sender's, right after the payment
}

export class Bank {
  private readonly balances = new Map<string, number>();
  // Add what the bank has to remember here.

  /** Called for every request that arrives, one at a time. */
  receive(payment: Payment): Result | null {
    unfinished('execute the payment only if it is new');
  }

  private execute({ from, to, euros }: Payment): Result {
    if (euros > this.balanceOf(from))
      return { outcome: 'rejected', balance: this.balanceOf(from) };
    this.balances.set(from, this.balanceOf(from) - euros);
    this.deposit(to, euros);
    return { outcome: 'paid', balance: this.balanceOf(from) };
  }

  deposit(account: string, euros: number): void {
    this.balances.set(account, this.balanceOf(account) + euros);
  }

  balanceOf(account: string): number {
    return this.balances.get(account) ?? 0;
  }
}
