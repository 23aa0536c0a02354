/**
 * IDs of changes that would make unfair cards, by reason. They come from a blind review of all cards, in
 * which these were undecidable from the text or had a second defensible answer.
 */
const reasons: Readonly<Record<string, readonly string[]>> = {
  'It can’t be decided without code or facts that the card doesn’t show.': [
    'aeron-cluster/auction-timers#asks-its-own-clock-whether-an-event-is-stale',
    'aeron-cluster/auction-timers#never-moves-a-timer',
    'events/charge-once#charges-before-logging',
    'events/charge-once#recovers-in-two-passes',
    'events/charge-once#stores-the-next-position',
    'events/event-sourced-order#ignores-an-overpayment-in-evolve',
    'events/upcast-events#calls-the-known-unknown',
    'events/upcast-events#guesses-the-usual-channel',
    'events/wallet-service#recovers-lazily',
    'operations/alert#counts-bad-seconds',
    'operations/alert#ignores-replication-lag',
    'operations/alert#pages-for-one-slow-fsync',
    'operations/alert#pages-immediately-at-95-percent',
    'operations/alert#predicts-the-full-disk',
    'operations/alert#watches-fsync-instead-of-latency',
    'operations/version-gate#continues-with-the-old-rule',
    'raft/lost-booking#checks-the-end-of-the-log',
    'raft/lost-booking#replicates-before-the-rival-is-elected',
    'state-machines/bank-account#takes-fractions',
    'state-machines/bank-account#takes-zero-for-an-amount',
    'state-machines/snapshot-restore#replays-only-unknown-payments',
    'total-ordering/high-watermark#advances-only-when-needed',
    'total-ordering/idempotent-consumer#never-seeks',
  ],
  'The requirements allow a second answer.': [
    'aeron-cluster/retry-after-failover#resends-inside-the-callback',
    'aeron-cluster/retry-after-failover#treats-a-failed-offer-as-a-lost-message',
    'beyond-the-log/publish-with-an-outbox#relays-during-the-request',
    'beyond-the-log/publish-with-an-outbox#relays-one-event-at-a-time',
    'events/charge-once#derives-the-key-from-the-position',
    'events/projection#removes-empty-rows',
    'raft/membership-change#removes-first',
    'raft/raft-node#answers-only-requests-of-its-own-term',
    'raft/read-index#ignores-the-term-of-the-reply',
    'raft/server-replication#backs-up-one-by-one',
    'state-machines/bank-account#checks-the-balance-before-the-amount',
    'state-machines/remove-nondeterminism#names-the-locale',
    'state-machines/remove-nondeterminism#sorts-by-locale',
  ],
  'It’s safe, but a learner who applies the lesson’s rule would reject it.': [
    'raft/append-entries#deletes-the-conflicting-entry-at-once',
    'raft/lost-booking#commits-what-every-server-has',
  ],
  'Nobody would propose this change.': [
    'aeron-cluster/retry-after-failover#replaces-the-bid-in-flight',
    'aeron-cluster/retry-after-failover#restarts-the-ids-in-a-new-session',
    'aeron-cluster/service-snapshot#cancels-the-timers-that-are-in-the-snapshot',
    'beyond-the-log/transfer-saga#refunds-with-the-id-of-the-debit',
    'capstone/statement#lists-at-most-20-lines',
    'operations/alert#watches-the-lag-of-one-member',
    'payments/reconcile#reads-the-last-1000-lines',
    'raft/request-vote#grants-in-a-newer-term-and-stays-in-its-own',
    'raft/server-replication#cuts-its-own-log-after-a-rejection',
    'state-machines/snapshot-restore#clears-the-receipts-once-they-are-saved',
    'total-ordering/gap-detection#forgets-earlier-gaps',
    'total-ordering/gap-detection#keeps-requesting-a-late-message',
    'total-ordering/gap-detection#requests-1000-messages-at-most',
    'total-ordering/gap-detection#requests-with-every-heartbeat',
    'total-ordering/in-order-delivery#delivers-a-duplicate',
    'total-ordering/in-order-delivery#empties-the-buffer-at-a-duplicate',
    'total-ordering/in-order-delivery#recognizes-only-recent-duplicates',
    'total-ordering/in-order-delivery#sorts-as-text',
    'total-ordering/lamport-clock#becomes-the-sender',
  ],
  'A distractor is as defensible as the expected guarantee.': [
    'aeron-cluster/first-service#does-not-respond-to-a-late-bid',
    'aeron-cluster/retry-after-failover#offers-in-a-loop',
    'beyond-the-log/fencing#saves-the-price-before-the-token',
    'beyond-the-log/publish-with-an-outbox#deletes-before-publishing',
    'events/retry-with-backoff#shifts-the-delay',
    'events/ship-exactly-once#publishes-only-for-a-new-shipment',
    'raft/membership-change#goes-by-the-committed-configuration',
    'raft/membership-change#looks-only-at-the-last-entry',
    'raft/membership-change#looks-only-at-the-next-entry',
    'raft/read-index#rejects-only-rounds-that-have-not-started',
    'raft/request-vote#keeps-its-vote-across-terms',
    'state-machines/deduplicate-payments#counts-per-account',
    'state-machines/deduplicate-payments#executes-a-delayed-request',
    'state-machines/majority-vote#compares-the-text-of-states',
    'state-machines/snapshot-restore#replays-the-whole-log',
    'state-machines/snapshot-restore#skips-the-first-entry-after-the-snapshot',
    'total-ordering/high-watermark#adds-a-follower-that-fetches',
    'total-ordering/high-watermark#advances-only-at-a-fetch',
    'total-ordering/in-order-delivery#buffers-100-messages',
    'total-ordering/lamport-clock#compares-processes-first',
    'total-ordering/sequencer#counts-the-entries-of-the-log',
  ],
  'The explanation or the named guarantee doesn’t describe this change.': [
    'aeron-cluster/first-service#accepts-a-bid-at-closing-time',
    'aeron-cluster/first-service#reads-the-price-as-an-int',
    'aeron-cluster/first-service#responds-with-the-bidder-instead-of-the-winner',
    'beyond-the-log/fencing#keeps-the-token-of-a-read-in-memory',
    'beyond-the-log/publish-with-an-outbox#relays-with-for-each',
    'beyond-the-log/transfer-saga#gives-up-after-ten-timeouts',
    'capstone/audit-trail#skips-an-entry-whose-total-is-0',
    'capstone/idempotency-keys#executes-an-old-request-without-a-record',
    'capstone/ledger#writes-back-only-two-accounts',
    'events/charge-once#never-charges-in-a-replay',
    'events/optimistic-concurrency#takes-a-conflict-for-out-of-stock',
    'events/ship-exactly-once#acknowledges-on-receipt',
    'payments/reconcile#skips-a-repeated-line',
    'raft/membership-change#changes-the-members-as-soon-as-it-leads',
    'raft/pre-vote#believes-in-its-leader-for-twice-the-timeout',
    'raft/pre-vote#keeps-its-vote-in-the-new-term',
    'raft/replicate-log#sends-again-what-matches',
    'raft/server-replication#lets-late-replies-count',
    'raft/server-replication#shares-one-progress',
    'raft/server-replication#starts-over-at-every-heartbeat',
    'state-machines/deduplicate-payments#executes-before-checking',
    'state-machines/deduplicate-payments#says-paid-to-every-retry',
    'state-machines/deduplicate-payments#tells-a-retry-the-current-balance',
    'state-machines/majority-vote#leaves-out-empty-accounts',
    'total-ordering/gap-detection#retries-only-once',
    'total-ordering/gap-detection#retries-only-the-first-gap',
    'total-ordering/high-watermark#includes-the-watermark',
    'total-ordering/high-watermark#reads-to-the-end-of-the-log',
    'total-ordering/idempotent-consumer#insists-on-the-next-offset',
    'total-ordering/lamport-clock#breaks-a-tie-in-one-direction',
  ],
};

/** Bug ID → reason. It excludes both the bug and its fix. */
export const excludedCards: ReadonlyMap<string, string> = new Map(
  Object.entries(reasons).flatMap(([reason, ids]) => ids.map((id) => [id, reason] as const)),
);

/**
 * Card ID → the names of the tests to offer as its distractors. Each of these bugs passes a test whose name claims
 * more than it checks: “announces each shipment” passes, although the bug loses an announcement when a call throws.
 * That name would be a second true answer.
 */
export const reviewedDistractors: Readonly<Record<string, readonly string[]>> = {
  'aeron-cluster/auction-timers#asks-its-own-clock-whether-a-bid-is-late': [
    'doesn’t sell a painting when the timer fires for an earlier deadline',
    'announces a sale once when its timer fires twice',
  ],
  'aeron-cluster/first-service#reads-the-clock': [
    'responds to the first bid',
    'treats another bid from the winner like any other bid',
  ],
  'aeron-cluster/retry-after-failover#has-room-for-10000-bids': [
    'resends the bid to the new leader',
    'ignores a second response to an earlier bid',
  ],
  'aeron-cluster/service-snapshot#gives-up-after-ten-attempts': [
    'reads a snapshot that arrives slowly',
    'refuses to start from a snapshot with another version',
  ],
  'beyond-the-log/publish-with-an-outbox#writes-to-both-systems': [
    'saves an order',
    'stops publishing an event that the broker has confirmed',
  ],
  'beyond-the-log/transfer-saga#refunds-after-a-timeout': [
    'refunds the sender when the credit is rejected',
    'doesn’t resume a finished transfer',
  ],
  'events/event-sourced-order#computes-the-total-again': [
    'places an order once, at today’s total',
    'counts an old shipment that came before the payment',
  ],
  'events/ship-exactly-once#acknowledges-in-a-finally-block': [
    'ships each paid order and acknowledges its event',
    'ships once when an event is delivered again, even after a restart',
    'acknowledges a duplicate too',
  ],
  'payments/crypto-shredding#erases-only-her-first-note': [
    'keeps the balances, even in a replay without the key',
    'keeps the data of other customers',
  ],
  'raft/client-sessions#counts-the-sessions': [
    'returns the same results on every replica',
    'keeps every session while the table has room',
  ],
  'raft/persist-before-reply#compares-commands': [
    'replies to a heartbeat without waiting for the disk',
    'a vote in a new term survives a power failure',
  ],
  'raft/persist-before-reply#only-appends': [
    'replies to a heartbeat without waiting for the disk',
    'a vote in a new term survives a power failure',
  ],
  'total-ordering/high-watermark#ignores-fetches-from-outside-the-isr': [
    'hides a record that only the leader has',
    'shows nothing new while the leader is the only in-sync replica',
  ],
  'total-ordering/in-order-delivery#drops-a-message-that-is-far-ahead': [
    'delivers messages that arrive in order',
    'drops a duplicate of a delivered message',
  ],
  'total-ordering/in-order-delivery#recognizes-a-duplicate-by-its-command': [
    'drops a duplicate of a delivered message',
    'drops a duplicate after many other messages',
  ],
  'total-ordering/quorum-commit#sorts-positions-as-text': [
    'counts a follower once, however often it acknowledges',
    'ignores an acknowledgment that a newer one has overtaken',
  ],
};
