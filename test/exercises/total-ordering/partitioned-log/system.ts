import {
  append,
  onFollowerFetch,
  partitionFor,
  read,
  type Appended,
  type LogRecord,
  type Topic,
} from '#solution/total-ordering/partitioned-log';
import {
  keptUnless,
  persist,
  reply,
  send,
  setTimer,
  type Effect,
  type NodeId,
  type Program,
  type Trace,
  type World,
} from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { findUnansweredRequest } from '#systems/harness/liveness';

const partitioner = { partitionFor };

/**
 * The reference, using the given `partitionFor`. Records must go to the partition in which the producer
 * numbered them, even if the learner has implemented only that function.
 */
const referenceWith = ({ partitionFor }: typeof partitioner) => ({
  append(topic: Topic, record: LogRecord): Appended {
    const partition = partitionFor(record.key, topic.length);
    // Pass only this partition, so that the reference can't choose another.
    const appended = append([topic[partition]!], record);
    return { ...appended, partition, topic: topic.with(partition, appended.topic[0]!) };
  },
  onFollowerFetch,
  read,
});
type Part = ReturnType<typeof referenceWith> & typeof partitioner;

type Message =
  | { readonly kind: 'produce'; readonly record: LogRecord }
  | {
      readonly kind: 'produced';
      readonly record: LogRecord;
      readonly partition: number;
      readonly offset: number;
    }
  /** Offsets and records are those of every partition. */
  | { readonly kind: 'fetch'; readonly offsets: readonly number[] }
  | { readonly kind: 'fetched'; readonly offsets: readonly number[]; readonly records: Logs };
type Logs = readonly (readonly LogRecord[])[];
type ProduceResult = { readonly partition: number; readonly offset: number };
type Command = Pick<LogRecord, 'key' | 'value'>;

interface Producer {
  readonly sequences: readonly number[];
  readonly open: readonly { readonly client: NodeId; readonly request: number; readonly record: LogRecord }[];
}

const partitions = 2;
const followers = ['f1', 'f2'];
const none: Logs = Array.from({ length: partitions }, () => []);

const producerWith = ({ partitionFor }: Part): Program<Producer, Message, Command, ProduceResult> => ({
  init: () => ({ sequences: none.map(() => 0), open: [] }),
  step(state, input) {
    const { sequences, open } = state;
    const produce = ({ record }: Producer['open'][number]) =>
      send('leader', { kind: 'produce', record } as const);
    if (input.kind === 'start') return { state, effects: [setTimer('retry', 80)] };
    if (input.kind === 'timer') return { state, effects: [...open.map(produce), setTimer('retry', 80)] };
    if (input.kind === 'request') {
      const { client, request, command } = input;
      const partition = partitionFor(command.key, partitions);
      const sequence = sequences[partition] ?? 0;
      const pending = { client, request, record: { ...command, producer: { id: 0, sequence } } };
      return {
        state: {
          sequences: sequences.map((next, at) => (at === partition ? next + 1 : next)),
          open: [...open, pending],
        },
        effects: [produce(pending)],
      };
    }
    if (input.message.kind !== 'produced') return { state, effects: [] };
    const { record, partition, offset } = input.message;
    const done = open.filter((each) => isSame(each.record, record));
    return {
      state: { sequences, open: open.filter((each) => !done.includes(each)) },
      effects: done.map((each) => reply(each, { partition, offset })),
    };
  },
});

const leaderWith = ({
  append,
  onFollowerFetch,
  read,
}: Part): Program<Topic, Message, Command, ProduceResult> => ({
  init: (self) =>
    none.map((records) => ({
      leader: self,
      isr: [self, ...followers],
      followers: {},
      records,
      highWatermark: 0,
    })),
  step(topic, input) {
    if (input.kind === 'start')
      return { state: (input.disk['topic'] as Topic | undefined) ?? topic, effects: [] };
    if (input.kind !== 'message') return { state: topic, effects: [] };
    const { from, message } = input;
    if (message.kind === 'produce') {
      const { record } = message;
      const { topic: after, partition, offset } = append(topic, record);
      const effects: Effect<Message, ProduceResult>[] = after === topic ? [] : [persist('topic', after)];
      if (offset !== undefined) effects.push(send(from, { kind: 'produced', record, partition, offset }));
      return { state: after, effects };
    }
    if (message.kind !== 'fetch') return { state: topic, effects: [] };
    const { offsets } = message;
    const follows = followers.includes(from);
    const after = follows ? topic.map((each, at) => onFollowerFetch(each, from, offsets[at]!)) : topic;
    const records = after.map((each, at) =>
      follows ? each.records.slice(offsets[at]!) : read(each, offsets[at]!, 2),
    );
    return { state: after, effects: [send(from, { kind: 'fetched', offsets, records })] };
  },
});

/** A follower or a consumer: it has all records below its offsets. */
const reader: Program<Logs, Message, Command, ProduceResult> = {
  init: () => none,
  step(logs, input) {
    const offsets = logs.map(({ length }) => length);
    if (input.kind === 'start' || input.kind === 'timer')
      return { state: logs, effects: [send('leader', { kind: 'fetch', offsets }), setTimer('fetch', 60)] };
    if (input.kind !== 'message' || input.message.kind !== 'fetched') return { state: logs, effects: [] };
    const { offsets: asked, records } = input.message;
    const state = logs.map((log, at) => (asked[at] === log.length ? [...log, ...records[at]!] : log));
    return { state, effects: [] };
  },
};

export const system: ExerciseSystem = {
  about:
    'A producer retries its records until your leader has stored them, and two followers replicate them.',
  runsOn: ['leader'],
  does: 'stores the records, and decides which of them the consumer sees',
  scenario: `seed 8
at 10ms client Ana sends ana: deposit 5 to producer
at 20ms client Bob sends bob: deposit 3 to producer
at 30ms client Ana sends ana: deposit 5 to producer
at 110ms client Bob sends max: deposit 9 to producer
at 120ms client Ana sends ana: withdraw 2 to producer
at 220ms client Bob sends bob: withdraw 1 to producer
at 230ms client Ana sends ana: deposit 7 to producer
at 420ms client Bob sends max: withdraw 4 to producer
until 2s`,
  faults: [
    {
      name: 'Drop one message in three between the producer and the leader',
      lines: 'at 0ms loss 33% on producer <-> leader\nat 1s loss 0% on producer <-> leader',
      on: true,
    },
    { name: 'Pause the follower f2 for a while', lines: 'at 5ms pause f2\nat 600ms resume f2', on: true },
    { name: 'Reorder messages', lines: 'at 0ms reordering 50%' },
    { name: 'Restart the leader', lines: 'at 300ms crash leader\nat 400ms restart leader' },
  ],
  build(own, onFallback) {
    const { partitionFor } = withReferenceFallback(own, partitioner, onFallback);
    const part = { partitionFor, ...withReferenceFallback(own, referenceWith({ partitionFor }), onFallback) };
    const programs: Readonly<Record<NodeId, unknown>> = {
      producer: producerWith(part),
      leader: leaderWith(part),
    };
    return {
      nodes: ['producer', 'leader', ...followers, 'consumer'],
      program: (node) => (programs[node] ?? reader) as Program<unknown, unknown>,
      readCommand(text) {
        const [key = '', value = ''] = text.split(': ');
        return { key, value };
      },
      always: (world) => logViolation(world) ?? seenTooEarly(world),
      inTheEnd: (trace, world) =>
        keptUnless(findUnansweredRequest(trace) ?? wrongAcknowledgment(trace, world) ?? neverSeen(world)),
    };
  },
};

const isSame = (one: LogRecord, other: LogRecord): boolean =>
  one.key === other.key && one.producer?.sequence === other.producer?.sequence;
const formatRecord = ({ key, value }: LogRecord): string => `“${key}: ${value}”`;

/** There is one producer, so the sequence number of a record is also its offset. */
function logViolation(world: World): string | undefined {
  for (const [partition, { records }] of (world.state('leader') as Topic).entries()) {
    const at = records.findIndex(({ producer }, offset) => producer?.sequence !== offset);
    if (at < 0) continue;
    const record = records[at]!;
    const first = records.findIndex((other) => isSame(other, record));
    return first < at
      ? `Partition ${partition} stores ${formatRecord(record)} twice, at offsets ${first} and ${at}.`
      : `Partition ${partition} stores ${formatRecord(record)} at offset ${at}, but an earlier record is missing.`;
  }
  return undefined;
}

/** A consumer must not see an unreplicated record, because a failover would lose it. */
function seenTooEarly(world: World): string | undefined {
  for (const [partition, seen] of (world.state('consumer') as Logs).entries())
    for (const follower of followers) {
      const record = seen[(world.state(follower) as Logs)[partition]!.length];
      if (record) return `The consumer read ${formatRecord(record)} before ${follower} had replicated it.`;
    }
  return undefined;
}

function wrongAcknowledgment({ events }: Trace, world: World): string | undefined {
  const topic = world.state('leader') as Topic;
  for (const asked of events) {
    if (asked.kind !== 'invoke') continue;
    const answered = events.find(
      (event) => event.kind === 'return' && event.node === asked.node && event.request === asked.request,
    ) as { readonly reply: ProduceResult };
    const { partition, offset } = answered.reply;
    const record = asked.command as LogRecord;
    const held = topic[partition]?.records[offset];
    if (held === undefined || formatRecord(held) !== formatRecord(record))
      return `${asked.node} was told that ${formatRecord(record)} is at offset ${offset} of partition ${partition}, but it isn’t.`;
  }
  return undefined;
}

function neverSeen(world: World): string | undefined {
  const seen = (world.state('consumer') as Logs).flat();
  const missing = (world.state('leader') as Topic)
    .flatMap(({ records }) => records)
    .find((record) => !seen.some((other) => isSame(other, record)));
  return missing && `The consumer never received ${formatRecord(missing)}.`;
}
