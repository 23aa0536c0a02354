import {
  note,
  persist,
  sendAll,
  send,
  setTimer,
  type Effect,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import type { KafkaMessage, PartitionLeaderAndIsr } from './messages.ts';
import type { TopicConfig } from './topic-config.ts';

export interface ControllerState {
  /** The metadata version, which increases with every change. */
  readonly version: number;
  readonly partitions: readonly PartitionLeaderAndIsr[];
  /** Broker with a live session → the time of its last message. */
  readonly sessions: Readonly<Record<NodeId, number>>;
  /** Broker → the incarnation that last registered. */
  readonly incarnations: Readonly<Record<NodeId, number>>;
}

type Effects = readonly Effect<KafkaMessage, never>[];
type Result = { readonly state: ControllerState; readonly effects: Effects };

/**
 * Decides which broker leads each partition, and which are in sync. In Kafka, the controller is a separate group of nodes that agree with
 * KRaft, a variant of Raft. Here it is a single node that must not fail.
 */
export function controller(topic: TopicConfig): Program<ControllerState, KafkaMessage, unknown, never> {
  const { brokers } = topic;

  /** Changes some partitions, and sends the new metadata to every broker. */
  function updatePartitions(
    state: ControllerState,
    update: (leadership: PartitionLeaderAndIsr, partition: number) => PartitionLeaderAndIsr,
    notes: Effects = [],
  ): Result {
    const partitions = state.partitions.map(update);
    if (partitions.every((each, index) => each === state.partitions[index])) return { state, effects: [] };
    const version = state.version + 1;
    return {
      state: { ...state, version, partitions },
      effects: [
        persist('metadata', { version, partitions }),
        ...notes,
        ...sendAll(brokers, { kind: 'metadata', version, partitions } as const),
      ],
    };
  }

  /** The leadership of a partition when only these brokers are alive. */
  function elect(
    leadership: PartitionLeaderAndIsr,
    partition: number,
    alive: readonly NodeId[],
  ): PartitionLeaderAndIsr {
    const inSync = leadership.isr.filter((broker) => alive.includes(broker));
    // The last in-sync broker stays in the ISR even when it is down, because only it has every committed record.
    const isr = inSync.length > 0 ? inSync : leadership.isr.slice(-1);
    const candidates = preferredLeaders(partition).filter((broker) => inSync.includes(broker));
    const isLeaderInSync = leadership.leader !== null && inSync.includes(leadership.leader);
    const leader = isLeaderInSync ? leadership.leader : (candidates[0] ?? null);
    if (leader === null && topic.uncleanLeaderElection && alive.length > 0) {
      const chosen = preferredLeaders(partition).find((broker) => alive.includes(broker))!;
      return nextLeadership(leadership, chosen, [chosen]);
    }
    return nextLeadership(leadership, leader, isr);
  }

  const nextLeadership = (
    before: PartitionLeaderAndIsr,
    leader: NodeId | null,
    isr: readonly NodeId[],
  ): PartitionLeaderAndIsr => {
    const sameIsr = isr.length === before.isr.length && isr.every((broker) => before.isr.includes(broker));
    if (leader === before.leader && sameIsr) return before;
    return {
      leader,
      leaderEpoch: before.leaderEpoch + (leader === before.leader ? 0 : 1),
      isr,
      partitionEpoch: before.partitionEpoch + 1,
    };
  };

  /** The brokers in the order in which they should lead this partition. The first one differs from partition to partition. */
  const preferredLeaders = (partition: number): readonly NodeId[] =>
    brokers.map((_, index) => brokers[(partition + index) % brokers.length]!);

  function expireSessions(state: ControllerState, failed: readonly NodeId[]): Result {
    const sessions = Object.fromEntries(
      Object.entries(state.sessions).filter(([broker]) => !failed.includes(broker)),
    );
    const notes = failed.map((broker) => note(`considers ${broker} failed`));
    return updatePartitions(
      { ...state, sessions },
      (leadership, partition) => elect(leadership, partition, Object.keys(sessions)),
      notes,
    );
  }

  function renewSession(state: ControllerState, broker: NodeId, clock: number): Result {
    const sessions = { ...state.sessions, [broker]: clock };
    if (broker in state.sessions) return { state: { ...state, sessions }, effects: [] };
    return updatePartitions({ ...state, sessions }, (leadership, partition) =>
      leadership.leader === null ? elect(leadership, partition, Object.keys(sessions)) : leadership,
    );
  }

  function onRegister(state: ControllerState, broker: NodeId, incarnation: number, clock: number): Result {
    const previous = state.incarnations[broker];
    const registered = { ...state, incarnations: { ...state.incarnations, [broker]: incarnation } };
    if (previous === incarnation || (previous === undefined && broker in state.sessions))
      return renewSession(registered, broker, clock);
    // The broker restarted before its session expired, and has lost its in-memory state, so end the old
    // session first.
    const expired =
      broker in state.sessions ? expireSessions(registered, [broker]) : { state: registered, effects: [] };
    const renewed = renewSession(expired.state, broker, clock);
    return { state: renewed.state, effects: [...expired.effects, ...renewed.effects] };
  }

  const sendMetadata = (state: ControllerState, broker: NodeId): Effects => [
    send(broker, { kind: 'metadata', version: state.version, partitions: state.partitions }),
  ];

  return {
    init: () => ({
      version: 1,
      partitions: Array.from({ length: topic.partitions }, (_, partition) => ({
        leader: preferredLeaders(partition)[0]!,
        leaderEpoch: 0,
        isr: preferredLeaders(partition),
        partitionEpoch: 0,
      })),
      sessions: {},
      incarnations: {},
    }),

    step(state, input): Result {
      switch (input.kind) {
        case 'start': {
          const stored = input.disk['metadata'] as
            | Pick<ControllerState, 'version' | 'partitions'>
            | undefined;
          const sessions = Object.fromEntries(brokers.map((broker) => [broker, input.clock]));
          return {
            state: { ...state, ...stored, sessions },
            effects: [setTimer('sessions', Math.ceil(topic.brokerSessionTimeout / 3))],
          };
        }
        case 'timer': {
          const expired = Object.entries(state.sessions).flatMap(([broker, lastSeenAt]) =>
            input.clock - lastSeenAt > topic.brokerSessionTimeout ? [broker] : [],
          );
          const result = expired.length > 0 ? expireSessions(state, expired) : { state, effects: [] };
          return {
            state: result.state,
            effects: [...result.effects, setTimer('sessions', Math.ceil(topic.brokerSessionTimeout / 3))],
          };
        }
        case 'message': {
          const { from, message, clock } = input;
          if (message.kind === 'register') {
            const result = onRegister(state, from, message.incarnation, clock);
            return { state: result.state, effects: [...result.effects, ...sendMetadata(result.state, from)] };
          }
          if (message.kind === 'heartbeat') {
            const result = renewSession(state, from, clock);
            const isStale = message.metadataVersion < result.state.version && result.effects.length === 0;
            return {
              state: result.state,
              effects: [...result.effects, ...(isStale ? sendMetadata(result.state, from) : [])],
            };
          }
          if (message.kind !== 'alter-isr') return { state, effects: [] };
          const { partition, leaderEpoch, partitionEpoch } = message;
          const current = state.partitions[partition]!;
          const isr = message.isr.filter((broker) => broker in state.sessions);
          const isCurrent =
            current.leader === from &&
            current.leaderEpoch === leaderEpoch &&
            current.partitionEpoch === partitionEpoch;
          if (!isCurrent || !isr.includes(from)) return { state, effects: [] };
          return updatePartitions(
            state,
            // Increase the partition epoch even if the ISR stays the same, so that an older request still in
            // flight is rejected.
            (leadership, index) =>
              index === partition ? { ...leadership, isr, partitionEpoch: partitionEpoch + 1 } : leadership,
            [note(`partition ${partition} is in sync on ${isr.join(', ')}`)],
          );
        }
        case 'request':
          return { state, effects: [] };
      }
    },
  };
}
