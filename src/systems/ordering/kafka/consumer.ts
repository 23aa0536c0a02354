import {
  apply,
  note,
  persist,
  send,
  setTimer,
  type Effect,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import type { FetchResponse, KafkaMessage } from './messages.ts';
import { fetchMaxWaitMs, type TopicConfig } from './topic-config.ts';

export interface ConsumerState {
  /** Partition → offset of the record to read next. */
  readonly offsets: readonly number[];
  /** The commands that it has applied, in order. */
  readonly applied: readonly string[];
  /** Partition → the broker that it believes to be the leader. */
  readonly leaders: readonly NodeId[];
}

type Effects = readonly Effect<KafkaMessage, never>[];

/**
 * A replica that applies the records of all partitions. It writes its state and its offsets together, so that a crash neither loses nor repeats a
 * record.
 */
export function consumer(topic: TopicConfig): Program<ConsumerState, KafkaMessage, unknown, never> {
  const { brokers } = topic;

  const fetch = ({ offsets, leaders }: ConsumerState, partition: number): Effects => [
    send(leaders[partition]!, { kind: 'fetch', partition, offset: offsets[partition]!, follower: null }),
    setTimer(`fetch ${partition}`, 2 * fetchMaxWaitMs),
  ];

  const switchLeader = (state: ConsumerState, partition: number, leader: NodeId) => {
    const switched = { ...state, leaders: state.leaders.with(partition, leader) };
    return { state: switched, effects: fetch(switched, partition) };
  };

  function onFetched(state: ConsumerState, response: FetchResponse) {
    const { partition, offset, error, leader, records, logEndOffset } = response;
    if (offset !== state.offsets[partition]) return { state, effects: [] };
    if (error === 'OFFSET_OUT_OF_RANGE') {
      // Records that it has read are no longer in the log. It continues at the end, because `auto.offset.reset` is `latest`.
      const reset = { ...state, offsets: state.offsets.with(partition, logEndOffset) };
      const message = `has read up to ${offset}, and the log of partition ${partition} ends at ${logEndOffset}`;
      return { state: reset, effects: [note(message), ...fetch(reset, partition)] };
    }
    if (error !== null) {
      // There's no leader, or the leader hasn't received the new metadata yet.
      if (leader === null || leader === state.leaders[partition])
        return { state, effects: [setTimer(`retry ${partition}`, retryAfterMs)] };
      return switchLeader(state, partition, leader);
    }
    if (records.length === 0) return { state, effects: fetch(state, partition) };
    const commands = records.map(({ value }) => value.command);
    const offsets = state.offsets.with(partition, offset + records.length);
    const applied = [...state.applied, ...commands];
    const after = { ...state, offsets, applied };
    return {
      state: after,
      effects: [
        ...commands.map((command, index) => apply(state.applied.length + index + 1, command)),
        persist('state', { offsets, applied }),
        ...fetch(after, partition),
      ],
    };
  }

  return {
    init: () => ({
      offsets: Array.from({ length: topic.partitions }, () => 0),
      applied: [],
      leaders: Array.from({ length: topic.partitions }, (_, p) => brokers[p % brokers.length]!),
    }),

    step(state, input) {
      switch (input.kind) {
        case 'start': {
          const stored = input.disk['state'] as Pick<ConsumerState, 'offsets' | 'applied'> | undefined;
          const resumed = { ...state, ...stored };
          return { state: resumed, effects: resumed.offsets.flatMap((_, p) => fetch(resumed, p)) };
        }
        case 'timer': {
          const [timer, name] = input.timer.split(' ');
          const partition = Number(name);
          if (timer === 'retry') return { state, effects: fetch(state, partition) };
          // The fetch timed out. The leader may be down, so try the next broker: one that isn't the leader
          // responds with the leader's name.
          const index = brokers.indexOf(state.leaders[partition]!);
          return switchLeader(state, partition, brokers[(index + 1) % brokers.length]!);
        }
        case 'message':
          return input.message.kind === 'fetched' ? onFetched(state, input.message) : { state, effects: [] };
        case 'request':
          return { state, effects: [] };
      }
    },
  };
}

const retryAfterMs = 30;
