import type { Entry } from '#solution/total-ordering/sequencer';
import {
  diskSection,
  routine,
  type DiagramArchitecture,
  type DiagramArrow,
  type DiagramBox,
  type Diagram,
  type Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { formatEntryRange } from '../../../src/lib/text/format-entry-range.ts';
import { describeNodes } from '../../../src/figures/diagram/describe.ts';
import { describeGap, replicaName } from '../../../src/figures/diagram/sequencer-diagram-parts.ts';
import type { ClientSnapshot, SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import { send, type Disk, type System } from '../../../src/sim/index.ts';
import type { ClientReply } from '../../../src/systems/ordering/request.ts';
import type { SequencerMessage } from '../../../src/systems/ordering/sequenced/messages.ts';
import { sequencedReplica, type ReplicaState } from '../../../src/systems/ordering/sequenced/replica.ts';
import { sequencer, type SequencerState } from '../../../src/systems/ordering/sequenced/sequencer.ts';
import type { StateMachine } from '../../../src/systems/voting/index.ts';
import { voter, type ReplicaResult, type VoterState } from '../../../src/systems/voting/voter.ts';

type Account = StateMachine<number, string, number>;
type Replica = ReplicaState<number, number>;

const account: Account = {
  initial: 0,
  apply(before, command) {
    const [verb, amount] = command.split(' ');
    const balance = before + (verb === 'deposit' ? 1 : -1) * Number(amount);
    return { state: balance, output: balance };
  },
};
const skipsWithdrawals: Account = {
  ...account,
  apply: (balance, command) =>
    command.startsWith('withdraw') ? { state: balance, output: balance } : account.apply(balance, command),
};

/** One replica for each machine. The replicas send their results to the voter instead of the client. */
function systemOf(...machines: readonly Account[]): System {
  const replicas = machines.map((_, index) => `r${index + 1}`);
  return {
    nodes: ['log', ...replicas, 'voter'],
    program(node) {
      if (node === 'log') return sequencer({ receivers: replicas });
      if (node === 'voter') return voter(replicas);
      const replica = sequencedReplica(machines[replicas.indexOf(node)]!);
      return {
        ...replica,
        step(before: Replica, input: Parameters<typeof replica.step>[1]) {
          const { state, effects } = replica.step(before, input);
          return {
            state,
            effects: effects.map((effect) => {
              if (effect.kind !== 'reply') return effect;
              const { client, request, reply } = effect;
              return send('voter', {
                kind: 'result',
                client,
                request,
                ...reply,
              });
            }),
          };
        },
      };
    },
    clients: { retryAfter: 300, retriesSameNode: true, maxAttempts: 100 },
    readCommand: (text) => text,
  };
}

const replica = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: replicaName(id),
  kind: 'service',
  wide,
  narrow,
  show: ({ machine, applied }: Replica) => ({
    status: applied.length > 0 ? `at entry ${applied.length}` : 'no entries',
    sections: [{ storage: 'memory', label: 'Balance', value: `€${machine}` }],
  }),
});

const replicaBoxes = [
  replica('r1', [310, 68, 110, 96], [1, 284, 104, 96]),
  replica('r2', [310, 170, 110, 96], [108, 284, 104, 96]),
  replica('r3', [310, 272, 110, 96], [215, 284, 104, 96]),
];

const journalOn = (disk: Disk) =>
  ((disk['journal'] ?? []) as Entry[]).map(({ sequence, command }) => `${sequence} ${command}`);

const partsWith = (replicas: readonly DiagramBox[]): Pick<DiagramArchitecture, 'boxes' | 'arrows'> => ({
  boxes: [
    {
      id: 'client',
      name: 'Client',
      kind: 'client',
      wide: [300, 2, 120, 48],
      narrow: [100, 2, 120, 48],
      show: ({ waiting, done }: ClientSnapshot<string, ClientReply<number>>) =>
        waiting.length > 0
          ? { status: 'waiting' }
          : done[0]
            ? { status: `sees €${done[0].reply.output}` }
            : {},
    },
    {
      id: 'log',
      name: 'Log',
      kind: 'service',
      wide: [2, 168, 160, 100],
      narrow: [75, 100, 170, 100],
      show: (_: unknown, disk) => ({ sections: [diskSection(journalOn(disk), 'Entries')] }),
    },
    ...replicas,
    {
      id: 'voter',
      name: 'Voter',
      kind: 'service',
      wide: [548, 150, 170, 136],
      narrow: [75, 456, 170, 136],
      show: ({ reports, decision }: VoterState<number>) => ({
        status: decision ? `majority: €${decision.state}` : 'no majority',
        sections: [
          {
            storage: 'memory',
            label: 'Results',
            rows: reports.map(({ replica, state }) => ({
              text: `Replica ${replica}: €${state}`,
              isWrong: decision?.suspects.includes(replica) ?? false,
            })),
          },
        ],
      }),
    },
  ],
  arrows: [
    ['client', 'log', 'commands'],
    ...replicas.flatMap(({ id }): DiagramArrow[] =>
      id === 'r2'
        ? [
            ['log', id, 'same order'],
            [id, 'voter', 'results'],
          ]
        : [
            ['log', id],
            [id, 'voter'],
          ],
    ),
    ['voter', 'client', 'response'],
  ],
});

const running = (now: SystemSnapshot) =>
  now.frames.trace.nodes
    .filter((id) => /^r\d$/.test(id) && now.isUp(id))
    .map((id) => ({ ...now.state<Replica>(id), id, name: replicaName(id) }));
const responseIn = (now: SystemSnapshot) =>
  now.client<string, ClientReply<number>>('client').done[0]?.reply.output;
const entriesIn = (now: SystemSnapshot) => now.state<SequencerState>('log').sequencer.entries;

function* decisionsOf(old: Replica, { applied, machine, receiver }: Replica): Generator<string> {
  if (applied.length > old.applied.length)
    yield `appl(y|ies) ${formatEntryRange(old.applied.length + 1, applied.length)}, next in the log’s order, and report(s) €${machine}.`;
  yield* describeGap(old.receiver, receiver).map((text) => text.replaceAll('#', 'entry '));
}

const script = [
  'at 10ms client setup sends deposit 100 to log',
  'at 102ms client client sends withdraw 30 to log',
];

const diagram: Diagram = {
  title: 'State machine replication',
  height: { wide: 370, narrow: 594 },
  ...partsWith(replicaBoxes),
  routes: [
    { between: ['client', 'log'], wide: [[82, 26]] },
    {
      between: ['voter', 'client'],
      wide: [[633, 26]],
      narrow: [
        [331, 524],
        [331, 26],
      ],
    },
  ],
  label(message: string | SequencerMessage | ReplicaResult<number> | ClientReply<number>) {
    if (typeof message === 'string') return { text: message };
    if (!('kind' in message) || message.kind === 'result')
      return { kind: 'reply', text: `€${message.output}` };
    if (message.kind === 'entry')
      return {
        text: `entry ${message.entry.sequence}`,
        retryReason: `The log still has entry ${message.entry.sequence}, so it sends it again.`,
      };
    return message.kind === 'resend' ? { text: 'resend' } : null;
  },

  changes(before, after) {
    const replicas = running(after).map(({ id }) => id);
    const [old, now] = [before, after].map((each) => each.state<VoterState<number>>('voter').decision);
    return [
      ...entriesIn(after)
        .slice(entriesIn(before).length)
        .map(
          ({ sequence, command }) =>
            `The log stores \`${command}\` as entry ${sequence}, so every replica will apply it in that position.`,
        ),
      ...describeNodes(replicas, before, after, decisionsOf, replicaName),
      !!now &&
        now.state !== old?.state &&
        `A majority of the replicas has reported €${now.state}, so that’s the voter’s result.`,
      responseIn(after) !== responseIn(before) && routine(`The client receives €${responseIn(after)}.`),
    ];
  },
  outcome(end) {
    const replicas = running(end);
    const values = formatList(replicas.map(({ name, machine }) => `${name} has €${machine}`));
    const agree = replicas.every(({ machine }) => machine === replicas[0]!.machine);
    const down = ['log', 'voter'].filter((id) => !end.isUp(id));
    if (down.length > 0)
      return {
        kind: 'stalled',
        text: `Without the ${down.join(' and the ')}, no new command gets a response. A real system has to make ${down.length > 1 ? 'them' : 'it'} fault-tolerant, too.`,
      };
    if (replicas.length < 2)
      return {
        kind: 'stalled',
        text: 'Too few replicas are running to form a **majority**. Restart one.',
      };
    if (responseIn(end) === undefined)
      return {
        kind: 'stalled',
        text: `${values}. No result has a **majority**, so the client gets no response.`,
      };
    return {
      kind: 'ok',
      text: agree
        ? `The client received €${responseIn(end)}. Every running replica has applied the same log and has €${replicas[0]!.machine}.`
        : `The client received €${responseIn(end)}, the majority’s result, but the replicas have **diverged**: ${values}.`,
    };
  },

  cases: [
    {
      name: 'Normal case',
      system: systemOf(account, account, account),
      script,
      steps: [
        {
          at: 101,
          caption:
            'Three **replicas** run the same program, a bank account. They apply the same commands from one **log**, and a **voter** compares their results.',
          shows: { log: '1 deposit 100', r1: '€100', r2: '€100', r3: '€100' },
        },
        {
          at: 107,
          caption: 'The client withdraws €30. The command goes to the log, not to a replica.',
          shows: { 'client>log': 'withdraw 30' },
        },
        {
          at: 117,
          caption:
            'The log stores it as entry 2, which fixes its place in the order. Every replica gets that entry.',
          shows: {
            log: '2 withdraw 30',
            'log>r1': 'entry 2',
            'log>r2': 'entry 2',
            'log>r3': 'entry 2',
          },
        },
        {
          at: 127,
          caption:
            'Each replica applies the entry and computes €70 by itself. They never talk to each other. The voter still shows the previous results.',
          shows: { r1: '€70', r2: '€70', r3: '€70', 'r1>voter': '€70' },
        },
        {
          at: 137,
          caption: 'The voter responds with the result that a **majority** of the replicas reports.',
          shows: { voter: 'majority: €70', 'voter>client': '€70' },
        },
        {
          at: 147,
          caption:
            'The command was logged, then applied by each replica, and answered once two results matched. Go back and crash any one replica: the other two still give the same response.',
          shows: { client: 'sees €70' },
        },
      ],
    },
    {
      name: 'Faulty replica',
      system: systemOf(account, skipsWithdrawals, account),
      script,
      steps: [
        {
          at: 117,
          caption: 'Replica 2 has a fault: it’s about to skip entry 2, the withdrawal of €30.',
          shows: { log: '2 withdraw 30', 'log>r2': 'entry 2' },
        },
        {
          at: 127,
          caption: 'Replica 2 reports the old balance. Nothing in its message says that it’s wrong.',
          shows: { 'r1>voter': '€70', 'r2>voter': '€100', 'r3>voter': '€70' },
          predict: {
            question: 'What does the client receive?',
            options: ['€70', '€100', 'No response'],
            answer: 0,
          },
        },
        {
          at: 137,
          caption: 'The other two replicas outvote Replica 2. The voter responds with €70.',
          shows: {
            voter: ['Replica 2: €100', 'majority: €70'],
            'voter>client': '€70',
          },
        },
        {
          at: 147,
          caption:
            'The client never notices, and the voter knows which replica has **diverged**. Replica 2 stays wrong until it’s repaired.',
          shows: { client: 'sees €70', r2: ['at entry 2', '€100'] },
        },
      ],
    },
    {
      name: 'Two replicas',
      system: systemOf(account, skipsWithdrawals),
      architecture: partsWith(replicaBoxes.slice(0, 2)),
      script,
      steps: [
        {
          at: 117,
          caption: 'Replica 2 is about to skip the withdrawal again, but now there’s no third replica.',
          shows: { 'log>r1': 'entry 2', 'log>r2': 'entry 2' },
        },
        {
          at: 127,
          caption: 'The two replicas report different results for the same entry.',
          shows: { 'r1>voter': '€70', 'r2>voter': '€100' },
          predict: {
            question: 'What does the client receive?',
            options: ['€70', '€100', 'No response'],
            answer: 2,
          },
        },
        {
          at: 147,
          caption:
            'The voter can’t tell which result is right, so it doesn’t respond. Two replicas can **detect** a wrong result. It takes three to **mask** one.',
          shows: {
            voter: ['no majority', 'Replica 1: €70', 'Replica 2: €100'],
            client: 'waiting',
          },
        },
      ],
    },
  ],
};

export default diagram;
