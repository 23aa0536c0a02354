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
  readonly producerId: string;
  /** How many records it has created. */
  readonly recordCount: number;
  /** Partition → the broker that it believes to be the leader. */
  readonly leaders: readonly NodeId[];
  /** Partition → the next sequence number. */
  readonly sequences: readonly number[];
  /** Partition → unacknowledged records, oldest first. The first few are in flight. */
  readonly unacked: readonly (readonly PendingRecord[])[];
  /** Whether its timer is running. */
  readonly isTimerSet: boolean;
  /** Completed requests. If the application repeats one in this session, it gets the same response. */
  readonly completed: readonly (ClientRequest & { readonly metadata: RecordMetadata })[];
}

interface PendingRecord extends ClientRequest {
  /** Its place among this producer’s records in the partition, from 0. */
  readonly sequence: number;
  /** When it was last sent. `null` if it has not been sent. */
  readonly sentAt: number | null;
  readonly correlationId: string;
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
    const queue = state.unacked[partition]!;
    // Count from the oldest unacknowledged record, because the broker tracks only a few sequence numbers.
    // Send the very first record alone, because a broker accepts any sequence number from an unknown
    // producer.
    const oldest = queue[0]?.sequence ?? 0;
    const end = oldest + (idempotent && oldest === 0 ? 1 : dedupWindowSize);
    const unacked = queue.map((each) => {
      if (each.sequence >= end || (each.sentAt !== null && clock - each.sentAt < resendAfterMs)) return each;
      const { correlationId, record } = each;
      effects.push(send(leader, { kind: 'produce', partition, correlationId, acks, record }));
      return { ...each, sentAt: clock };
    });
    if (effects.length > 0 && acks !== 0 && !state.isTimerSet)
      effects.push(setTimer('retry', retryIntervalMs));
    const isTimerSet = state.isTimerSet || (effects.length > 0 && acks !== 0);
    return { state: { ...state, isTimerSet, unacked: state.unacked.with(partition, unacked) }, effects };
  }

  function onRequest(state: ProducerState, request: ClientRequest<KeyedCommand>, clock: number): Result {
    const { key, command } = request.command;
    const duplicate = state.completed.find((each) => sameRequest(each, request));
    if (duplicate) return { state, effects: [reply(request, duplicate.metadata)] };
    if (state.unacked.flat().some((each) => sameRequest(each, request))) return { state, effects: [] };

    const partition = partitionFor(key, topic.partitions);
    const sequence = state.sequences[partition]!;
    const pending: PendingRecord = {
      ...request,
      sequence,
      sentAt: null,
      correlationId: `${state.producerId}/${state.recordCount}`,
      record: {
        key,
        value: { client: request.client, request: request.request, command },
        producer: idempotent ? { id: state.producerId, sequence } : null,
      },
    };
    const sent = transmit(
      {
        ...state,
        recordCount: state.recordCount + 1,
        sequences: state.sequences.with(partition, sequence + 1),
        unacked: state.unacked.with(partition, [...state.unacked[partition]!, pending]),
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
    pending: PendingRecord,
    offset: number | null,
  ): Result {
    const { client, request, command, correlationId } = pending;
    const metadata: RecordMetadata = { partition, offset };
    const remaining = state.unacked[partition]!.filter((other) => other.correlationId !== correlationId);
    return {
      state: {
        ...state,
        unacked: state.unacked.with(partition, remaining),
        completed: [...state.completed, { client, request, command, metadata }],
      },
      effects: [reply({ client, request }, metadata)],
    };
  }

  function onProduced(
    state: ProducerState,
    response: KafkaMessage & { kind: 'produced' },
    clock: number,
  ): Result {
    const { partition, correlationId, error, offset, leader } = response;
    const pending = state.unacked[partition]!.find((other) => other.correlationId === correlationId);
    if (pending === undefined) return { state, effects: [] };
    if (error !== null) {
      if (leader === null || leader === state.leaders[partition]) return { state, effects: [] };
      // Another broker leads now. Send it every record in flight again, in order.
      return transmit({ ...state, leaders: state.leaders.with(partition, leader) }, partition, clock, 0);
    }
    const done = complete(state, partition, pending, offset);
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
    let state = { ...before, isTimerSet: before.unacked.some((unacked) => unacked.length > 0) };
    const effects: Effect<KafkaMessage, RecordMetadata>[] = [];
    before.unacked.forEach((unacked, partition) => {
      if (!unacked.some(isTimedOut)) return;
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
    return { state, effects: state.isTimerSet ? [...effects, setTimer('retry', retryIntervalMs)] : effects };
  }

  return {
    init: (self) => ({
      producerId: self,
      recordCount: 0,
      leaders: Array.from({ length: topic.partitions }, (_, p) => topic.brokers[p % topic.brokers.length]!),
      sequences: Array.from({ length: topic.partitions }, () => 0),
      unacked: Array.from({ length: topic.partitions }, () => []),
      isTimerSet: false,
      completed: [],
    }),

    step(state, input): Result {
      switch (input.kind) {
        case 'start':
          return { state: { ...state, producerId: `${state.producerId}@${input.clock}` }, effects: [] };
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
