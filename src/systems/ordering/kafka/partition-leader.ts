import { send, type Effect, type NodeId } from '../../../sim/index.ts';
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
  readonly leading: PartitionLeaderState | null;
}

export interface PartitionLeaderState {
  /** The log end offset when this broker began to lead. */
  readonly since: number;
  readonly followers: Readonly<Record<NodeId, FollowerFetchState>>;
  /**
   * Followers that the leader has asked the controller to add to the ISR. Until the controller responds, they
   * may already be in it, so a record is committed only if they have it too (Kafka's “maximal ISR”, KIP-497).
   */
  readonly joining: readonly NodeId[];
  /** Requests with `acks=all` that wait for the high watermark. */
  readonly waiting: readonly WaitingProducer[];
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

interface WaitingProducer {
  readonly producer: NodeId;
  readonly correlation: string;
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
  const since = replica.records.length;
  const unknown = { logEndOffset: 0, caughtUpAt: clock, fetchedAt: clock, endAtFetch: since };
  const followers = Object.fromEntries(
    topic.brokers.filter((broker) => broker !== self).map((broker) => [broker, unknown]),
  );
  return advanceHighWatermark(
    { ...replica, leading: { since, followers, joining: [], waiting: [], parked: [] } },
    topic,
  );
}

export function onProduce(
  replica: PartitionReplica,
  topic: TopicConfig,
  producer: NodeId,
  request: KafkaMessage & { kind: 'produce' },
): PartitionUpdate {
  const { leading, leadership, records, partition } = replica;
  const { acks, correlation, record } = request;
  const reject = (error: ProduceError): PartitionUpdate => ({
    replica,
    effects: acks === 0 ? [] : [produceResponse(replica, producer, correlation, { error })],
  });
  if (leading === null) return reject('NOT_LEADER_OR_FOLLOWER');
  // Only acks=all depends on the number of in-sync replicas.
  if (acks === 'all' && leadership.isr.length < topic.minInsyncReplicas) return reject('NOT_ENOUGH_REPLICAS');
  const offset = deduplicatedOffset(records, record.producer);
  if (offset === null) return reject('OUT_OF_ORDER_SEQUENCE_NUMBER');

  const appended: LogRecord = { ...record, leaderEpoch: leadership.leaderEpoch };
  const isNew = offset === records.length;
  // With 'all', the producer is acknowledged when every in-sync replica has the record.
  const waiting = acks === 'all' ? [...leading.waiting, { producer, correlation, offset }] : leading.waiting;
  // With 1, it's acknowledged now, and with 0 never.
  const acknowledgments = acks === 1 ? [produceResponse(replica, producer, correlation, { offset })] : [];
  const extended: PartitionReplica = {
    ...replica,
    records: isNew ? [...records, appended] : records,
    leading: { ...leading, waiting },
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
  const { leading, leadership, records, partition } = replica;
  const { follower, offset } = fetch;
  if (leading === null || (follower && follower.leaderEpoch !== leadership.leaderEpoch))
    return { replica, effects: [fetchResponse(replica, from, fetch, { error: 'NOT_LEADER_OR_FOLLOWER' })] };
  if (follower?.lastEpoch != null) {
    const known = endOfEpoch(records, follower.lastEpoch);
    if (known.epoch !== follower.lastEpoch || known.end < offset)
      return { replica, effects: [fetchResponse(replica, from, fetch, { diverging: known })] };
  }
  if (offset > records.length)
    return { replica, effects: [fetchResponse(replica, from, fetch, { error: 'OFFSET_OUT_OF_RANGE' })] };
  if (!follower) return park(replica, from, fetch);

  const before = leading.followers[from]!;
  const caughtUpAt =
    offset >= records.length ? clock : offset >= before.endAtFetch ? before.fetchedAt : before.caughtUpAt;
  const progress = { logEndOffset: offset, caughtUpAt, fetchedAt: clock, endAtFetch: records.length };
  const noted = {
    ...replica,
    leading: { ...leading, followers: { ...leading.followers, [from]: progress } },
  };
  const advanced = advanceHighWatermark(noted, topic);
  // A follower is in sync if it has every record below the high watermark, and every record from earlier
  // leader epochs.
  const inSync = offset >= Math.max(advanced.replica.highWatermark, leading.since);
  const joins = inSync && !maximalIsr(advanced.replica).includes(from);
  const joined = joins ? markJoining(advanced.replica, from) : advanced.replica;
  const parked = park(joined, from, fetch);
  return {
    replica: parked.replica,
    effects: [
      ...advanced.effects,
      ...parked.effects,
      ...(joins ? [alterIsr(topic, partition, leadership, maximalIsr(joined))] : []),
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
  const { leading, leadership, partition } = replica;
  if (leading === null) return { replica, effects: [] };
  const isr = maximalIsr(replica).filter((broker) => {
    const progress = leading.followers[broker];
    return progress === undefined || clock - progress.caughtUpAt <= topic.replicaLagTimeMax;
  });
  // Repeat a request to which the controller hasn't responded, because it may have been lost.
  const needsIsrChange = isr.length < leadership.isr.length || leading.joining.length > 0;
  return {
    replica: { ...replica, leading: { ...leading, parked: [] } },
    effects: [
      ...leading.parked.map((fetch) => fetchResponse(replica, fetch.from, fetch)),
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
  const { waiting = [], parked = [] } = replica.leading ?? {};
  return [
    ...waiting.map(({ producer, correlation }) => produceResponse(replica, producer, correlation, { error })),
    ...parked.map((fetch) => fetchResponse(replica, fetch.from, fetch, { error })),
  ];
}

/**
 * Advances the high watermark as far as the in-sync replicas allow, and responds to the producers and fetches
 * that waited for it.
 */
export function advanceHighWatermark(replica: PartitionReplica, topic: TopicConfig): PartitionUpdate {
  const { leading, leadership, records } = replica;
  if (leading === null) return { replica, effects: [] };
  const ends = maximalIsr(replica).map((broker) => leading.followers[broker]?.logEndOffset ?? records.length);
  const held = leadership.isr.length < topic.minInsyncReplicas;
  const highWatermark = held ? replica.highWatermark : Math.max(replica.highWatermark, Math.min(...ends));

  const moved = { ...replica, highWatermark };
  const done = leading.waiting.filter(({ offset }) => offset < highWatermark);
  const ready = leading.parked.filter((fetch) => hasNewData(moved, fetch));
  return {
    replica: {
      ...moved,
      leading: {
        ...leading,
        waiting: leading.waiting.filter((each) => !done.includes(each)),
        parked: leading.parked.filter((each) => !ready.includes(each)),
      },
    },
    effects: [
      ...done.map(({ producer, correlation, offset }) =>
        produceResponse(moved, producer, correlation, { offset }),
      ),
      ...ready.map((fetch) => fetchResponse(moved, fetch.from, fetch)),
    ],
  };
}

const maximalIsr = ({ leadership: { isr }, leading }: PartitionReplica): readonly NodeId[] => [
  ...isr,
  ...(leading?.joining ?? []),
];

const markJoining = (replica: PartitionReplica, follower: NodeId): PartitionReplica => {
  const leading = replica.leading!;
  return { ...replica, leading: { ...leading, joining: [...leading.joining, follower] } };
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
  const leading = replica.leading!;
  const parked = leading.parked.filter((other) => other.from !== from);
  const isReady = hasNewData(replica, fetch);
  return {
    replica: {
      ...replica,
      leading: { ...leading, parked: isReady ? parked : [...parked, { ...fetch, from }] },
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
  correlation: string,
  { error = null, offset = null }: { readonly error?: ProduceError | null; readonly offset?: number | null },
): Effect<KafkaMessage, never> =>
  send(to, { kind: 'produced', partition, correlation, error, offset, leader });

const alterIsr = (
  { controller }: TopicConfig,
  partition: number,
  { leaderEpoch, partitionEpoch }: PartitionLeaderAndIsr,
  isr: readonly NodeId[],
): Effect<KafkaMessage, never> =>
  send(controller, { kind: 'alter-isr', partition, leaderEpoch, partitionEpoch, isr });

/** Writes a record without a sync, because Kafka relies on replicas and not on `fsync`. The operating system writes it to disk later. */
export const appendRecord = (partition: number, record: LogRecord): Effect<KafkaMessage, never> => ({
  kind: 'append',
  key: partitionDiskKey(partition),
  record,
  sync: false,
});

export const partitionDiskKey = (partition: number): string => `partition ${partition}`;
