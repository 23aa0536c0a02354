import {
  diskSection,
  routine,
  type DiagramArrow,
  type DiagramBox,
  type Diagram,
  type Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import type { SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import {
  consumerGroupSystem as system,
  partitionsIn,
  type CoordinatorState,
  type GroupConsumerState,
  type ConsumerGroupMessage,
  type PartitionState,
} from '../../../src/systems/ordering/kafka/consumer-group.ts';

const [partitions, consumers] = [
  ['p0', 'p1'],
  ['c1', 'c2'],
];
const nameOf = (id: string) => `${id.startsWith('p') ? 'Partition' : 'Consumer'} ${id.slice(1)}`;
const assignment = (assigned: readonly number[]) =>
  assigned.length === 0
    ? 'no partition'
    : `partition${assigned.length > 1 ? 's' : ''} ${assigned.join(' and ')}`;

const partition = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: nameOf(id),
  kind: 'service',
  wide,
  narrow,
  show: ({ records }: PartitionState) => ({
    status: `on Broker ${Number(id.slice(1)) + 1}`,
    sections: [
      diskSection(
        records.map(({ command }, offset) => `offset ${offset}: ${command}`),
        'Records',
      ),
    ],
  }),
});

const consumer = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: nameOf(id),
  kind: 'service',
  wide,
  narrow,
  show: ({ positions, processed }: GroupConsumerState, _, now) => ({
    status: assignment(partitionsIn(positions)),
    sections: [
      {
        storage: 'memory',
        label: 'Processed',
        rows: processed.map((text) => ({
          text,
          isWrong: repeatedIn(now).some(({ node, value }) => node === id && value === text),
        })),
      },
    ],
  }),
});

const recordsIn = (now: SystemSnapshot, id: string) =>
  now.state<PartitionState>(id).records.map(({ command }) => command);
const assignedTo = (now: SystemSnapshot, id: string) =>
  partitionsIn(now.state<GroupConsumerState>(id).positions);
const committedIn = (now: SystemSnapshot) => now.state<CoordinatorState>('coordinator').committed;
/** Every record that was processed, even if its consumer has crashed since. */
const processedIn = ({ frames, count }: SystemSnapshot) =>
  frames.trace.events
    .slice(0, count)
    .flatMap((event) =>
      event.kind === 'apply' ? [{ node: event.node, value: event.command as string }] : [],
    );
const repeatedIn = (now: SystemSnapshot) =>
  processedIn(now).filter(({ value }, index, all) => all.findIndex((each) => each.value === value) < index);

function rebalanceCause(before: SystemSnapshot, after: SystemSnapshot, id: string): string {
  const other = nameOf(consumers.find((each) => each !== id)!);
  if (assignedTo(before, id).length === 0) return `${nameOf(id)} has joined it`;
  return assignedTo(after, id).length > assignedTo(before, id).length
    ? `${other}’s heartbeats have stopped`
    : `${other} has joined it`;
}

// With two partitions, Kafka's hash sends the key `ben` to partition 0, and `ana` to partition 1.
const history = [
  'at 30ms client A sends Ben +€9 to p0',
  'at 30ms client B sends Ana +€7 to p1',
  'at 60ms client B sends Ana −€2 to p1',
];

const diagram: Diagram = {
  title: 'Kafka partitions and a consumer group',
  height: { wide: 346, narrow: 602 },
  groups: [
    { name: 'Topic', wide: [172, 1, 174, 344], narrow: [1, 84, 338, 164] },
    {
      name: 'Consumer group',
      wide: [420, 1, 140, 344],
      narrow: [1, 288, 338, 144],
    },
  ],
  boxes: [
    {
      id: 'A',
      name: 'Producer A',
      kind: 'client',
      wide: [1, 69, 100, 44],
      narrow: [34, 1, 104, 36],
    },
    {
      id: 'B',
      name: 'Producer B',
      kind: 'client',
      wide: [1, 249, 100, 44],
      narrow: [202, 1, 104, 36],
    },
    partition('p0', [178, 23, 162, 136], [6, 106, 162, 136]),
    partition('p1', [178, 203, 162, 136], [172, 106, 162, 136]),
    consumer('c1', [426, 34, 128, 114], [7, 312, 158, 114]),
    consumer('c2', [426, 214, 128, 114], [175, 312, 158, 114]),
    {
      id: 'coordinator',
      name: 'Coordinator',
      kind: 'service',
      wide: [568, 123, 150, 116],
      narrow: [90, 484, 160, 116],
      show: ({ committed }: CoordinatorState) => ({
        status: 'committed offsets',
        sections: [
          diskSection(
            partitionsIn(committed).map((each) => `partition ${each}: ${committed[each]}`),
            'Next offset to read',
          ),
        ],
      }),
    },
  ],
  routes: [
    { between: ['A', 'p1'], narrow: [[205, 74]] },
    { between: ['B', 'p0'], narrow: [[135, 74]] },
    { between: ['p0', 'c1'], narrow: [[122, 270]] },
    { between: ['c1', 'coordinator'], wide: [[660, 71]] },
    { between: ['c2', 'coordinator'], wide: [[660, 291]] },
  ],
  arrows: (now) => [
    ['A', 'p0', 'appends'],
    ['A', 'p1'],
    ['B', 'p0'],
    ['B', 'p1', 'appends'],
    ...consumers
      .filter(now.isUp)
      .flatMap((id): DiagramArrow[] => [
        ...assignedTo(now, id).map((each): DiagramArrow => [`p${each}`, id, 'read by']),
        [id, 'coordinator', 'commits'],
      ]),
  ],
  label(message: string | number | ConsumerGroupMessage) {
    if (typeof message === 'string') return { text: message };
    if (typeof message === 'number') return null;
    switch (message.kind) {
      case 'record':
        return {
          text: message.value,
          retryReason: `The consumer fetches offset ${message.offset} again, so the partition resends \`${message.value}\`.`,
        };
      case 'fetch':
        return { text: `fetch ${message.offset}`, isIdle: true };
      case 'commit':
        return {
          text: `commit ${message.offset}`,
          retryReason: 'The coordinator hasn’t confirmed the commit, so the consumer retries it.',
        };
      case 'assign':
        return { text: 'assign' };
      default:
        return null;
    }
  },

  changes: (before, after) => [
    ...partitions.flatMap((id) =>
      recordsIn(after, id).flatMap((value, offset) =>
        offset < recordsIn(before, id).length
          ? []
          : [`${nameOf(id)} appends \`${value}\` at its next free offset, ${offset}.`],
      ),
    ),
    ...consumers
      .filter((id) => before.isUp(id) && assignedTo(before, id).join() !== assignedTo(after, id).join())
      .map(
        (id) =>
          `The group **rebalances**, because ${rebalanceCause(before, after, id)}. ${nameOf(id)} now reads ${assignment(assignedTo(after, id))}.`,
      ),
    ...processedIn(after)
      .slice(processedIn(before).length)
      .map(({ node, value }) => {
        const isRepeat = processedIn(before).some((each) => each.value === value);
        return isRepeat
          ? `${nameOf(node)} processes \`${value}\` **again**, because the offset after it was never committed.`
          : `${nameOf(node)} processes \`${value}\`, and only then commits the next offset.`;
      }),
    ...partitionsIn(committedIn(after))
      .filter((each) => committedIn(after)[each]! > committedIn(before)[each]!)
      .map((each) =>
        routine(`The committed offset of partition ${each} is now ${committedIn(after)[each]}.`),
      ),
  ],
  outcome(end) {
    const repeated = [...new Set(repeatedIn(end).map(({ value }) => `\`${value}\``))];
    if (repeated.length > 0)
      return {
        kind: 'failed',
        text: `The group processed ${formatList(repeated)} more than once, because it resumed from an older committed offset. This is **at-least-once delivery**.`,
      };
    const down = partitions.filter((id) => !end.isUp(id));
    if (down.length > 0)
      return {
        kind: 'stalled',
        text: `${formatList(down.map(nameOf))} can’t be written or read until you restart the broker. With a replication factor above 1, another broker would take over.`,
      };
    if (!consumers.some(end.isUp))
      return {
        kind: 'stalled',
        text: 'No consumer is running. The partitions keep their records until you restart one.',
      };
    if (!end.isUp('coordinator'))
      return {
        kind: 'stalled',
        text: 'Without its coordinator, the group can’t commit offsets or rebalance. In a real cluster, another broker would take over.',
      };
    const stored = partitions.flatMap((id) => recordsIn(end, id));
    return processedIn(end).length === stored.length
      ? {
          kind: 'ok',
          text: `The group has processed each of the ${stored.length} records once, in offset order within each partition.`,
        }
      : { kind: 'stalled', text: 'Some records haven’t been processed yet.' };
  },

  cases: [
    {
      name: 'Normal case',
      system,
      script: [...history, 'at 132ms client B sends Ben −€3 to p0'],
      steps: [
        {
          at: 131,
          caption:
            '**Producers** append each payment to its customer’s **partition**, an ordered log. One **consumer** processes each partition, and then commits the next offset to read.',
          shows: {
            p0: 'offset 0: Ben +€9',
            p1: ['offset 0: Ana +€7', 'offset 1: Ana −€2'],
            c1: 'partition 0',
            c2: 'partition 1',
          },
        },
        {
          at: 137,
          caption:
            'Ben spends €3. The record’s **key**, `ben`, selects the partition. Both producers use the same hash.',
          shows: { 'B>p0': 'Ben −€3' },
        },
        {
          at: 147,
          caption:
            'Partition 0 appends the record at **offset** 1. Consumer 1 has a fetch waiting, so it gets the record.',
          shows: { p0: 'offset 1: Ben −€3', 'p0>c1': 'Ben −€3' },
        },
        {
          at: 157,
          caption:
            'Consumer 1 processes the record, fetches the next one, and **commits** offset 2 to the group’s coordinator.',
          shows: {
            c1: 'Ben −€3',
            'c1>coordinator': 'commit 2',
            'c1>p0': 'fetch 2',
          },
        },
        {
          at: 167,
          caption:
            'The **committed offset** says which record the group reads next. Reading removed nothing from the partition.',
          shows: {
            coordinator: 'partition 0: 2',
            p0: ['offset 0: Ben +€9', 'offset 1: Ben −€3'],
          },
        },
      ],
    },
    {
      name: 'Consumer crashes',
      system,
      script: [...history, 'at 125ms crash c2', 'at 132ms client B sends Ana +€4 to p1'],
      steps: [
        {
          at: 160,
          caption:
            'Consumer 2 has crashed, and nobody reads the new record in partition 1. Consumer 1 will take over.',
          shows: { c2: 'Crashed', p1: 'offset 2: Ana +€4' },
          predict: {
            question: 'Where in partition 1 does Consumer 1 start?',
            options: ['At offset 0', 'At offset 2', 'After the last record'],
            answer: 1,
          },
        },
        {
          at: 315,
          caption:
            'Consumer 2’s heartbeats have stopped, so the group **rebalances**. Consumer 1 gets partition 1 and its committed offset, 2.',
          shows: { 'coordinator>c1': 'assign', coordinator: 'partition 1: 2' },
        },
        {
          at: 325,
          caption: 'Consumer 1 fetches from there.',
          shows: { c1: 'partitions 0 and 1', 'c1>p1': 'fetch 2' },
        },
        {
          at: 335,
          caption: 'It receives the record that Consumer 2 missed.',
          shows: { 'p1>c1': 'Ana +€4' },
        },
        {
          at: 345,
          caption: 'It processes the record and commits.',
          shows: { c1: 'Ana +€4', 'c1>coordinator': 'commit 3' },
        },
        {
          at: 355,
          caption:
            'No record was skipped or repeated, because Consumer 2 had committed everything that it processed.',
          shows: { coordinator: 'partition 1: 3', c1: 'not Ana −€2' },
        },
      ],
    },
    {
      name: 'Duplicates',
      system,
      script: [...history, 'at 132ms client B sends Ana +€4 to p1'],
      goal: {
        text: 'Make the group process Ana’s €4 twice.',
        hint: 'In step 2, drop `commit 3`, and then crash Consumer 2.',
        isMet: (end) => repeatedIn(end).some(({ value }) => value === 'Ana +€4'),
        solution: [1, 'drop c2>coordinator', 'crash c2'],
      },
      steps: [
        {
          at: 147,
          caption: 'Consumer 2 receives a payment of €4 to Ana.',
          shows: { 'p1>c2': 'Ana +€4' },
        },
        {
          at: 157,
          caption: 'It has processed the payment, but the committed offset is still 2.',
          shows: {
            c2: 'Ana +€4',
            'c2>coordinator': 'commit 3',
            coordinator: 'partition 1: 2',
          },
        },
        {
          at: 167,
          caption: 'The commit arrived, so the payment was processed once. Go back and cause some faults.',
          shows: { coordinator: 'partition 1: 3' },
        },
      ],
    },
  ],
};

export default diagram;
