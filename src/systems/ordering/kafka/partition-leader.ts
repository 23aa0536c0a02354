import { append, send, type Effect, type NodeId } from '../../../sim/index.ts';
import type {
  FetchRequest,
  FetchResponse,
  KafkaMessage,
  PartitionLeaderAndIsr,
  ProduceError,
} from './messages.ts';
import { endOfEpoch, deduplicatedOffset, type LogRecord } from './records.ts';
import type { TopicConfig } from './topic-config.ts';

/** One broker's replica of a partition. */
export interface PartitionReplica {
  readonly partition: number;
  readonly leadership: PartitionLeaderAndIsr;
  /** Offset → record. The log end offset is the length of the list. */
  readonly records: readonly LogRecord[];
  /** Every in-sync replica has all records below this offset, and consumers may read them. */
  readonly highWatermark: number;
  /** `null` on a follower. */
  readonly leaderState: PartitionLeaderState | null;
}

export interface PartitionLeaderState {
  /** The log end offset when this broker began to lead. */
  readonly epochStartOffset: number;
  readonly followers: Readonly<Record<NodeId, FollowerFetchState>>;
  /**
   * Followers that the leader has asked the controller to add to the ISR. Until the controller responds, they
   * may already be in it, so a record is committed only if they have it too (Kafka's “maximal ISR”, KIP-497).
   */
  readonly joining: readonly NodeId[];
  /** Requests with `acks=all` that wait for the high watermark. */
  readonly pendingAcks: readonly PendingAck[];
  /** Fetches that wait for new records. */
  readonly parked: readonly ParkedFetch[];
}

/** A follower's replication progress, as its leader tracks it. */
export interface FollowerFetchState {
  readonly logEndOffset: number;
  /** When it last had every record of the leader. */
  readonly caughtUpAt: number;
  readonly fetchedAt: number;
  /** The leader's log end offset at that fetch. */
  readonly endAtFetch: number;
}

interface PendingAck {
  readonly producer: NodeId;
  readonly correlationId: string;
  readonly offset: number;
}

interface ParkedFetch extends FetchRequest {
  readonly from: NodeId;
}

export interface PartitionUpdate {
  readonly replica: PartitionReplica;
  readonly effects: readonly Effect<KafkaMessage, never>[];
}

/** Makes this broker the leader. Its followers' offsets are unknown until they fetch. */
export function becomeLeader(
  replica: PartitionReplica,
  topic: TopicConfig,
  self: NodeId,
  clock: number,
): PartitionUpdate {
  const epochStartOffset = replica.records.length;
  const initial = { logEndOffset: 0, caughtUpAt: clock, fetchedAt: clock, endAtFetch: epochStartOffset };
  const followers = Object.fromEntries(
    topic.brokers.filter((broker) => broker !== self).map((broker) => [broker, initial]),
  );
  return advanceHighWatermark(
    { ...replica, leaderState: { epochStartOffset, followers, joining: [], pendingAcks: [], parked: [] } },
    topic,
  );
}

export function onProduce(
  replica: PartitionReplica,
  topic: TopicConfig,
  producer: NodeId,
  request: KafkaMessage & { kind: 'produce' },
): PartitionUpdate {
  const { leaderState, leadership, records, partition } = replica;
  const { acks, correlationId, record } = request;
  const reject = (error: ProduceError): PartitionUpdate => ({
    replica,
    effects: acks === 0 ? [] : [produceResponse(replica, producer, correlationId, { error })],
  });
  if (leaderState === null) return reject('NOT_LEADER_OR_FOLLOWER');
  // Only acks=all depends on the number of in-sync replicas.
  if (acks === 'all' && leadership.isr.length < topic.minInsyncReplicas) return reject('NOT_ENOUGH_REPLICAS');
  const offset = deduplicatedOffset(records, record.producer);
  if (offset === null) return reject('OUT_OF_ORDER_SEQUENCE_NUMBER');

  const appended: LogRecord = { ...record, leaderEpoch: leadership.leaderEpoch };
  const isNew = offset === records.length;
  // With 'all', the producer is acknowledged when every in-sync replica has the record.
  const pendingAcks =
    acks === 'all'
      ? [...leaderState.pendingAcks, { producer, correlationId, offset }]
      : leaderState.pendingAcks;
  // With 1, it's acknowledged now, and with 0 never.
  const acknowledgments = acks === 1 ? [produceResponse(replica, producer, correlationId, { offset })] : [];
  const extended: PartitionReplica = {
    ...replica,
    records: isNew ? [...records, appended] : records,
    leaderState: { ...leaderState, pendingAcks },
  };
  const advanced = advanceHighWatermark(extended, topic);
  return {
    replica: advanced.replica,
    effects: [...(isNew ? [appendRecord(partition, appended)] : []), ...acknowledgments, ...advanced.effects],
  };
}

export function onFetch(
  replica: PartitionReplica,
  topic: TopicConfig,
  from: NodeId,
  fetch: FetchRequest,
  clock: number,
): PartitionUpdate {
  const { leaderState, leadership, records, partition } = replica;
  const { follower, offset } = fetch;
  if (leaderState === null || (follower && follower.leaderEpoch !== leadership.leaderEpoch))
    return { replica, effects: [fetchResponse(replica, from, fetch, { error: 'NOT_LEADER_OR_FOLLOWER' })] };
  if (follower?.lastEpoch != null) {
    const epochEnd = endOfEpoch(records, follower.lastEpoch);
    if (epochEnd.epoch !== follower.lastEpoch || epochEnd.end < offset)
      return { replica, effects: [fetchResponse(replica, from, fetch, { diverging: epochEnd })] };
  }
  if (offset > records.length)
    return { replica, effects: [fetchResponse(replica, from, fetch, { error: 'OFFSET_OUT_OF_RANGE' })] };
  if (!follower) return park(replica, from, fetch);

  const before = leaderState.followers[from]!;
  const caughtUpAt =
    offset >= records.length ? clock : offset >= before.endAtFetch ? before.fetchedAt : before.caughtUpAt;
  const progress = { logEndOffset: offset, caughtUpAt, fetchedAt: clock, endAtFetch: records.length };
  const updated = {
    ...replica,
    leaderState: { ...leaderState, followers: { ...leaderState.followers, [from]: progress } },
  };
  const advanced = advanceHighWatermark(updated, topic);
  // A follower is in sync if it has every record below the high watermark, and every record from earlier
  // leader epochs.
  const inSync = offset >= Math.max(advanced.replica.highWatermark, leaderState.epochStartOffset);
  const shouldJoin = inSync && !maximalIsr(advanced.replica).includes(from);
  const joined = shouldJoin ? markJoining(advanced.replica, from) : advanced.replica;
  const parked = park(joined, from, fetch);
  return {
    replica: parked.replica,
    effects: [
      ...advanced.effects,
      ...parked.effects,
      ...(shouldJoin ? [alterIsr(topic, partition, leadership, maximalIsr(joined))] : []),
    ],
  };
}

/**
 * Runs periodically. Requests the removal of lagging followers from the ISR, and responds to every parked
 * fetch.
 */
export function checkLaggingFollowers(
  replica: PartitionReplica,
  topic: TopicConfig,
  clock: number,
): PartitionUpdate {
  const { leaderState, leadership, partition } = replica;
  if (leaderState === null) return { replica, effects: [] };
  const isr = maximalIsr(replica).filter((broker) => {
    const progress = leaderState.followers[broker];
    return progress === undefined || clock - progress.caughtUpAt <= topic.replicaLagTimeMax;
  });
  // Repeat a request to which the controller hasn't responded, because it may have been lost.
  const needsIsrChange = isr.length < leadership.isr.length || leaderState.joining.length > 0;
  return {
    replica: { ...replica, leaderState: { ...leaderState, parked: [] } },
    effects: [
      ...leaderState.parked.map((fetch) => fetchResponse(replica, fetch.from, fetch)),
      ...(needsIsrChange ? [alterIsr(topic, partition, leadership, isr)] : []),
    ],
  };
}

/**
 * Rejects every waiting producer and fetch when this broker stops leading, so that they retry at another
 * broker.
 */
export function rejectPendingRequests(replica: PartitionReplica): readonly Effect<KafkaMessage, never>[] {
  const error = 'NOT_LEADER_OR_FOLLOWER';
  const { pendingAcks = [], parked = [] } = replica.leaderState ?? {};
  return [
    ...pendingAcks.map(({ producer, correlationId }) =>
      produceResponse(replica, producer, correlationId, { error }),
    ),
    ...parked.map((fetch) => fetchResponse(replica, fetch.from, fetch, { error })),
  ];
}

/**
 * Advances the high watermark as far as the in-sync replicas allow, and responds to the producers and fetches
 * that waited for it.
 */
export function advanceHighWatermark(replica: PartitionReplica, topic: TopicConfig): PartitionUpdate {
  const { leaderState, leadership, records } = replica;
  if (leaderState === null) return { replica, effects: [] };
  const endOffsets = maximalIsr(replica).map(
    (broker) => leaderState.followers[broker]?.logEndOffset ?? records.length,
  );
  const isUnderMinIsr = leadership.isr.length < topic.minInsyncReplicas;
  const highWatermark = isUnderMinIsr
    ? replica.highWatermark
    : Math.max(replica.highWatermark, Math.min(...endOffsets));

  const advanced = { ...replica, highWatermark };
  const acked = leaderState.pendingAcks.filter(({ offset }) => offset < highWatermark);
  const ready = leaderState.parked.filter((fetch) => hasNewData(advanced, fetch));
  return {
    replica: {
      ...advanced,
      leaderState: {
        ...leaderState,
        pendingAcks: leaderState.pendingAcks.filter((each) => !acked.includes(each)),
        parked: leaderState.parked.filter((each) => !ready.includes(each)),
      },
    },
    effects: [
      ...acked.map(({ producer, correlationId, offset }) =>
        produceResponse(advanced, producer, correlationId, { offset }),
      ),
      ...ready.map((fetch) => fetchResponse(advanced, fetch.from, fetch)),
    ],
  };
}

const maximalIsr = ({ leadership: { isr }, leaderState }: PartitionReplica): readonly NodeId[] => [
  ...isr,
  ...(leaderState?.joining ?? []),
];

const markJoining = (replica: PartitionReplica, follower: NodeId): PartitionReplica => {
  const leaderState = replica.leaderState!;
  return { ...replica, leaderState: { ...leaderState, joining: [...leaderState.joining, follower] } };
};

const hasNewData = (
  { records, highWatermark }: PartitionReplica,
  { follower, offset }: FetchRequest,
): boolean =>
  follower ? offset < records.length || follower.highWatermark < highWatermark : offset < highWatermark;

/**
 * Responds to a fetch immediately if there's new data, and otherwise parks it (long polling). Each node has
 * at most one parked fetch.
 */
function park(replica: PartitionReplica, from: NodeId, fetch: FetchRequest): PartitionUpdate {
  const leaderState = replica.leaderState!;
  const parked = leaderState.parked.filter((other) => other.from !== from);
  const isReady = hasNewData(replica, fetch);
  return {
    replica: {
      ...replica,
      leaderState: { ...leaderState, parked: isReady ? parked : [...parked, { ...fetch, from }] },
    },
    effects: isReady ? [fetchResponse(replica, from, fetch)] : [],
  };
}

function fetchResponse(
  { partition, records, highWatermark, leadership }: PartitionReplica,
  to: NodeId,
  { offset, follower }: FetchRequest,
  { error = null, diverging = null }: Partial<Pick<FetchResponse, 'error' | 'diverging'>> = {},
): Effect<KafkaMessage, never> {
  const isOk = error === null && diverging === null;
  return send<FetchResponse>(to, {
    kind: 'fetched',
    partition,
    offset,
    error,
    // Consumers may not read records from the high watermark onwards, because these could still be lost with the leader.
    records: isOk ? records.slice(offset, follower ? undefined : Math.max(offset, highWatermark)) : [],
    highWatermark,
    logEndOffset: records.length,
    leaderEpoch: leadership.leaderEpoch,
    diverging,
    leader: leadership.leader,
  });
}

const produceResponse = (
  { partition, leadership: { leader } }: PartitionReplica,
  to: NodeId,
  correlationId: string,
  { error = null, offset = null }: { readonly error?: ProduceError | null; readonly offset?: number | null },
): Effect<KafkaMessage, never> =>
  send(to, { kind: 'produced', partition, correlationId, error, offset, leader });

const alterIsr = (
  { controller }: TopicConfig,
  partition: number,
  { leaderEpoch, partitionEpoch }: PartitionLeaderAndIsr,
  isr: readonly NodeId[],
): Effect<KafkaMessage, never> =>
  send(controller, { kind: 'alter-isr', partition, leaderEpoch, partitionEpoch, isr });

/** Writes a record without a sync, because Kafka relies on replicas and not on `fsync`. The operating system writes it to disk later. */
export const appendRecord = (partition: number, record: LogRecord): Effect<KafkaMessage, never> =>
  append(partitionDiskKey(partition), record, { sync: false });

export const partitionDiskKey = (partition: number): string => `partition ${partition}`;
