import type { Demo } from './demo.ts';
import addressChangeByArchitecture from './address-change-by-architecture.ts';
import authorizationHold from './authorization-hold.ts';
import backPressureRetry from './back-pressure-retry.ts';
import clientSessions from './client-sessions.ts';
import clockReadDuringReplay from './clock-read-during-replay.ts';
import commitFromEarlierTerm from './commit-from-earlier-term.ts';
import commitWithoutQuorum from './commit-without-quorum.ts';
import crashOrPartition from './crash-or-partition.ts';
import cryptoShredding from './crypto-shredding.ts';
import delayedDuplicateRequest from './delayed-duplicate-request.ts';
import divergenceDigest from './divergence-digest.ts';
import duplicateEmailAfterFailover from './duplicate-email-after-failover.ts';
import electionRestriction from './election-restriction.ts';
import forcedReconfiguration from './forced-reconfiguration.ts';
import idempotencyKeyExpiry from './idempotency-key-expiry.ts';
import kafkaAcks from './kafka-acks.ts';
import laggingReplicaComparison from './lagging-replica-comparison.ts';
import lamportTimestampOrder from './lamport-timestamp-order.ts';
import localClockDeadline from './local-clock-deadline.ts';
import logCompaction from './log-compaction.ts';
import logConsistencyCheck from './log-consistency-check.ts';
import membershipChange from './membership-change.ts';
import optimisticConcurrency from './optimistic-concurrency.ts';
import outboxPollingGap from './outbox-polling-gap.ts';
import preVote from './pre-vote.ts';
import readModelLag from './read-model-lag.ts';
import retryAfterFailover from './retry-after-failover.ts';
import retryStorm from './retry-storm.ts';
import rollingUpgrade from './rolling-upgrade.ts';
import sagaCoordinatorCrash from './saga-coordinator-crash.ts';
import sideEffectOnReplay from './side-effect-on-replay.ts';
import slowLeaderDisk from './slow-leader-disk.ts';
import snapshotWithoutIdempotencyKeys from './snapshot-without-idempotency-keys.ts';
import snapshotWithoutReservations from './snapshot-without-reservations.ts';
import splitVote from './split-vote.ts';
import staleFollowerRead from './stale-follower-read.ts';
import staleLeaderRead from './stale-leader-read.ts';
import staleLocalCopy from './stale-local-copy.ts';
import stalledAeronElection from './stalled-aeron-election.ts';
import temporalQuery from './temporal-query.ts';
import thinEventProducerCrash from './thin-event-producer-crash.ts';
import transientDivergence from './transient-divergence.ts';
import unsyncedWrites from './unsynced-writes.ts';
import writeSkew from './write-skew.ts';

/** Every demo, keyed by its file name, which lessons use in `<Demo name>`. */
export const demos: Readonly<Record<string, Demo>> = {
  'address-change-by-architecture': addressChangeByArchitecture,
  'authorization-hold': authorizationHold,
  'back-pressure-retry': backPressureRetry,
  'client-sessions': clientSessions,
  'clock-read-during-replay': clockReadDuringReplay,
  'commit-from-earlier-term': commitFromEarlierTerm,
  'commit-without-quorum': commitWithoutQuorum,
  'crash-or-partition': crashOrPartition,
  'crypto-shredding': cryptoShredding,
  'delayed-duplicate-request': delayedDuplicateRequest,
  'divergence-digest': divergenceDigest,
  'duplicate-email-after-failover': duplicateEmailAfterFailover,
  'election-restriction': electionRestriction,
  'forced-reconfiguration': forcedReconfiguration,
  'idempotency-key-expiry': idempotencyKeyExpiry,
  'kafka-acks': kafkaAcks,
  'lagging-replica-comparison': laggingReplicaComparison,
  'lamport-timestamp-order': lamportTimestampOrder,
  'local-clock-deadline': localClockDeadline,
  'log-compaction': logCompaction,
  'log-consistency-check': logConsistencyCheck,
  'membership-change': membershipChange,
  'optimistic-concurrency': optimisticConcurrency,
  'outbox-polling-gap': outboxPollingGap,
  'pre-vote': preVote,
  'read-model-lag': readModelLag,
  'retry-after-failover': retryAfterFailover,
  'retry-storm': retryStorm,
  'rolling-upgrade': rollingUpgrade,
  'saga-coordinator-crash': sagaCoordinatorCrash,
  'side-effect-on-replay': sideEffectOnReplay,
  'slow-leader-disk': slowLeaderDisk,
  'snapshot-without-idempotency-keys': snapshotWithoutIdempotencyKeys,
  'snapshot-without-reservations': snapshotWithoutReservations,
  'split-vote': splitVote,
  'stale-follower-read': staleFollowerRead,
  'stale-leader-read': staleLeaderRead,
  'stale-local-copy': staleLocalCopy,
  'stalled-aeron-election': stalledAeronElection,
  'temporal-query': temporalQuery,
  'thin-event-producer-crash': thinEventProducerCrash,
  'transient-divergence': transientDivergence,
  'unsynced-writes': unsyncedWrites,
  'write-skew': writeSkew,
};
