import {
  append,
  apply,
  persist,
  reply,
  send,
  setTimer,
  type NodeId,
  type Program,
  type System,
  type Time,
} from '../../../sim/index.ts';
import { sameRequest, type ClientRequest } from '../request.ts';

/** Partition → the offset of the next record to read. */
export type OffsetsByPartition = Readonly<Record<number, number>>;

export type ConsumerGroupMessage =
  | { readonly kind: 'fetch'; readonly offset: number }
  | { readonly kind: 'record'; readonly partition: number; readonly offset: number; readonly value: string }
  | { readonly kind: 'heartbeat'; readonly partitions: readonly number[] }
  | { readonly kind: 'assign'; readonly offsets: OffsetsByPartition }
  | { readonly kind: 'commit' | 'committed'; readonly partition: number; readonly offset: number };

export interface PartitionState {
  readonly records: readonly ClientRequest<string>[];
  /** The consumer whose fetch is waiting for the next record. */
  readonly waitingConsumer: NodeId | null;
}

export interface CoordinatorState {
  readonly committed: OffsetsByPartition;
  readonly lastSeenAt: Readonly<Record<NodeId, Time>>;
}

export interface GroupConsumerState {
  /** Has a key for each assigned partition. */
  readonly positions: OffsetsByPartition;
  readonly committed: OffsetsByPartition;
  readonly processed: readonly string[];
}

const consumers = ['c1', 'c2'];
const partitions = [0, 1];
const [pollIntervalMs, sessionTimeout] = [100, 150];

export const partitionsIn = (offsets: OffsetsByPartition): number[] => Object.keys(offsets).map(Number);

/** The leader of one partition. Producers are idempotent, so a retry isn't appended again. */
function partitionLeader(partition: number): Program<PartitionState, ConsumerGroupMessage, string, number> {
  const sendRecord = (to: NodeId, offset: number, value: string) =>
    send(to, { kind: 'record', partition, offset, value } as const);
  return {
    init: () => ({ records: [], waitingConsumer: null }),
    step(state, input) {
      const { records, waitingConsumer } = state;
      if (input.kind === 'start')
        return {
          state: { waitingConsumer, records: (input.disk['records'] ?? []) as typeof records },
          effects: [],
        };
      if (input.kind === 'request') {
        const { client, request, command } = input;
        const existingOffset = records.findIndex((each) => sameRequest(each, input));
        if (existingOffset >= 0) return { state, effects: [reply(input, existingOffset)] };
        return {
          state: { records: [...records, { client, request, command }], waitingConsumer: null },
          effects: [
            append('records', { client, request, command }),
            reply(input, records.length),
            ...(waitingConsumer === null ? [] : [sendRecord(waitingConsumer, records.length, command)]),
          ],
        };
      }
      if (input.kind !== 'message' || input.message.kind !== 'fetch') return { state, effects: [] };
      const { offset } = input.message;
      const found = records[offset];
      return found
        ? { state, effects: [sendRecord(input.from, offset, found.command)] }
        : { state: { records, waitingConsumer: input.from }, effects: [] };
    },
  };
}

/** Stores the committed offsets, and divides the partitions among the consumers whose session hasn't timed out. */
const coordinator: Program<CoordinatorState, ConsumerGroupMessage, never, never> = {
  init: () => ({ committed: Object.fromEntries(partitions.map((each) => [each, 0])), lastSeenAt: {} }),
  step(state, input) {
    if (input.kind === 'start') {
      const committed = (input.disk['committed'] ?? state.committed) as OffsetsByPartition;
      const lastSeenAt = Object.fromEntries(consumers.map((id) => [id, input.clock]));
      return { state: { committed, lastSeenAt }, effects: [] };
    }
    if (input.kind !== 'message') return { state, effects: [] };
    const { from, message, clock } = input;
    const lastSeenAt = { ...state.lastSeenAt, [from]: clock };
    const alive = consumers.filter((id) => clock - lastSeenAt[id]! < sessionTimeout);
    const assigned = partitions.filter((each) => alive[each % alive.length] === from);
    if (message.kind === 'commit' && assigned.includes(message.partition)) {
      const committed = { ...state.committed, [message.partition]: message.offset };
      return {
        state: { ...state, committed },
        effects: [persist('committed', committed), send(from, { ...message, kind: 'committed' })],
      };
    }
    if (message.kind !== 'heartbeat') return { state, effects: [] };
    const offsets = Object.fromEntries(assigned.map((each) => [each, state.committed[each]!]));
    const isCurrent = message.partitions.join() === assigned.join();
    return {
      state: { ...state, lastSeenAt },
      effects: isCurrent ? [] : [send(from, { kind: 'assign', offsets })],
    };
  },
};

const fetch = (partition: number, offset: number) =>
  send(`p${partition}`, { kind: 'fetch', offset } as const);
const commit = (partition: number, offset: number) =>
  send('coordinator', { kind: 'commit', partition, offset } as const);

/** Processes each record and then commits its offset, which is at-least-once delivery. It has no disk. */
const groupConsumer: Program<GroupConsumerState, ConsumerGroupMessage, never, never> = {
  init: () => ({ positions: {}, committed: {}, processed: [] }),
  step(state, input) {
    const { positions, committed, processed } = state;
    if (input.kind !== 'message') {
      const assignedPartitions = partitionsIn(positions);
      return {
        state,
        effects: [
          send('coordinator', { kind: 'heartbeat', partitions: assignedPartitions }),
          ...assignedPartitions.map((each) => fetch(each, positions[each]!)),
          ...assignedPartitions
            .filter((each) => positions[each]! > committed[each]!)
            .map((each) => commit(each, positions[each]!)),
          setTimer('poll', pollIntervalMs),
        ],
      };
    }
    const { message } = input;
    if (message.kind === 'assign') {
      const { offsets } = message;
      const assignedPartitions = partitionsIn(offsets);
      const next = Object.fromEntries(
        assignedPartitions.map((each) => [each, positions[each] ?? offsets[each]!]),
      );
      return {
        state: { processed, positions: next, committed: offsets },
        effects: assignedPartitions
          .filter((each) => !(each in positions))
          .map((each) => fetch(each, offsets[each]!)),
      };
    }
    if (message.kind === 'committed')
      return {
        state: { ...state, committed: { ...committed, [message.partition]: message.offset } },
        effects: [],
      };
    if (message.kind !== 'record' || message.offset !== positions[message.partition])
      return { state, effects: [] };
    const { partition, offset, value } = message;
    return {
      state: {
        committed,
        positions: { ...positions, [partition]: offset + 1 },
        processed: [...processed, value],
      },
      effects: [
        apply(processed.length + 1, value),
        commit(partition, offset + 1),
        fetch(partition, offset + 1),
      ],
    };
  },
};

/**
 * A topic with the partitions `p0` and `p1`, and a group of the consumers `c1` and `c2` with its `coordinator`. Clients
 * are the producers, and the reply is the record's offset. Unlike in `kafkaSystem`, partitions aren't replicated.
 */
export const consumerGroupSystem: System = {
  nodes: ['p0', 'p1', 'coordinator', ...consumers],
  program: (node) =>
    node === 'coordinator'
      ? coordinator
      : consumers.includes(node)
        ? groupConsumer
        : partitionLeader(Number(node.slice(1))),
  clients: { retryAfter: 300, retriesSameNode: true, maxAttempts: 100 },
  readCommand: (text) => text,
};
