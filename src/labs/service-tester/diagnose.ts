/** Diagnosis: maps a violation, and the history that led to it, to its likely cause and the usual fix. */
import { mayBeAbandonedLock, type BalanceViolation } from './check-balance.ts';
import { lastPaymentResponse, type PaymentTrial } from './payment-trial.ts';

export interface LikelyCause {
  readonly cause: string;
  readonly fix: string;
  /** The lesson that explains it. The path is relative to the course's site. */
  readonly lesson: { readonly title: string; readonly path: string };
}

const lessons = {
  sessions: { title: 'Client sessions and exactly-once semantics', path: '/raft/client-sessions/' },
  persistence: { title: 'Persistence and crash recovery', path: '/raft/crashes-and-persistence/' },
  reads: { title: 'Follower reads', path: '/in-production/ask-a-follower/' },
  concurrency: { title: 'Optimistic concurrency control', path: '/events/optimistic-concurrency-control/' },
  outbox: {
    title: 'Side effects and the transactional outbox',
    path: '/in-production/effects-outside-the-log/',
  },
  locks: { title: 'Fencing tokens and distributed locks', path: '/in-production/the-leader-that-slept/' },
};

export const likelyCauses = {
  staleRead: {
    cause:
      'A stale read. The balance comes from a cache or a replica, or the payment is applied asynchronously.',
    fix: 'Read from the primary, or invalidate the cache before you respond.',
    lesson: lessons.reads,
  },
  asynchronous: {
    cause: 'The service is asynchronous. It responds with 202 Accepted and applies the payment later.',
    fix: 'Apply the payment before you respond, so that clients can read their own writes.',
    lesson: lessons.reads,
  },
  noDeduplication: {
    cause: 'No deduplication. The service treats a retry as a new payment.',
    fix: 'Store the idempotency key under a unique constraint, in the same transaction as the balance change.',
    lesson: lessons.sessions,
  },
  unsafeRetry: {
    cause:
      'The client retries with a new idempotency key, or the service undoes its work when the client disconnects.',
    fix: 'Generate the key once per payment, outside the retry loop, and keep a committed payment.',
    lesson: lessons.sessions,
  },
  checkThenAct: {
    cause:
      'A check-then-act race on the idempotency key. Two requests both pass the check before either inserts the key.',
    fix: 'Add a unique constraint on the key, and insert it in the same transaction as the balance change.',
    lesson: lessons.concurrency,
  },
  lostUpdate: {
    cause:
      'A lost update. The service reads the balance, adds to it and writes it back, which overwrites a concurrent payment.',
    fix: 'Use an atomic UPDATE (SET cents = cents + $1), or lock the row with SELECT … FOR UPDATE.',
    lesson: lessons.concurrency,
  },
  staleCacheFill: {
    cause: 'A cache invalidation race. A balance that was read before the payment is cached after it.',
    fix: 'Version the cache entries and reject older ones, or don’t cache balances.',
    lesson: lessons.reads,
  },
  nonAtomic: {
    cause:
      'A non-atomic write. The balance change and the idempotency key are committed separately, or the service repeats a write that had already succeeded.',
    fix: 'Commit both in one transaction. For a call to another system, send the same idempotency key on every attempt, or use a transactional outbox.',
    lesson: lessons.outbox,
  },
  earlyResponse: {
    cause:
      'The service responded before the commit, so a failure after the response loses an acknowledged payment.',
    fix: 'Wait for COMMIT to succeed before you respond. If a background job applies the payment, commit the job first, and mark it as done in the same transaction as the balance change.',
    lesson: lessons.persistence,
  },
  ignoredFailure: {
    cause:
      'The service acknowledged a payment whose write had failed. It responded before the commit, ignored the error, or retried and found a key that was committed separately.',
    fix: 'Commit the key and the balance change in one transaction, and respond with success only after COMMIT has succeeded.',
    lesson: lessons.persistence,
  },
  notDurable: {
    cause:
      'State that isn’t durable. Acknowledged payments or their idempotency keys are kept only in memory.',
    fix: 'Persist the payment and its key before you respond.',
    lesson: lessons.persistence,
  },
  processLocalState: {
    cause: 'Process-local state. One instance doesn’t see the other’s locks, caches or idempotency keys.',
    fix: 'Use constraints and row locks in the shared database. If there’s never a second instance, set “instances: 1” in your config.',
    lesson: lessons.locks,
  },
  uncheckedKeyReuse: {
    cause: 'The service matches a retry by its key alone, and acknowledges an amount that it didn’t apply.',
    fix: 'Store the request’s parameters with the key, and respond with 422 if they differ.',
    lesson: lessons.sessions,
  },
  sharedKey: {
    cause: 'Idempotency keys are shared across customers, so one customer’s key blocks another’s payment.',
    fix: 'Make the unique constraint cover both the customer and the key.',
    lesson: lessons.sessions,
  },
  nonAtomicTransfer: {
    cause: 'A non-atomic transfer. The debit and the credit are committed separately.',
    fix: 'Commit both in one transaction.',
    lesson: lessons.outbox,
  },
  unknownOutcome: {
    cause:
      'An unknown commit outcome, treated as a failure. After a timeout or a dropped connection, the write can still have been committed.',
    fix: 'Don’t record or report the payment as failed. Respond with 503, and look up the idempotency key on the retry to find out what happened.',
    lesson: lessons.sessions,
  },
  duplicateRejected: {
    cause:
      'The service rejects the retry of a payment that it has applied. A client that missed the first response concludes that nothing was paid.',
    fix: 'Store the first response with the key and replay it, or respond with 409.',
    lesson: lessons.sessions,
  },
  abandonedLock: {
    cause:
      'An abandoned lock. The failed request left its key marked as in progress, which blocks every retry.',
    fix: 'Let the lock expire, or commit the key together with the balance change. If your locks expire later than the test waited, set “lockTimeoutMs” in your config.',
    lesson: lessons.locks,
  },
  partialState: {
    cause: 'The failed request left partial state behind, which makes every retry fail.',
    fix: 'Write everything in one transaction, or let a retry resume the work. The service’s log can show where it fails.',
    lesson: lessons.outbox,
  },
} satisfies Record<string, LikelyCause>;

/** @param usual what a violation in this experiment means, unless the history shows something more specific */
export function diagnoseViolation(
  violation: BalanceViolation,
  trial: PaymentTrial,
  usual: LikelyCause,
): LikelyCause {
  const { kind, lagMs = 0 } = violation;
  const [first] = trial.results;
  if (kind === 'shared-key') return likelyCauses.sharedKey;
  if (kind === 'uneven') return likelyCauses.nonAtomicTransfer;
  if (kind === 'late') {
    const stale =
      usual === likelyCauses.processLocalState || usual === likelyCauses.staleCacheFill
        ? usual
        : likelyCauses.staleRead;
    const { cause, fix, lesson } = first?.status === 202 ? likelyCauses.asynchronous : stale;
    const suggestedMs = Math.ceil((2 * (trial.events.at(-1)!.at + lagMs)) / 1_000) * 1_000;
    return {
      cause: `${cause} The balance became correct ${lagMs} ms later.`,
      fix: `If the delay is by design, set “consistencyDelayMs: ${suggestedMs}” in your config. Otherwise, ${fix[0]!.toLowerCase()}${fix.slice(1)}`,
      lesson,
    };
  }
  if (kind === 'lost' && trial.wasAcknowledgedBeforeFault) return likelyCauses.earlyResponse;
  if (kind === 'lost' && usual === likelyCauses.nonAtomic && first?.outcome === 'done')
    return likelyCauses.ignoredFailure;
  if (kind === 'refused') {
    const reportedFailure = first?.outcome === 'refused' || (first?.status ?? 0) >= 500;
    return reportedFailure ? likelyCauses.unknownOutcome : likelyCauses.duplicateRejected;
  }
  if (!mayBeAbandonedLock(violation)) return usual;
  const seconds = (trial.events.at(-1)!.at / 1_000).toFixed(0);
  const stuck =
    (lastPaymentResponse(trial)?.status ?? 500) < 500
      ? likelyCauses.abandonedLock
      : likelyCauses.partialState;
  return { ...stuck, cause: `${stuck.cause} The payment was still stuck after ${seconds} seconds.` };
}
