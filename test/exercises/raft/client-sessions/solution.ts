/**
 * Ana pays €10, gets no response, and retries. Raft commits both entries, and
 * each replica's `ClientSessions` skips the second. That worked until the table
 * filled up. Now payments are repeated or lost, and replicas disagree. Fix it.
 *
 * ```text
 * entry 1: Ana registers                     → client ID 1
 * entry 2: client 1, seq 1, pay €10 of €100  → paid, balance 90
 * entry 3: client 1, seq 1 again             → paid, balance 90
 * ```
 *
 * - Execute each payment once. A retry of a client's latest `seq` gets the
 *   saved result, and a lower `seq` is rejected. Numbers can be skipped.
 * - Keep at most `maxSessions` sessions. To make room for a new one, evict the
 *   one whose latest log entry, of any kind, is the oldest.
 * - Reject every payment from an evicted client, whoever has registered since.
 * - Replicas that apply the same log return the same IDs and results.
 */

export interface Payment {
  clientId: number;
  seq: number; // at least 1
  euros: number;
}

export interface Result {
  status: 'paid' | 'declined' | 'rejected';
  balance?: number;
}

export interface Bank {
  /** Executes the payment, or declines it if the balance is too low. */
  pay(payment: Payment): Result;
}

interface Session {
  lastSeq: number;
  lastResult: Result;
  lastUsed: number;
}

const REJECTED: Result = { status: 'rejected' };

/** A replica calls one method for each committed entry, in log order. */
export class ClientSessions {
  private sessions = new Map<number, Session>(); // by client ID
  private bank: Bank;
  private maxSessions: number;

  constructor(bank: Bank, maxSessions: number) {
    this.bank = bank;
    this.maxSessions = maxSessions;
  }

  /** Returns the new client's ID. `index` is the entry's place in the log. */
  applyRegistration(index: number): number {
    // BEGIN SOLUTION: open a session
    if (this.sessions.size >= this.maxSessions) this.evict();
    // No other entry in this log has this index. The ID is unique as long as
    // the cluster isn't restored from a backup.
    const clientId = index;
    const session = { lastSeq: 0, lastResult: REJECTED, lastUsed: index };
    this.sessions.set(clientId, session);
    return clientId;
    // END SOLUTION
  }

  applyPayment(index: number, payment: Payment): Result {
    // BEGIN SOLUTION: execute the payment once
    const session = this.sessions.get(payment.clientId);
    // The payment might have been executed before the session was evicted.
    if (!session) return REJECTED;
    // Unlike a clock, the index is the same on every replica.
    session.lastUsed = index;
    if (payment.seq < session.lastSeq) return REJECTED;
    if (payment.seq === session.lastSeq) return session.lastResult;
    session.lastSeq = payment.seq;
    session.lastResult = this.bank.pay(payment);
    return session.lastResult;
    // END SOLUTION
  }

  private evict(): void {
    let oldestId = 0;
    let oldestUse = Infinity;
    for (const [clientId, session] of this.sessions) {
      if (session.lastUsed < oldestUse) {
        oldestId = clientId;
        oldestUse = session.lastUsed;
      }
    }
    this.sessions.delete(oldestId);
  }
}
