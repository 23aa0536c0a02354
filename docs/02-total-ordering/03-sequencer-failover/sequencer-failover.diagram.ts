import type { Entry } from '#solution/total-ordering/sequencer';
import {
  routine,
  type DiagramArrow,
  type DiagramBox,
  type Diagram,
  type Rect,
  type BoxSection,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { describeNodes } from '../../../src/figures/diagram/describe.ts';
import {
  account,
  describeGap,
  entryText,
  quoteEntries,
  replicaName,
} from '../../../src/figures/diagram/sequencer-diagram-parts.ts';
import type { ClientSnapshot, SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import type { Disk } from '../../../src/sim/index.ts';
import type { ClientReply } from '../../../src/systems/ordering/request.ts';
import {
  failoverSystem,
  type FailoverMessage,
  type PrimaryState,
} from '../../../src/systems/ordering/sequenced/failover.ts';
import type { ReplicaState } from '../../../src/systems/ordering/sequenced/replica.ts';
import type { SequencerState } from '../../../src/systems/ordering/sequenced/sequencer.ts';
import type { StandbyState } from '../../../src/systems/ordering/sequenced/standby.ts';

type Replica = ReplicaState<number, null>;

const replicas = ['r1', 'r2'];
const [ungated, gated] = [failoverSystem(account, replicas, false), failoverSystem(account, replicas, true)];

const entriesOn = (disk: Disk) => (disk['journal'] ?? []) as readonly Entry[];
const logOn = (disk: Disk, isHeld = (_: Entry) => false): BoxSection => ({
  storage: 'disk',
  label: 'Log',
  rows: entriesOn(disk).map((entry) => ({
    text: entryText(entry),
    isPending: isHeld(entry),
  })),
});

const replica = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: replicaName(id),
  kind: 'service',
  wide,
  narrow,
  show: ({ machine, applied }: Replica, _, now) => ({
    status: `balance: €${machine}`,
    sections: [
      {
        storage: 'memory',
        label: 'Applied',
        rows: applied.map((each, at) => ({
          text: entryText(each),
          isWrong: running(now).some((other) => (other.applied[at] ?? each).command !== each.command),
        })),
      },
    ],
  }),
});

const isPromoted = (now: SystemSnapshot) => now.disk('standby')['promoted'] === true;
const isReplaced = (now: SystemSnapshot) => now.disk('sequencer')['replaced'] === true;
const running = (now: SystemSnapshot) =>
  replicas.filter(now.isUp).map((id) => ({ ...now.state<Replica>(id), id, name: replicaName(id) }));
/** The entries that a replica has received under a number that it had already used. */
const discarded = ({ received }: Replica) =>
  received.filter(
    (entry, index) => received.findIndex(({ sequence }) => sequence === entry.sequence) < index,
  );
function hasDiverged(end: SystemSnapshot): boolean {
  const [one, other] = running(end);
  return (
    other !== undefined &&
    one!.applied.some(({ command }, index) => (other.applied[index]?.command ?? command) !== command)
  );
}

function* decisionsOf(old: Replica, now: Replica): Generator<string> {
  const dropped = discarded(now).slice(discarded(old).length);
  if (dropped.length > 0) yield `discard(s) ${quoteEntries(dropped)}, because that number is taken.`;
  yield* describeGap(old.receiver, now.receiver);
}

function* appliedBy(old: Replica, { applied }: Replica): Generator<string> {
  if (applied.length > old.applied.length)
    yield `appl(y|ies) ${quoteEntries(applied.slice(old.applied.length))}.`;
}

const script = [
  'at 10ms client setup sends +€100 to sequencer',
  'at 112ms client client sends −€80 to sequencer',
];
const deposit = (at: number) => `at ${at}ms client client sends +€5 to sequencer`;

const diagram: Diagram = {
  title: 'Sequencer failover',
  height: { wide: 368, narrow: 480 },
  boxes: [
    {
      id: 'client',
      name: 'Client',
      kind: 'client',
      wide: [2, 160, 100, 48],
      narrow: [120, 2, 100, 48],
      show: ({ waiting }: ClientSnapshot) => (waiting.length > 0 ? { status: 'waiting' } : {}),
    },
    {
      id: 'sequencer',
      name: 'Sequencer',
      kind: 'service',
      wide: [240, 2, 150, 136],
      narrow: [1, 110, 120, 136],
      show: ({ isReplaced, gating, ackedUpTo }: PrimaryState, disk) => ({
        ...(isReplaced
          ? { status: 'replaced' }
          : { status: gating ? 'active, gating' : 'active', role: 'leader' }),
        sections: [logOn(disk, ({ sequence }) => gating && !isReplaced && sequence > ackedUpTo)],
      }),
    },
    {
      id: 'standby',
      name: 'Standby',
      kind: 'service',
      wide: [240, 230, 150, 136],
      narrow: [219, 110, 120, 136],
      show: (state: StandbyState | SequencerState, disk) => ({
        ...('sequencer' in state
          ? { status: 'now active', role: 'leader' }
          : { status: 'passive', role: 'follower', timer: 'promote' }),
        sections: [logOn(disk)],
      }),
    },
    replica('r1', [568, 2, 150, 136], [1, 342, 120, 136]),
    replica('r2', [568, 230, 150, 136], [219, 342, 120, 136]),
  ],
  arrows(now) {
    const active = isPromoted(now) ? 'standby' : 'sequencer';
    const replication: DiagramArrow[] = isPromoted(now) ? [] : [['sequencer', 'standby', 'replicates']];
    return [
      ['client', active, 'commands'],
      ...replication,
      ...replicas.map((id): DiagramArrow => [active, id, 'publishes']),
    ];
  },
  label(message: string | FailoverMessage | ClientReply, { from, to }) {
    // The replicas respond to the client, which the diagram isn't about.
    if (typeof message === 'string') return replicas.includes(to) ? null : { text: message };
    if (!('kind' in message)) return null;
    switch (message.kind) {
      case 'entry':
        return { text: entryText(message.entry) };
      case 'copy':
        return {
          text: entryText(message.entry),
          retryReason: `The standby hasn’t acknowledged #${message.entry.sequence}, so the sequencer sends it again.`,
        };
      case 'copy-ack':
        return { kind: 'reply', text: `ack #${message.last}` };
      case 'resend':
        return { kind: 'reply', text: 'resend', isIdle: from === 'standby' };
      default:
        return null;
    }
  },
  legend: { pending: 'held back', timer: 'time until promotion' },

  changes(before, after) {
    const added = (id: string) => entriesOn(after.disk(id)).slice(entriesOn(before.disk(id)).length);
    const [active, standby] = [added('sequencer'), added('standby')];
    const [old, now] = [before, after].map((each) => each.state<SequencerState>('sequencer'));
    const { gating, ackedUpTo } = now!;
    return [
      isPromoted(after) &&
        !isPromoted(before) &&
        `The standby hasn’t heard from the sequencer in time, so it’s **promoted**. Its log ends at #${entriesOn(after.disk('standby')).length}.`,
      isReplaced(after) &&
        !isReplaced(before) &&
        'The old sequencer learns that it was replaced, so it stops.',
      active.length > 0 &&
        `The sequencer logs ${quoteEntries(active)}. ${gating ? 'It’s gating, so it sends the entry only to the standby.' : 'It isn’t gating, so it publishes the entry without waiting for the standby.'}`,
      gating &&
        ackedUpTo > old!.ackedUpTo &&
        `The standby has acknowledged #${ackedUpTo}, so the sequencer can publish it.`,
      standby.length > 0 &&
        (isPromoted(after)
          ? `The standby continues after the end of its own log, so it publishes ${quoteEntries(standby)}.`
          : routine(`The standby logs ${quoteEntries(standby)}.`)),
      ...describeNodes(replicas, before, after, decisionsOf, replicaName),
      ...describeNodes(replicas, before, after, appliedBy, replicaName).map(routine),
    ];
  },
  outcome(end) {
    const all = running(end);
    const values = formatList(all.map(({ name, machine }) => `${name} has €${machine}`));
    const active = isPromoted(end) ? 'standby' : 'sequencer';
    if (hasDiverged(end))
      return {
        kind: 'failed',
        text: `One sequence number went to two commands, and the replicas have **diverged**: ${values}.`,
      };
    if (all.some((each) => discarded(each).length > 0))
      return {
        kind: 'failed',
        text: `One sequence number went to two commands, so the second was **never applied**. ${values}.`,
      };
    if (all.length === 0)
      return {
        kind: 'stalled',
        text: 'No replica is running. Restart one to continue.',
      };
    if (!end.isUp(active))
      return {
        kind: 'stalled',
        text: `No sequencer is active, so no command is ordered until you restart the ${active}. ${values}.`,
      };
    if (!isPromoted(end) && !end.isUp('standby') && end.state<SequencerState>('sequencer').gating)
      return {
        kind: 'stalled',
        text: `A gating sequencer can’t publish new commands while its standby is down. ${values}.`,
      };
    return {
      kind: 'ok',
      text: `The ${active} is active, and every running replica has applied the same commands. ${values}.`,
    };
  },

  cases: [
    {
      name: 'Normal case',
      system: ungated,
      script: [...script, 'at 145ms crash sequencer', deposit(162)],
      steps: [
        {
          at: 111,
          caption:
            'The **sequencer** numbers each command and publishes it to the replicas. A **standby** keeps a copy of its log, ready to take over.',
          shows: {
            sequencer: '#1 +€100',
            standby: '#1 +€100',
            r1: 'balance: €100',
            r2: 'balance: €100',
          },
        },
        {
          at: 117,
          caption: 'The client withdraws €80.',
          shows: { 'client>sequencer': '−€80' },
        },
        {
          at: 127,
          caption:
            'The sequencer logs the command as #2, and sends it to the replicas and the standby at the same time.',
          shows: {
            'sequencer>r1': '#2 −€80',
            'sequencer>r2': '#2 −€80',
            'sequencer>standby': '#2 −€80',
          },
        },
        {
          at: 137,
          caption: 'The replicas apply #2, and the standby acknowledges its copy.',
          shows: {
            r1: 'balance: €20',
            r2: 'balance: €20',
            'standby>sequencer': 'ack #2',
          },
        },
        {
          at: 167,
          caption: 'The sequencer crashes. The client’s next command, a €5 deposit, gets no response.',
          shows: { sequencer: 'Crashed', 'client>sequencer': '+€5 (lost)' },
        },
        {
          at: 317,
          caption: 'The sequencer stays silent, so the standby is **promoted**. The client retries there.',
          shows: { standby: 'now active', 'client>standby': '+€5' },
        },
        {
          at: 327,
          caption: 'The standby’s log ended at #2, so it continues with #3.',
          shows: { 'standby>r1': '#3 +€5', 'standby>r2': '#3 +€5' },
        },
        {
          at: 347,
          caption:
            'Both replicas reach €25. This **failover** worked because the standby had every published command.',
          shows: { r1: 'balance: €25', r2: 'balance: €25' },
        },
      ],
    },
    {
      name: 'Without gating',
      system: ungated,
      script: [...script, deposit(162)],
      goal: {
        text: 'Make the two replicas end with different balances.',
        hint: 'In step 1, drop #2 on its way to the standby and to Replica 2. Then crash the sequencer.',
        isMet: hasDiverged,
        solution: [0, 'drop sequencer>standby', 'drop sequencer>r2', 'crash sequencer'],
      },
      steps: [
        {
          at: 127,
          caption:
            'This sequencer doesn’t wait for its standby. It has published #2, although the standby doesn’t have it yet.',
          shows: { 'sequencer>r1': '#2 −€80', standby: 'not #2 −€80' },
        },
        {
          at: 137,
          caption: 'All three messages arrive.',
          shows: { standby: '#2 −€80', r1: '#2 −€80', r2: '#2 −€80' },
        },
        {
          at: 167,
          caption: 'The client deposits €5.',
          shows: { 'client>sequencer': '+€5' },
        },
        {
          at: 177,
          caption: 'The deposit becomes #3.',
          shows: { 'sequencer>r1': '#3 +€5' },
        },
        {
          at: 187,
          caption: 'The replicas apply #3, and the standby acknowledges it.',
          shows: { r1: '#3 +€5', 'standby>sequencer': 'ack #3' },
        },
        {
          at: 197,
          caption: 'Nothing failed, so the replicas agree. Go back to step 1 and cause some faults.',
          shows: { r1: 'balance: €25', r2: 'balance: €25' },
        },
      ],
    },
    {
      name: 'With gating',
      system: gated,
      script: [
        ...script,
        deposit(162),
        'at 177ms lose message 6 from sequencer to standby',
        'at 185ms crash sequencer',
      ],
      steps: [
        {
          at: 127,
          caption: 'With **gating**, the sequencer holds #2 back and sends it only to the standby.',
          shows: {
            sequencer: '#2 −€80 (pending)',
            'sequencer>standby': '#2 −€80',
            'sequencer>r1': 'not #2 −€80',
          },
        },
        {
          at: 137,
          caption: 'The standby logs #2 and acknowledges it.',
          shows: { 'standby>sequencer': 'ack #2' },
        },
        {
          at: 147,
          caption: 'Only now does the sequencer publish #2. Gating costs one round trip.',
          shows: { 'sequencer>r1': '#2 −€80', 'sequencer>r2': '#2 −€80' },
        },
        {
          at: 167,
          caption: 'The client deposits €5.',
          shows: { 'client>sequencer': '+€5' },
        },
        {
          at: 177,
          caption: 'The standby’s copy of #3 is lost, and the sequencer is about to crash.',
          shows: { 'sequencer>standby': '#3 +€5 (lost)' },
          predict: {
            question: 'What happens to the deposit?',
            options: ['It’s confirmed, but lost', 'Only one replica applies it', 'The client retries it'],
            answer: 2,
          },
        },
        {
          at: 317,
          caption:
            'No replica saw #3, so the client never got a response. It retries at the promoted standby.',
          shows: {
            r1: 'not #3 +€5',
            r2: 'not #3 +€5',
            'client>standby': '+€5',
            standby: 'now active',
          },
        },
        {
          at: 327,
          caption: 'The standby can safely use #3, which was never published.',
          shows: { 'standby>r1': '#3 +€5' },
        },
        {
          at: 347,
          caption:
            'Both replicas reach €25. With gating, the standby always has everything that a replica has seen.',
          shows: { r1: 'balance: €25', r2: 'balance: €25' },
        },
      ],
    },
  ],
};

export default diagram;
