import {
  routine,
  type DiagramArrow,
  type DiagramBox,
  type Diagram,
  type Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { formatEntryRange } from '../../../src/lib/text/format-entry-range.ts';
import { describeNodes } from '../../../src/figures/diagram/describe.ts';
import { account } from '../../../src/figures/diagram/sequencer-diagram-parts.ts';
import type { ClientSnapshot, SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import { setTimer, type System } from '../../../src/sim/index.ts';
import { quorumMember, type QuorumMemberState } from '../../../src/systems/ordering/quorum/member.ts';
import type { QuorumMessage } from '../../../src/systems/ordering/quorum/messages.ts';
import {
  redirectTarget,
  type ClientReply,
  type RedirectReply,
} from '../../../src/systems/ordering/request.ts';

type Replica = QuorumMemberState<number, string, null>;

const replicas = ['n1', 'n2', 'n3'];
const member = quorumMember(account);

const system: System<Replica, QuorumMessage, string, ClientReply<null> | RedirectReply> = {
  nodes: replicas,
  program: () => ({
    ...member,
    step(before, input) {
      const { state, effects } = member.step(before, input);
      // Heartbeats are rare enough that none crosses the write.
      const delayedEffects = effects.map((each) =>
        each.kind === 'setTimer' && each.timer === 'heartbeat' ? setTimer('heartbeat', 100) : each,
      );
      return { state, effects: delayedEffects };
    },
  }),
  clients: { retryAfter: 400, maxAttempts: 100, redirect: redirectTarget },
  readCommand: (text) => text,
};

function statusOf({ role, log, self }: Replica): string {
  if (role.kind !== 'leader') return role.kind === 'follower' ? 'Follower' : 'Taking over';
  const copies = replicas.filter((id) => id === self || (role.progress.acknowledged[id] ?? 0) >= log.length);
  return `Leader, ${copies.length} of 3 copies`;
}

const replica = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: id,
  kind: 'service',
  wide,
  narrow,
  show: (state: Replica) => ({
    role: state.role.kind,
    status: statusOf(state),
    sections: [
      { storage: 'memory', label: 'Balance', value: `€${state.machine}` },
      {
        storage: 'disk',
        label: 'Log on disk',
        cells: state.log.map(({ command }, offset) => ({
          index: offset + 1,
          text: command,
          isPending: offset >= state.commit,
        })),
      },
    ],
  }),
});

const running = (now: SystemSnapshot) => replicas.filter(now.isUp).map((id) => now.state<Replica>(id));
const leaderOf = (now: SystemSnapshot) =>
  running(now)
    .filter(({ role }) => role.kind === 'leader')
    .sort((a, b) => b.term - a.term)[0];
const isConfirmed = (now: SystemSnapshot) => now.client('client').done.length > 0;

function* decisionsOf(old: Replica, { role, term, log, commit }: Replica): Generator<string> {
  const isLeader = role.kind === 'leader';
  if (role.kind === 'candidate' && old.role.kind !== 'candidate')
    yield 'hasn’t heard from a leader in time. To take over, it first asks the others for their logs.';
  if (role.kind === 'follower' && role.leader === null && term > old.term)
    yield 'send(s) (their|its) log to the replica that is taking over, and stop(s) accepting entries from earlier leaders.';
  if (isLeader && old.role.kind !== 'leader')
    yield 'has read the logs of a majority, so it has every committed entry and becomes the **leader**.';
  else if (isLeader && log.length > old.log.length)
    yield `stores the command as entry ${log.length}. One copy isn’t a majority, so it replicates the entry before it responds.`;
  if (isLeader && commit > old.commit)
    yield `**commits** the log up to entry ${commit}, because a majority has stored it.`;
}

function* copiesOf(old: Replica, { role, log, commit }: Replica): Generator<string> {
  if (role.kind === 'leader') return;
  if (log.length > old.log.length) yield `store(s) ${formatEntryRange(old.log.length + 1, log.length)}.`;
  if (commit > old.commit)
    yield `appl(y|ies) ${formatEntryRange(old.commit + 1, commit)}, which the leader has committed.`;
}

const script = ['at 10ms client setup sends +€100 to n1', 'at 122ms client client sends −€80 to n1'];

const diagram: Diagram = {
  title: 'Commit by majority',
  height: { wide: 378, narrow: 516 },
  boxes: [
    {
      id: 'client',
      name: 'Client',
      kind: 'client',
      wide: [2, 48, 110, 52],
      narrow: [115, 2, 110, 48],
      show: ({ waiting, done }: ClientSnapshot) =>
        waiting.length > 0 ? { status: 'waiting' } : done.length > 0 ? { status: 'confirmed' } : {},
    },
    replica('n1', [260, 2, 200, 144], [90, 100, 160, 144]),
    replica('n2', [2, 232, 200, 144], [2, 322, 160, 144]),
    replica('n3', [518, 232, 200, 144], [178, 322, 160, 144]),
  ],
  routes: [
    { between: ['client', 'n2'], narrow: [[36, 26]] },
    { between: ['client', 'n3'], narrow: [[304, 26]] },
    {
      between: ['n2', 'n3'],
      narrow: [
        [82, 491],
        [258, 491],
      ],
    },
  ],
  arrows(now) {
    const leader = leaderOf(now)?.self;
    if (leader === undefined) return [];
    const followers = replicas.filter((id) => id !== leader);
    return [
      ['client', leader, 'commands'],
      ...followers.map((id): DiagramArrow => [leader, id, 'replicates']),
    ];
  },
  label(message: string | QuorumMessage | ClientReply | RedirectReply, { from, to }) {
    if (typeof message === 'string') return { text: message };
    if (!('kind' in message))
      return {
        kind: 'reply',
        text: 'redirectTo' in message ? 'not leader' : 'OK',
      };
    switch (message.kind) {
      case 'store': {
        const { start, commit } = message;
        const count = message.entries.length;
        return count === 0
          ? { text: `commit ${commit}`, isIdle: true }
          : {
              text: `store ${count > 1 ? `${start + 1}–` : ''}${start + count}`,
              retryReason: `${from} has no acknowledgment from ${to}, so it resends ${formatEntryRange(start + 1, start + count)}.`,
            };
      }
      case 'stored':
        return { kind: 'reply', text: `ack ${message.position}`, isIdle: true };
      case 'prepare':
        return { text: 'your log?' };
      case 'promise':
        return { kind: 'reply', text: 'my log' };
    }
  },
  legend: { settled: 'committed', pending: 'not known to be committed' },

  changes: (before, after) => [
    ...describeNodes(replicas, before, after, decisionsOf),
    ...describeNodes(replicas, before, after, copiesOf).map(routine),
    isConfirmed(after) && !isConfirmed(before) && routine('The client receives `OK`.'),
  ],
  outcome(end) {
    const leader = leaderOf(end);
    if (running(end).length < 2)
      return {
        kind: 'stalled',
        text: 'Fewer than two of the three replicas are running. Without a **majority**, nothing new can be committed. Restart a replica to continue.',
      };
    if (!leader || !isConfirmed(end))
      return {
        kind: 'stalled',
        text: 'A majority is running, but the client is still waiting for a leader to respond.',
      };
    const holders = running(end).filter(({ log }) => log.some(({ client }) => client === 'client'));
    return holders.includes(leader)
      ? {
          kind: 'ok',
          text: `The withdrawal is committed and confirmed. ${formatList(holders.map(({ self }) => self))} have it, and ${leader.self} is the leader.`,
        }
      : {
          kind: 'failed',
          text: 'The withdrawal was confirmed, but the leader doesn’t have it.',
        };
  },

  cases: [
    {
      name: 'Normal case',
      system,
      script: [...script, 'at 137ms delay message 4 from n1 to n3 by 30ms'],
      steps: [
        {
          at: 121,
          caption:
            'The **leader** copies each command to two **followers**. It confirms a command once a **majority**, two of the three replicas, has stored it.',
          shows: {
            n1: ['Leader, 3 of 3 copies', '1 +€100'],
            n2: '1 +€100',
            n3: '1 +€100',
          },
        },
        {
          at: 127,
          caption: 'The client withdraws €80.',
          shows: { 'client>n1': '−€80' },
        },
        {
          at: 137,
          caption:
            'The leader stores the command as entry 2 and replicates it. One copy isn’t enough, so the balance doesn’t change yet.',
          shows: {
            n1: ['Leader, 1 of 3 copies', '2 −€80 (pending)', '€100'],
            'n1>n2': 'store 2',
            'n1>n3': 'store 2',
          },
        },
        {
          at: 147,
          caption: 'n2 stores the entry and acknowledges it. The message to n3 is slow.',
          shows: { 'n2>n1': 'ack 2', 'n1>n3': 'store 2' },
        },
        {
          at: 157,
          caption:
            'Two of three replicas have entry 2, so it’s **committed**. The leader applies it and responds, without waiting for n3.',
          shows: {
            n1: ['Leader, 2 of 3 copies', '2 −€80', '€20'],
            'n1>client': 'OK',
            n3: 'not 2 −€80 (pending)',
          },
        },
        {
          at: 177,
          caption: 'The client already has its response when n3 stores the entry.',
          shows: { client: 'confirmed', 'n3>n1': 'ack 2' },
        },
        {
          at: 205,
          caption: 'The leader’s next heartbeat tells the followers that entry 2 is committed.',
          shows: { 'n1>n2': 'commit 2', 'n1>n3': 'commit 2' },
        },
        {
          at: 221,
          caption:
            'The client got its response once a majority had entry 2. The followers applied it later, when the leader told them that it’s committed. All three replicas have €20.',
          shows: { n1: '€20', n2: '€20', n3: '€20' },
        },
      ],
    },
    {
      name: 'Followers down',
      system,
      script: [...script, 'at 121ms crash n2', 'at 121ms crash n3', 'at 280ms restart n2'],
      steps: [
        {
          at: 137,
          caption: 'Both followers have crashed. The leader has the withdrawal safely on its own disk.',
          shows: { n1: '2 −€80 (pending)', n2: 'Crashed', n3: 'Crashed' },
          predict: {
            question: 'What does the leader tell the client?',
            options: ['OK', 'The withdrawal failed', 'Nothing yet'],
            answer: 2,
          },
        },
        {
          at: 205,
          caption:
            'One copy isn’t a majority, but the entry can still be committed later. So the leader keeps retrying, and the client waits.',
          shows: {
            n1: 'Leader, 1 of 3 copies',
            'n1>n2': 'store 2 (lost)',
            client: 'waiting',
          },
        },
        {
          at: 305,
          caption: 'n2 restarts, and the next retry reaches it.',
          shows: { n2: 'Follower', 'n1>n2': 'store 2' },
        },
        {
          at: 315,
          caption: 'It stores the entry and acknowledges it.',
          shows: { 'n2>n1': 'ack 2' },
        },
        {
          at: 325,
          caption: 'Two copies are a majority, so the leader commits and responds.',
          shows: { n1: ['Leader, 2 of 3 copies', '€20'], 'n1>client': 'OK' },
        },
        {
          at: 421,
          isSummary: true,
          caption:
            'The withdrawal had to wait until n2 was back. Three replicas keep working with one down, but not with two.',
          shows: { client: 'confirmed', n1: '€20', n2: '€20', n3: 'Crashed' },
        },
      ],
    },
    {
      name: 'Leader crashes',
      system,
      script: [...script, 'at 137ms lose message 4 from n1 to n3', 'at 165ms crash n1'],
      steps: [
        {
          at: 157,
          caption: 'Entry 2 never reached n3. The leader commits it with two copies and responds.',
          shows: { 'n1>client': 'OK', n3: 'not 2 −€80 (pending)' },
        },
        {
          at: 346,
          caption:
            'The leader crashes. n3, which missed the withdrawal, times out first and starts to take over.',
          shows: { n1: 'Crashed', n3: ['Taking over', 'not 2 −€80 (pending)'] },
          predict: {
            question: 'Does the confirmed withdrawal survive?',
            options: ['Yes', 'No'],
            answer: 0,
          },
        },
        {
          at: 356,
          caption:
            'A new leader must first read the logs of a majority. Any majority includes a replica that has entry 2.',
          shows: { 'n2>n3': 'my log' },
        },
        {
          at: 366,
          caption: 'n3 continues from the most up-to-date log, and replicates it.',
          shows: {
            n3: ['Leader, 1 of 3 copies', '2 −€80 (pending)'],
            'n3>n2': 'store 1–2',
          },
        },
        {
          at: 376,
          caption: 'n2 acknowledges the new leader’s log.',
          shows: { 'n2>n3': 'ack 2' },
        },
        {
          at: 386,
          caption: 'The new leader applies the withdrawal and confirms it again.',
          shows: { n3: ['2 −€80', '€20'], 'n3>client': 'OK' },
        },
        {
          at: 482,
          isSummary: true,
          caption:
            'Both running replicas have €20. The withdrawal outlived its leader, because n3 copied it from n2 before taking over.',
          shows: {
            n1: 'Crashed',
            n2: ['2 −€80', '€20'],
            n3: ['2 −€80', '€20'],
          },
        },
      ],
    },
  ],
};

export default diagram;
