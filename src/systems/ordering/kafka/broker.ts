import {
  isTorn,
  note,
  persist,
  send,
  setTimer,
  type Effect,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import {
  advanceHighWatermark,
  becomeLeader,
  rejectPendingRequests,
  partitionDiskKey,
  onFetch,
  onProduce,
  checkLaggingFollowers,
  appendRecord,
  type PartitionReplica,
  type PartitionUpdate,
} from './partition-leader.ts';
import type { FetchResponse, KafkaMessage, PartitionLeaderAndIsr } from './messages.ts';
import { endOfEpoch, type LogRecord } from './records.ts';
import { fetchMaxWaitMs, heartbeatIntervalMs, type TopicConfig } from './topic-config.ts';

export interface BrokerState {
  readonly self: NodeId;
  /** The latest version of the controller's metadata that it knows. 0 if it has received none. */
  readonly metadata: number;
  /** Partition → this broker's copy of it. */
  readonly partitions: readonly PartitionReplica[];
}

type Effects = readonly Effect<KafkaMessage, never>[];
type Result = { readonly state: BrokerState; readonly effects: Effects };

const noLeader: PartitionLeaderAndIsr = { leader: null, leaderEpoch: -1, isr: [], partitionEpoch: -1 };

/** A broker like Kafka's. It leads some partitions and follows the leaders of the others, as the controller decides. */
export function broker(topic: TopicConfig): Program<BrokerState, KafkaMessage, unknown, never> {
  const { controller } = topic;

  /** Sends a follower's fetch request for the next records to its leader. */
  function fetch({ partition, leadership, records, highWatermark }: PartitionReplica, self: NodeId): Effects {
    const { leader, leaderEpoch } = leadership;
    if (leader === null || leader === self) return [];
    const lastEpoch = records.at(-1)?.leaderEpoch ?? null;
    const follower = { leaderEpoch, lastEpoch, highWatermark };
    return [
      send(leader, { kind: 'fetch', partition, offset: records.length, follower }),
      setTimer(`fetch ${partition}`, 2 * fetchMaxWaitMs),
    ];
  }

  function onFetched(
    replica: PartitionReplica,
    self: NodeId,
    from: NodeId,
    response: FetchResponse,
  ): PartitionUpdate {
    const { leadership, records, partition } = replica;
    const isStale =
      replica.leading !== null ||
      leadership.leader !== from ||
      leadership.leaderEpoch !== response.leaderEpoch;
    if (isStale || response.offset !== records.length) return { replica, effects: [] };
    if (response.diverging) {
      // Records that only this log has were never committed, or were lost in an unclean election.
      const localEpochEnd = endOfEpoch(records, response.diverging.epoch);
      const end = Math.min(localEpochEnd.end, response.diverging.end);
      const kept = records.slice(0, end);
      const truncated = { ...replica, records: kept, highWatermark: Math.min(replica.highWatermark, end) };
      return {
        replica: truncated,
        effects: [
          note(`truncates its log of partition ${partition} from ${records.length} records to ${end}`),
          persist(partitionDiskKey(partition), kept, { sync: false }),
          ...fetch(truncated, self),
        ],
      };
    }
    const all = [...records, ...response.records];
    const highWatermark = Math.max(replica.highWatermark, Math.min(response.highWatermark, all.length));
    const extended = { ...replica, records: all, highWatermark };
    return {
      replica: extended,
      effects: [
        ...response.records.map((record) => appendRecord(partition, record)),
        ...fetch(extended, self),
      ],
    };
  }

  function onLeadership(
    before: PartitionReplica,
    leadership: PartitionLeaderAndIsr,
    self: NodeId,
    clock: number,
  ): PartitionUpdate {
    const known = before.leadership;
    if (leadership.partitionEpoch <= known.partitionEpoch) return { replica: before, effects: [] };
    // The controller has decided on the ISR, so no follower is still waiting to join it.
    const leading = before.leading && { ...before.leading, joining: [] };
    const replica = { ...before, leadership, leading };
    if (leadership.leaderEpoch === known.leaderEpoch) return advanceHighWatermark(replica, topic);
    const rejections = rejectPendingRequests(replica);
    if (leadership.leader === self) {
      const begun = becomeLeader(replica, topic, self, clock);
      const leaderNote = note(
        `becomes leader of partition ${replica.partition} in epoch ${leadership.leaderEpoch}`,
      );
      return {
        replica: begun.replica,
        effects: [...rejections, leaderNote, ...begun.effects, setTimer('tend', fetchMaxWaitMs)],
      };
    }
    const following = { ...replica, leading: null };
    return { replica: following, effects: [...rejections, ...fetch(following, self)] };
  }

  const withPartition = (
    state: BrokerState,
    partition: number,
    act: (replica: PartitionReplica) => PartitionUpdate,
  ): Result => {
    const replica = state.partitions[partition];
    if (replica === undefined) return { state, effects: [] };
    const outcome = act(replica);
    const partitions = state.partitions.with(partition, outcome.replica);
    return { state: { ...state, partitions }, effects: outcome.effects };
  };

  const withAll = (state: BrokerState, act: (replica: PartitionReplica) => PartitionUpdate): Result => {
    const outcomes = state.partitions.map(act);
    return {
      state: { ...state, partitions: outcomes.map(({ replica }) => replica) },
      effects: outcomes.flatMap(({ effects }) => effects),
    };
  };

  const onMetadata = (
    state: BrokerState,
    { version, partitions }: KafkaMessage & { kind: 'metadata' },
    clock: number,
  ): Result =>
    withAll({ ...state, metadata: Math.max(state.metadata, version) }, (replica) =>
      onLeadership(replica, partitions[replica.partition]!, state.self, clock),
    );

  return {
    init: (self) => ({
      self,
      metadata: 0,
      partitions: Array.from({ length: topic.partitions }, (_, partition) => ({
        partition,
        leadership: noLeader,
        records: [],
        highWatermark: 0,
        leading: null,
      })),
    }),

    step(state, input): Result {
      const { self } = state;
      switch (input.kind) {
        case 'start': {
          const partitions = state.partitions.map((replica) => ({
            ...replica,
            records: intactRecords(input.disk[partitionDiskKey(replica.partition)]),
          }));
          return {
            state: { ...state, partitions },
            effects: [
              send(controller, { kind: 'register', incarnation: input.clock }),
              setTimer('heartbeat', heartbeatIntervalMs),
            ],
          };
        }
        case 'timer': {
          const [timer, partition] = input.timer.split(' ');
          if (timer === 'heartbeat')
            return {
              state,
              effects: [
                send(controller, { kind: 'heartbeat', metadata: state.metadata }),
                setTimer('heartbeat', heartbeatIntervalMs),
              ],
            };
          if (timer === 'tend') {
            const checked = withAll(state, (replica) => checkLaggingFollowers(replica, topic, input.clock));
            const leads = checked.state.partitions.some(({ leading }) => leading !== null);
            return {
              state: checked.state,
              effects: leads ? [...checked.effects, setTimer('tend', fetchMaxWaitMs)] : checked.effects,
            };
          }
          const replica = state.partitions[Number(partition)];
          return { state, effects: replica && replica.leading === null ? fetch(replica, self) : [] };
        }
        case 'message': {
          const { from, message, clock } = input;
          switch (message.kind) {
            case 'produce':
              return withPartition(state, message.partition, (replica) =>
                onProduce(replica, topic, from, message),
              );
            case 'fetch':
              return withPartition(state, message.partition, (replica) =>
                onFetch(replica, topic, from, message, clock),
              );
            case 'fetched':
              return withPartition(state, message.partition, (replica) =>
                onFetched(replica, self, from, message),
              );
            case 'metadata':
              return onMetadata(state, message, clock);
            default:
              return { state, effects: [] };
          }
        }
        case 'request':
          return { state, effects: [] };
      }
    },
  };
}

/** The records on the disk, up to the first one that a crash has torn. */
function intactRecords(kept: unknown): readonly LogRecord[] {
  const records = (kept ?? []) as readonly LogRecord[];
  const torn = records.findIndex(isTorn);
  return torn < 0 ? records : records.slice(0, torn);
}
