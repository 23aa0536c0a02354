import type {
  DiagramArrow,
  DiagramBox,
  Diagram,
  Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { joinPhrases } from '../../../src/figures/diagram/describe.ts';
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
const nameOf = (id: string) =>
  `${id.startsWith('p') ? 'Partition' : 'Consumer'} ${id.slice(1)}`;
const assignment = (own: readonly number[]) =>
  own.length === 0
    ? 'no partition'
    : `partition${own.length > 1 ? 's' : ''} ${own.join(' and ')}`;

const partition = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: nameOf(id),
  kind: 'service',
  wide,
  narrow,
  show: ({ records }: PartitionState) => ({
    status: `on broker ${Number(id.slice(1)) + 1}`,
    sections: [
      {
        storage: 'disk',
        label: 'Records by offset',
        cells: records.map(({ command }, index) => ({ index, text: command })),
      },
    ],
  }),
});

const consumer = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: nameOf(id),
  kind: 'service',
  wide,
  narrow,
  show: ({ positions, processed }: GroupConsumerState) => ({
    status: assignment(partitionsIn(positions)),
    sections: [
      {
        storage: 'memory',
        label: 'Processed',
        rows: processed.map((text) => ({ text })),
      },
    ],
  }),
});

const recordsIn = (now: SystemSnapshot, id: string) =>
  now.state<PartitionState>(id).records.map(({ command }) => command);
const assignedTo = (now: SystemSnapshot, id: string) =>
  partitionsIn(now.state<GroupConsumerState>(id).positions);
const committedIn = (now: SystemSnapshot) =>
  now.state<CoordinatorState>('coordinator').committed;
/** Every record that was processed, even if its consumer has crashed since. */
const processedIn = ({ frames, count }: SystemSnapshot) =>
  frames.trace.events
    .slice(0, count)
    .flatMap((event) =>
      event.kind === 'apply'
        ? [{ by: event.node, value: event.command as string }]
        : [],
    );
const repeatedIn = (now: SystemSnapshot) =>
  processedIn(now).filter(
    ({ value }, index, all) =>
      all.findIndex((each) => each.value === value) < index,
  );

// With two partitions, Kafka's hash sends the key `ben` to partition 0, and `ana` to partition 1.
const history = [
  'at 30ms client A sends ben+9 to p0',
  'at 30ms client B sends ana+7 to p1',
  'at 60ms client B sends ana−2 to p1',
];

const diagram: Diagram = {
  title: 'Kafka partitions and a consumer group',
  height: { wide: 330, narrow: 606 },
  groups: [
    { name: 'Topic', wide: [178, 1, 168, 328], narrow: [1, 98, 338, 148] },
    {
      name: 'Consumer group',
      wide: [420, 1, 140, 328],
      narrow: [1, 288, 338, 144],
    },
  ],
  boxes: [
    {
      id: 'A',
      name: 'Producer A',
      kind: 'client',
      wide: [1, 60, 100, 44],
      narrow: [34, 2, 104, 40],
    },
    {
      id: 'B',
      name: 'Producer B',
      kind: 'client',
      wide: [1, 242, 100, 44],
      narrow: [202, 2, 104, 40],
    },
    partition('p0', [184, 23, 156, 118], [7, 122, 158, 118]),
    partition('p1', [184, 205, 156, 118], [175, 122, 158, 118]),
    consumer('c1', [426, 25, 128, 114], [7, 312, 158, 114]),
    consumer('c2', [426, 207, 128, 114], [175, 312, 158, 114]),
    {
      id: 'coordinator',
      name: 'Coordinator',
      kind: 'service',
      wide: [572, 115, 146, 116],
      narrow: [90, 488, 160, 116],
      show: ({ committed }: CoordinatorState) => ({
        status: 'manages the group',
        sections: [
          {
            storage: 'disk',
            label: 'Committed offsets',
            rows: partitionsIn(committed).map((each) => ({
              text: `partition ${each}: ${committed[each]}`,
            })),
          },
        ],
      }),
    },
  ],
  routes: [
    { between: ['p0', 'c1'], narrow: [[122, 270]] },
    { between: ['c1', 'coordinator'], wide: [[660, 62]] },
    { between: ['c2', 'coordinator'], wide: [[660, 284]] },
  ],
  arrows: (now) => [
    ['A', 'p0', 'appends'],
    ['A', 'p1'],
    ['B', 'p0'],
    ['B', 'p1', 'appends'],
    ...consumers
      .filter(now.isUp)
      .flatMap((id): DiagramArrow[] => [
        ...assignedTo(now, id).map((each): DiagramArrow => [
          `p${each}`,
          id,
          'read by',
        ]),
        [id, 'coordinator', 'commits'],
      ]),
  ],
  label(message: string | number | ConsumerGroupMessage) {
    if (typeof message === 'string') return { kind: 'command', text: message };
    if (typeof message === 'number') return null;
    switch (message.kind) {
      case 'record':
        return { kind: 'event', text: message.value };
      case 'fetch':
        return { kind: 'query', text: `fetch ${message.offset}`, isIdle: true };
      case 'commit':
        return { kind: 'message', text: `commit ${message.offset}` };
      case 'assign':
        return { kind: 'message', text: 'assign' };
      default:
        return null;
    }
  },
  legend: {
    settled: 'record',
    command: 'write',
    query: 'fetch',
    event: 'fetched record',
    message: 'coordination',
  },

  changes: (before, after) => [
    ...partitions.flatMap((id) =>
      recordsIn(after, id).flatMap((value, offset) =>
        offset < recordsIn(before, id).length
          ? []
          : [`${nameOf(id)} stores \`${value}\` at offset ${offset}.`],
      ),
    ),
    ...consumers
      .filter(
        (id) =>
          before.isUp(id) &&
          assignedTo(before, id).join() !== assignedTo(after, id).join(),
      )
      .map(
        (id) =>
          `The group **rebalances**: ${nameOf(id)} now reads ${assignment(assignedTo(after, id))}.`,
      ),
    ...processedIn(after)
      .slice(processedIn(before).length)
      .map(({ by, value }) => {
        const isRepeat = processedIn(before).some(
          (each) => each.value === value,
        );
        return `${nameOf(by)} processes \`${value}\`${isRepeat ? ' **again**' : ''}.`;
      }),
    ...partitionsIn(committedIn(after))
      .filter((each) => committedIn(after)[each]! > committedIn(before)[each]!)
      .map(
        (each) =>
          `The committed offset of partition ${each} is now ${committedIn(after)[each]}.`,
      ),
  ],
  outcome(end) {
    const repeated = [
      ...new Set(repeatedIn(end).map(({ value }) => `\`${value}\``)),
    ];
    if (repeated.length > 0)
      return {
        kind: 'failed',
        text: `The group processed ${joinPhrases(repeated)} more than once, because it resumed from an older committed offset. This is **at-least-once delivery**.`,
      };
    const down = partitions.filter((id) => !end.isUp(id));
    if (down.length > 0)
      return {
        kind: 'stalled',
        text: `${joinPhrases(down.map(nameOf))} can’t be written or read until you restart the broker. With a replication factor above 1, another broker would take over.`,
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
      script: [...history, 'at 132ms client B sends ben−3 to p0'],
      steps: [
        {
          at: 131,
          caption:
            '**Producers** append payments, such as €9 for Ben, to a topic with two **partitions**, each an ordered log. Two **consumers** share the work: each reads one partition.',
          shows: {
            p0: '0 ben+9',
            p1: ['0 ana+7', '1 ana−2'],
            c1: 'partition 0',
            c2: 'partition 1',
          },
        },
        {
          at: 137,
          caption:
            'Ben spends €3. The record’s **key**, `ben`, selects the partition. Both producers use the same hash.',
          shows: { 'B>p0': 'ben−3' },
        },
        {
          at: 147,
          caption:
            'Partition 0 appends the record at **offset** 1. Consumer 1 has a fetch waiting, so it gets the record.',
          shows: { p0: '1 ben−3', 'p0>c1': 'ben−3' },
        },
        {
          at: 157,
          caption:
            'Consumer 1 processes the record, fetches the next one, and **commits** offset 2 to the group’s coordinator.',
          shows: {
            c1: 'ben−3',
            'c1>coordinator': 'commit 2',
            'c1>p0': 'fetch 2',
          },
        },
        {
          at: 167,
          caption:
            'The **committed offset** says which record the group reads next. Reading removed nothing from the partition.',
          shows: { coordinator: 'partition 0: 2', p0: ['0 ben+9', '1 ben−3'] },
        },
      ],
    },
    {
      name: 'Consumer crashes',
      system,
      script: [
        ...history,
        'at 125ms crash c2',
        'at 132ms client B sends ana+4 to p1',
      ],
      steps: [
        {
          at: 160,
          caption:
            'Consumer 2 has crashed, and nobody reads the new record in partition 1. Consumer 1 will take over.',
          shows: { c2: 'Crashed', p1: '2 ana+4' },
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
          shows: { 'p1>c1': 'ana+4' },
        },
        {
          at: 345,
          caption: 'It processes the record and commits.',
          shows: { c1: 'ana+4', 'c1>coordinator': 'commit 3' },
        },
        {
          at: 355,
          caption:
            'No record was skipped or repeated, because Consumer 2 had committed everything that it processed.',
          shows: { coordinator: 'partition 1: 3', c1: 'not ana−2' },
        },
      ],
    },
    {
      name: 'Duplicates',
      system,
      script: [...history, 'at 132ms client B sends ana+4 to p1'],
      goal: {
        text: 'Make the group process Ana’s €4 twice.',
        hint: 'In step 2, drop `commit 3`, and then crash Consumer 2.',
        isMet: (end) => repeatedIn(end).some(({ value }) => value === 'ana+4'),
        solution: [1, 'drop c2>coordinator', 'crash c2'],
      },
      steps: [
        {
          at: 147,
          caption: 'Consumer 2 receives a payment of €4 to Ana.',
          shows: { 'p1>c2': 'ana+4' },
        },
        {
          at: 157,
          caption:
            'It has processed the payment, but the committed offset is still 2.',
          shows: {
            c2: 'ana+4',
            'c2>coordinator': 'commit 3',
            coordinator: 'partition 1: 2',
          },
        },
        {
          at: 167,
          caption:
            'The commit arrived, so the payment was processed once. Go back and cause some faults.',
          shows: { coordinator: 'partition 1: 3' },
        },
      ],
    },
  ],
};

export default diagram;
