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
  // BEGIN SOLUTION: remember each client's latest payment
  // GIVEN
  private readonly latest = new Map<string, Stored>();
  // END SOLUTION

  /** Called for every request that arrives, one at a time. */
  receive(payment: Payment): Result | null {
    // BEGIN SOLUTION: execute the payment only if it is new
    const { clientId, sequenceNumber } = payment;
    // Assumes that a client has one payment in flight, and never reuses a
    // number, even after a restart. Otherwise, a new payment is dropped, or
    // gets another one's result.
    const stored = this.latest.get(clientId);
    if (stored !== undefined) {
      if (sequenceNumber === stored.sequenceNumber) return stored.result;
      if (sequenceNumber < stored.sequenceNumber) return null;
    }
    // `execute` trusts the amount: a negative one takes money from the payee.
    // It also can't throw halfway, or every retry would repeat its first half.
    const result = this.execute(payment);
    // A rejection is stored too, because Ana acts on it.
    this.latest.set(clientId, { sequenceNumber, result });
    return result;
    // END SOLUTION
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
// BEGIN SOLUTION: describe what is stored
// GIVEN

interface Stored {
  sequenceNumber: number;
  result: Result;
}
// END SOLUTION
