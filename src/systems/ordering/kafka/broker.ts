import { note, persist, send, setTimer, type Effect, type NodeId, type Program } from '../../../sim/index.ts';
import { intactRecords } from '../../../sim/world/disk.ts';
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
  readonly metadataVersion: number;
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
      replica.leaderState !== null ||
      leadership.leader !== from ||
      leadership.leaderEpoch !== response.leaderEpoch;
    if (isStale || response.offset !== records.length) return { replica, effects: [] };
    if (response.diverging) {
      // Records that only this log has were never committed, or were lost in an unclean election.
      const localEpochEnd = endOfEpoch(records, response.diverging.epoch);
      const end = Math.min(localEpochEnd.end, response.diverging.end);
      const retained = records.slice(0, end);
      const truncated = {
        ...replica,
        records: retained,
        highWatermark: Math.min(replica.highWatermark, end),
      };
      return {
        replica: truncated,
        effects: [
          note(`truncates its log of partition ${partition} from ${records.length} records to ${end}`),
          persist(partitionDiskKey(partition), retained, { sync: false }),
          ...fetch(truncated, self),
        ],
      };
    }
    const merged = [...records, ...response.records];
    const highWatermark = Math.max(replica.highWatermark, Math.min(response.highWatermark, merged.length));
    const extended = { ...replica, records: merged, highWatermark };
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
    const previous = before.leadership;
    if (leadership.partitionEpoch <= previous.partitionEpoch) return { replica: before, effects: [] };
    // The controller has decided on the ISR, so no follower is still waiting to join it.
    const leaderState = before.leaderState && { ...before.leaderState, joining: [] };
    const replica = { ...before, leadership, leaderState };
    if (leadership.leaderEpoch === previous.leaderEpoch) return advanceHighWatermark(replica, topic);
    const rejections = rejectPendingRequests(replica);
    if (leadership.leader === self) {
      const promoted = becomeLeader(replica, topic, self, clock);
      const leaderNote = note(
        `becomes leader of partition ${replica.partition} in epoch ${leadership.leaderEpoch}`,
      );
      return {
        replica: promoted.replica,
        effects: [...rejections, leaderNote, ...promoted.effects, setTimer('isr-check', fetchMaxWaitMs)],
      };
    }
    const follower = { ...replica, leaderState: null };
    return { replica: follower, effects: [...rejections, ...fetch(follower, self)] };
  }

  const updatePartition = (
    state: BrokerState,
    partition: number,
    update: (replica: PartitionReplica) => PartitionUpdate,
  ): Result => {
    const replica = state.partitions[partition];
    if (replica === undefined) return { state, effects: [] };
    const outcome = update(replica);
    const partitions = state.partitions.with(partition, outcome.replica);
    return { state: { ...state, partitions }, effects: outcome.effects };
  };

  const updateAll = (state: BrokerState, update: (replica: PartitionReplica) => PartitionUpdate): Result => {
    const outcomes = state.partitions.map(update);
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
    updateAll({ ...state, metadataVersion: Math.max(state.metadataVersion, version) }, (replica) =>
      onLeadership(replica, partitions[replica.partition]!, state.self, clock),
    );

  return {
    init: (self) => ({
      self,
      metadataVersion: 0,
      partitions: Array.from({ length: topic.partitions }, (_, partition) => ({
        partition,
        leadership: noLeader,
        records: [],
        highWatermark: 0,
        leaderState: null,
      })),
    }),

    step(state, input): Result {
      const { self } = state;
      switch (input.kind) {
        case 'start': {
          const partitions = state.partitions.map((replica) => ({
            ...replica,
            records: intactRecords<LogRecord>(input.disk, partitionDiskKey(replica.partition)),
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
                send(controller, { kind: 'heartbeat', metadataVersion: state.metadataVersion }),
                setTimer('heartbeat', heartbeatIntervalMs),
              ],
            };
          if (timer === 'isr-check') {
            const checked = updateAll(state, (replica) => checkLaggingFollowers(replica, topic, input.clock));
            const isLeader = checked.state.partitions.some(({ leaderState }) => leaderState !== null);
            return {
              state: checked.state,
              effects: isLeader
                ? [...checked.effects, setTimer('isr-check', fetchMaxWaitMs)]
                : checked.effects,
            };
          }
          const replica = state.partitions[Number(partition)];
          return { state, effects: replica && replica.leaderState === null ? fetch(replica, self) : [] };
        }
        case 'message': {
          const { from, message, clock } = input;
          switch (message.kind) {
            case 'produce':
              return updatePartition(state, message.partition, (replica) =>
                onProduce(replica, topic, from, message),
              );
            case 'fetch':
              return updatePartition(state, message.partition, (replica) =>
                onFetch(replica, topic, from, message, clock),
              );
            case 'fetched':
              return updatePartition(state, message.partition, (replica) =>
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
