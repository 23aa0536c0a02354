import { partitionFor } from './partitioner.ts';
import { reply, send, setTimer, type Effect, type NodeId, type Program } from '../../../sim/index.ts';
import { sameRequest, type ClientRequest } from '../request.ts';
import type { Acks, KafkaMessage, ProducerRecord } from './messages.ts';
import { dedupWindowSize } from './records.ts';
import type { TopicConfig } from './topic-config.ts';

/** A client's command, with the key of its record. */
export interface KeyedCommand {
  readonly key: string;
  readonly command: string;
}

/** Where a record was stored. The offset is null with `acks=0`. */
export interface RecordMetadata {
  readonly partition: number;
  readonly offset: number | null;
}

export interface ProducerOptions {
  readonly acks?: Acks;
  /**
   * Whether records carry the producer's ID and a sequence number, so that the broker can deduplicate retries
   * (`enable.idempotence`).
   */
  readonly idempotent?: boolean;
}

export interface ProducerState {
  /** The producer ID, which is new after each start. Brokers therefore can't deduplicate across a restart. */
  readonly session: string;
  /** How many records it has created. */
  readonly made: number;
  /** Partition → the broker that it believes to be the leader. */
  readonly leaders: readonly NodeId[];
  /** Partition → the next sequence number. */
  readonly sequences: readonly number[];
  /** Partition → unacknowledged records, oldest first. The first few are in flight. */
  readonly open: readonly (readonly PendingRecord[])[];
  /** Whether its timer is running. */
  readonly isWaiting: boolean;
  /** Completed requests. If the application repeats one in this session, it gets the same response. */
  readonly answered: readonly (ClientRequest & { readonly stored: RecordMetadata })[];
}

interface PendingRecord extends ClientRequest {
  /** Its place among this producer’s records in the partition, from 0. */
  readonly sequence: number;
  /** When it was last sent. `null` if it has not been sent. */
  readonly sentAt: number | null;
  readonly correlation: string;
  readonly record: ProducerRecord;
}

/**
 * A Kafka producer. It sends each request as a record, and responds to the request when the record is
 * acknowledged.
 *
 * @throws RangeError if an idempotent producer doesn't use `acks=all`, which Kafka rejects too
 */
export function producer(
  topic: TopicConfig,
  { acks = 'all', idempotent = acks === 'all' }: ProducerOptions = {},
): Program<ProducerState, KafkaMessage, KeyedCommand, RecordMetadata> {
  if (idempotent && acks !== 'all')
    throw new RangeError(`An idempotent producer requires acks to be 'all', not ${acks}.`);

  type Effects = readonly Effect<KafkaMessage, RecordMetadata>[];
  type Result = { readonly state: ProducerState; readonly effects: Effects };

  /** Sends the records that can be in flight, except those that were sent less than `resendAfterMs` ago. */
  function transmit(state: ProducerState, partition: number, clock: number, resendAfterMs: number): Result {
    const leader = state.leaders[partition]!;
    const effects: Effect<KafkaMessage, RecordMetadata>[] = [];
    const all = state.open[partition]!;
    // Count from the oldest unacknowledged record, because the broker tracks only a few sequence numbers.
    // Send the very first record alone, because a broker accepts any sequence number from an unknown
    // producer.
    const oldest = all[0]?.sequence ?? 0;
    const end = oldest + (idempotent && oldest === 0 ? 1 : dedupWindowSize);
    const open = all.map((each) => {
      if (each.sequence >= end || (each.sentAt !== null && clock - each.sentAt < resendAfterMs)) return each;
      const { correlation, record } = each;
      effects.push(send(leader, { kind: 'produce', partition, correlation, acks, record }));
      return { ...each, sentAt: clock };
    });
    if (effects.length > 0 && acks !== 0 && !state.isWaiting)
      effects.push(setTimer('retry', retryIntervalMs));
    const isWaiting = state.isWaiting || (effects.length > 0 && acks !== 0);
    return { state: { ...state, isWaiting, open: state.open.with(partition, open) }, effects };
  }

  function onRequest(state: ProducerState, request: ClientRequest<KeyedCommand>, clock: number): Result {
    const { key, command } = request.command;
    const before = state.answered.find((each) => sameRequest(each, request));
    if (before) return { state, effects: [reply(request, before.stored)] };
    if (state.open.flat().some((each) => sameRequest(each, request))) return { state, effects: [] };

    const partition = partitionFor(key, topic.partitions);
    const sequence = state.sequences[partition]!;
    const pending: PendingRecord = {
      ...request,
      sequence,
      sentAt: null,
      correlation: `${state.session}/${state.made}`,
      record: {
        key,
        value: { client: request.client, request: request.request, command },
        producer: idempotent ? { id: state.session, sequence } : null,
      },
    };
    const sent = transmit(
      {
        ...state,
        made: state.made + 1,
        sequences: state.sequences.with(partition, sequence + 1),
        open: state.open.with(partition, [...state.open[partition]!, pending]),
      },
      partition,
      clock,
      requestTimeoutMs,
    );
    if (acks !== 0) return sent;
    // With acks=0 there's no acknowledgment to wait for.
    const done = complete(sent.state, partition, pending, null);
    return { state: done.state, effects: [...sent.effects, ...done.effects] };
  }

  /** Removes an acknowledged record, and responds to the client's request. */
  function complete(
    state: ProducerState,
    partition: number,
    each: PendingRecord,
    offset: number | null,
  ): Result {
    const { client, request, command, correlation } = each;
    const stored: RecordMetadata = { partition, offset };
    const left = state.open[partition]!.filter((other) => other.correlation !== correlation);
    return {
      state: {
        ...state,
        open: state.open.with(partition, left),
        answered: [...state.answered, { client, request, command, stored }],
      },
      effects: [reply({ client, request }, stored)],
    };
  }

  function onProduced(
    state: ProducerState,
    response: KafkaMessage & { kind: 'produced' },
    clock: number,
  ): Result {
    const { partition, correlation, error, offset, leader } = response;
    const each = state.open[partition]!.find((other) => other.correlation === correlation);
    if (each === undefined) return { state, effects: [] };
    if (error !== null) {
      if (leader === null || leader === state.leaders[partition]) return { state, effects: [] };
      // Another broker leads now. Send it every record in flight again, in order.
      return transmit({ ...state, leaders: state.leaders.with(partition, leader) }, partition, clock, 0);
    }
    const done = complete(state, partition, each, offset);
    const next = transmit(done.state, partition, clock, requestTimeoutMs);
    return { state: next.state, effects: [...done.effects, ...next.effects] };
  }

  /**
   * Retries timed-out records at the next broker, because the leader may be down. A broker that isn't the
   * leader responds with the leader's name.
   */
  function retryTimedOut(before: ProducerState, clock: number): Result {
    const { brokers } = topic;
    const isTimedOut = ({ sentAt }: PendingRecord) => sentAt !== null && clock - sentAt >= requestTimeoutMs;
    let state = { ...before, isWaiting: before.open.some((open) => open.length > 0) };
    const effects: Effect<KafkaMessage, RecordMetadata>[] = [];
    before.open.forEach((open, partition) => {
      if (!open.some(isTimedOut)) return;
      const leader = brokers[(brokers.indexOf(state.leaders[partition]!) + 1) % brokers.length]!;
      const sent = transmit(
        { ...state, leaders: state.leaders.with(partition, leader) },
        partition,
        clock,
        requestTimeoutMs,
      );
      state = sent.state;
      effects.push(...sent.effects);
    });
    return { state, effects: state.isWaiting ? [...effects, setTimer('retry', retryIntervalMs)] : effects };
  }

  return {
    init: (self) => ({
      session: self,
      made: 0,
      leaders: Array.from({ length: topic.partitions }, (_, p) => topic.brokers[p % topic.brokers.length]!),
      sequences: Array.from({ length: topic.partitions }, () => 0),
      open: Array.from({ length: topic.partitions }, () => []),
      isWaiting: false,
      answered: [],
    }),

    step(state, input): Result {
      switch (input.kind) {
        case 'start':
          return { state: { ...state, session: `${state.session}@${input.clock}` }, effects: [] };
        case 'request': {
          const { client, request, command } = input;
          return onRequest(state, { client, request, command }, input.clock);
        }
        case 'message':
          return input.message.kind === 'produced'
            ? onProduced(state, input.message, input.clock)
            : { state, effects: [] };
        case 'timer':
          return retryTimedOut(state, input.clock);
      }
    },
  };
}

const retryIntervalMs = 40;

/** How long the producer waits for an acknowledgment (`request.timeout.ms`). */
const requestTimeoutMs = 120;
