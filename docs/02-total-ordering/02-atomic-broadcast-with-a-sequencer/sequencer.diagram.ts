import type { Entry } from '#solution/total-ordering/sequencer';
import {
  diskSection,
  type DiagramArrow,
  type DiagramBox,
  type Diagram,
  type Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { describeNodes } from '../../../src/figures/diagram/describe.ts';
import {
  describeGap,
  entryText,
  quoteEntries,
  replicaName,
} from '../../../src/figures/diagram/sequencer-diagram-parts.ts';
import type { SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import type { Disk, System } from '../../../src/sim/index.ts';
import type { ClientReply } from '../../../src/systems/ordering/request.ts';
import {
  counterMachine,
  replicaIds,
  sequencedCounterSystem,
} from '../../../src/systems/ordering/sequenced/counter.ts';
import type { SequencerMessage } from '../../../src/systems/ordering/sequenced/messages.ts';
import type { ReplicaState } from '../../../src/systems/ordering/sequenced/replica.ts';
import type { SequencerState } from '../../../src/systems/ordering/sequenced/sequencer.ts';

const system = sequencedCounterSystem();

/** The part of a replica's state that is shown. Without a sequencer, commands have no numbers. */
interface Replica {
  readonly machine: number;
  readonly applied: readonly {
    readonly sequence?: number;
    readonly command: string;
  }[];
  readonly receiver?: ReplicaState<number, null>['receiver'];
}

/** Replicas that apply commands in the order of their arrival. */
const unordered: System<Replica, never, string> = {
  nodes: replicaIds,
  program: () => ({
    init: () => ({ machine: counterMachine.initial, applied: [] }),
    step(state, input) {
      if (input.kind !== 'request') return { state, effects: [] };
      const { command } = input;
      const machine = counterMachine.apply(state.machine, command).state;
      return {
        state: { machine, applied: [...state.applied, { command }] },
        effects: [],
      };
    },
  }),
  readCommand: (text) => text,
};

const logOn = (disk: Disk) => (disk['journal'] ?? []) as readonly Entry[];

const replica = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: replicaName(id),
  kind: 'service',
  wide,
  narrow,
  show: ({ machine, applied, receiver }: Replica, _, now) => ({
    status: `x = ${machine}`,
    // Without a sequencer, no order is the right one, so every replica that disagrees with another is marked.
    isWrong: running(now).some(
      (other) => applied.length > 1 && other.applied.length === applied.length && other.machine !== machine,
    ),
    sections: [
      {
        storage: 'memory',
        label: 'Received',
        rows: [
          ...applied.map((entry, at) => ({
            text: entryText(entry),
            isWrong: !!receiver && entry.sequence !== at + 1,
          })),
          // A learner's buffer can deliver a message early.
          ...(receiver?.buffered ?? [])
            .filter(({ sequence }) => !applied.some((entry) => entry.sequence === sequence))
            .map((entry) => ({ text: entryText(entry), isPending: true })),
        ],
      },
    ],
  }),
});

const clientsAndReplicas: readonly DiagramBox[] = [
  {
    id: 'A',
    name: 'Client A',
    kind: 'client',
    wide: [2, 96, 96, 44],
    narrow: [2, 2, 96, 40],
  },
  {
    id: 'B',
    name: 'Client B',
    kind: 'client',
    wide: [2, 220, 96, 44],
    narrow: [242, 2, 96, 40],
  },
  replica('r1', [568, 2, 150, 114], [1, 340, 108, 114]),
  replica('r2', [568, 123, 150, 114], [116, 340, 108, 114]),
  replica('r3', [568, 244, 150, 114], [231, 340, 108, 114]),
];

const running = (now: SystemSnapshot) =>
  replicaIds.filter(now.isUp).map((id) => ({ ...now.state<Replica>(id), id, name: replicaName(id) }));

function* decisionsOf(old: Replica, { applied, receiver }: Replica): Generator<string> {
  const newlyApplied = applied.slice(old.applied.length);
  const isInOrder = applied.every(({ sequence }, index) => sequence === index + 1);
  const reason = !receiver
    ? ' on arrival'
    : isInOrder
      ? ', because no earlier number is missing'
      : ' out of order';
  if (newlyApplied.length > 0) yield `appl(y|ies) ${quoteEntries(newlyApplied)}${reason}.`;
  yield* describeGap(old.receiver, receiver);
}

const script = [
  'syncs take 10ms',
  'at 52ms client A sends add 10 to sequencer',
  'at 62ms client B sends double to sequencer',
];

const diagram: Diagram = {
  title: 'Total order with a sequencer',
  height: { wide: 360, narrow: 456 },
  boxes: [
    ...clientsAndReplicas.slice(0, 2),
    {
      id: 'sequencer',
      name: 'Sequencer',
      kind: 'service',
      wide: [226, 153, 150, 54],
      narrow: [1, 140, 124, 54],
      show: (state: SequencerState) => ({
        role: 'leader',
        // The state of a step is shown only after its write, so the next number would be one behind.
        status: `${state.sequencer.entries.length} logged`,
      }),
    },
    {
      id: 'log',
      of: 'sequencer',
      name: 'Log',
      kind: 'store',
      wide: [241, 2, 120, 94],
      narrow: [238, 122, 100, 94],
      show: (_: unknown, disk) => ({ sections: [diskSection(logOn(disk).map(entryText))] }),
      write: (entry: Entry) => ({
        text: entryText(entry),
        reason: `The sequencer gives \`${entry.command}\` the next number, ${entry.sequence}. It logs that before telling anyone, so that a crash can’t make it reuse the number.`,
      }),
      read: (disk) => (logOn(disk).length > 0 ? 'read log' : null),
    },
    ...clientsAndReplicas.slice(2),
  ],
  arrows: [
    ['A', 'sequencer', 'commands'],
    ['B', 'sequencer', 'commands'],
    ['sequencer', 'log', 'appends'],
    ['sequencer', 'r1'],
    ['sequencer', 'r2', 'in order'],
    ['sequencer', 'r3'],
  ],
  label(message: string | SequencerMessage | ClientReply) {
    if (typeof message === 'string') return { text: message };
    if (!('kind' in message)) return null;
    if (message.kind === 'entry')
      return {
        text: entryText(message.entry),
        retryReason: `The sequencer still has #${message.entry.sequence} in its log, so it sends it again.`,
      };
    if (message.kind !== 'resend') return null;
    return {
      text: `resend #${message.from}${message.to > message.from ? `–${message.to}` : ''}`,
    };
  },
  legend: { pending: 'held back' },

  changes: (before, after) => describeNodes(replicaIds, before, after, decisionsOf, replicaName),
  outcome(end) {
    const all = running(end);
    const values = formatList(all.map(({ name, machine }) => `${name} has x = ${machine}`));
    if (all.length === 0)
      return {
        kind: 'stalled',
        text: 'No replica is running. Restart one to continue.',
      };
    const agree = all.every(({ machine }) => machine === all[0]!.machine);
    const diverged = { kind: 'failed', text: `The replicas have **diverged**: ${values}.` } as const;
    if (!all[0]!.receiver)
      return agree
        ? { kind: 'ok', text: `${values}. Nothing guarantees that the replicas agree.` }
        : diverged;
    if (!end.isUp('sequencer'))
      return {
        kind: 'stalled',
        text: `The sequencer is a **single point of failure**: until you restart it, no command is ordered or resent. ${agree ? `The replicas stay at x = ${all[0]!.machine}` : values}.`,
      };
    return agree
      ? {
          kind: 'ok',
          text: `Every running replica has applied the same commands in the same order, and has x = ${all[0]!.machine}.`,
        }
      : diverged;
  },

  solution: {
    exercise: 'total-ordering/in-order-delivery',
    boxes: replicaIds,
    system,
  },
  cases: [
    {
      name: 'Normal case',
      system,
      script,
      steps: [
        {
          at: 51,
          caption:
            'All commands go through one **sequencer**, which numbers them in the order of their arrival. The replicas apply them in that order, so they stay identical.',
          shows: {
            sequencer: '0 logged',
            r1: 'x = 100',
            r2: 'x = 100',
            r3: 'x = 100',
          },
        },
        {
          at: 57,
          caption: 'Client A wants to add 10 to x.',
          shows: { 'A>sequencer': 'add 10' },
        },
        {
          at: 67,
          caption:
            'The command gets **sequence number** 1, and the sequencer logs it before telling anyone. Meanwhile, Client B wants to double x.',
          shows: {
            'sequencer>log': '#1 add 10',
            log: 'not #1 add 10',
            'B>sequencer': 'double',
          },
        },
        {
          at: 77,
          caption:
            'Once #1 is on disk, the sequencer broadcasts it to the replicas. Client B’s command arrived second, so it became #2 and is being logged.',
          shows: {
            log: '#1 add 10',
            'sequencer>r1': '#1 add 10',
            'sequencer>log': '#2 double',
          },
        },
        {
          at: 87,
          caption: 'The replicas apply #1, and #2 follows.',
          shows: { r1: 'x = 110', r3: 'x = 110', 'sequencer>r2': '#2 double' },
        },
        {
          at: 97,
          caption:
            'Client A’s command reached the sequencer first, so it became #1. Each command was numbered, logged and then broadcast, so every replica added before it doubled, and has x = 220.',
          shows: { r1: 'x = 220', r2: 'x = 220', r3: 'x = 220' },
        },
      ],
    },
    {
      name: 'Lost message',
      system,
      script: [...script, 'at 77ms lose message 2 from sequencer to r2'],
      steps: [
        {
          at: 77,
          caption: 'The network drops #1 on its way to Replica 2.',
          shows: { 'sequencer>r2': '#1 add 10 (lost)' },
        },
        {
          at: 87,
          caption: 'Replica 2 is about to receive #2 without having seen #1.',
          shows: { r2: 'x = 100', 'sequencer>r2': '#2 double' },
          predict: {
            question: 'What does Replica 2 do with #2?',
            options: ['Applies it', 'Holds it back', 'Discards it'],
            answer: 1,
          },
        },
        {
          at: 97,
          caption: 'The numbers reveal a **gap**. Replica 2 holds #2 back and asks for #1.',
          shows: {
            r2: ['x = 100', '#2 double (pending)'],
            'r2>sequencer': 'resend #1',
          },
        },
        {
          at: 107,
          caption: 'The sequencer resends #1.',
          shows: { 'sequencer>r2': '#1 add 10' },
        },
        {
          at: 117,
          caption:
            'Replica 2 applies both commands in order and reaches x = 220. A replica can fall behind, but it never skips a number.',
          shows: { r2: ['#1 add 10', '#2 double', 'x = 220'] },
        },
      ],
    },
    {
      name: 'No sequencer',
      system: unordered,
      architecture: {
        boxes: clientsAndReplicas,
        arrows: ['A', 'B'].flatMap((client) => replicaIds.map((id): DiagramArrow => [client, id])),
      },
      script: [
        'latency 30ms on A -> r3',
        ...replicaIds.map((id) => `at 10ms client A sends add 10 to ${id}`),
        ...replicaIds.map((id) => `at 20ms client B sends double to ${id}`),
      ],
      steps: [
        {
          at: 15,
          caption: 'Without a sequencer, each client sends its command straight to all three replicas.',
          shows: { 'A>r1': 'add 10', 'A>r2': 'add 10', 'A>r3': 'add 10' },
        },
        {
          at: 25,
          caption:
            'Client A’s message to Replica 3 is slow, and Client B’s will overtake it. No message is lost.',
          shows: { 'A>r3': 'add 10', 'B>r3': 'double', r1: 'x = 110' },
          predict: {
            question: 'What is x on Replica 3 after both commands?',
            options: ['200', '210', '220'],
            answer: 1,
          },
        },
        {
          at: 45,
          caption:
            'Replica 3 doubled first and has 210, while the others have 220. The same commands in a different order make the replicas **diverge**.',
          shows: { r1: 'x = 220', r2: 'x = 220', r3: 'x = 210' },
        },
      ],
    },
  ],
};

export default diagram;
