import {
  routine,
  type DiagramArrow,
  type DiagramBox,
  type Diagram,
  type Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import {
  highestTermLeader,
  describeRaftChanges,
  raftMessageLabel,
  runningServers,
  serverBoxContent,
} from '../../../src/figures/diagram/raft-diagram-parts.ts';
import type { ClientSnapshot, SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import { reply } from '../../../src/sim/index.ts';
import { raftSystem, type Cluster } from '../../../src/systems/raft/cluster.ts';
import { slowTiming } from '../../../src/systems/raft/slow-timing.ts';
import type { KeyValues } from '../../../src/systems/raft/key-value.ts';

const servers = ['n1', 'n2', 'n3'];
const server = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: id,
  kind: 'service',
  wide,
  narrow,
  show: serverBoxContent,
});

// Heartbeats are rare enough that none crosses the write.
const system = raftSystem({ preVote: false, ...slowTiming });

/** Asynchronous replication: the leader confirms a write as soon as it's in its own log. */
const withoutMajority: Cluster = {
  ...system,
  program: (node) => {
    const raft = system.program(node);
    return {
      ...raft,
      step(before, input) {
        const { state, effects } = raft.step(before, input);
        const others = effects.filter((effect) => effect.kind !== 'reply' || effect.reply.kind !== 'done');
        const repliesEarly = input.kind === 'request' && state.role.kind === 'leader';
        return {
          state,
          effects: repliesEarly ? [...others, reply(input, { kind: 'done', output: null } as const)] : others,
        };
      },
    };
  },
};

const script = [
  'at 5ms fire election of n1',
  'at 50ms client setup sends set x 0 to n1',
  'at 160ms client c1 sends set x 1 to n1',
];

const isAcknowledged = (now: SystemSnapshot) => now.client('c1').done.length > 0;
const hasWrite = ({ machine }: { machine: unknown }) => (machine as KeyValues)['x'] === 1;
function isWriteLost(end: SystemSnapshot): boolean {
  const leader = highestTermLeader(end);
  return isAcknowledged(end) && leader !== undefined && !hasWrite(leader);
}

const diagram: Diagram = {
  title: 'Raft log replication',
  height: { wide: 378, narrow: 516 },
  boxes: [
    {
      id: 'c1',
      name: 'Client',
      kind: 'client',
      wide: [2, 48, 110, 52],
      narrow: [115, 2, 110, 48],
      show: ({ waiting, done }: ClientSnapshot) =>
        waiting.length > 0 ? { status: 'waiting' } : done.length > 0 ? { status: 'x=1 confirmed' } : {},
    },
    server('n1', [260, 2, 200, 144], [90, 100, 160, 144]),
    server('n2', [2, 232, 200, 144], [2, 322, 160, 144]),
    server('n3', [518, 232, 200, 144], [178, 322, 160, 144]),
  ],
  routes: [
    { between: ['c1', 'n2'], narrow: [[36, 26]] },
    { between: ['c1', 'n3'], narrow: [[304, 26]] },
    {
      between: ['n2', 'n3'],
      narrow: [
        [82, 491],
        [258, 491],
      ],
    },
  ],
  arrows(now) {
    const leader = highestTermLeader(now)?.id;
    if (leader === undefined) return [];
    const followers = servers.filter((id) => id !== leader);
    return [['c1', leader, 'commands'], ...followers.map((id): DiagramArrow => [leader, id, 'replicates'])];
  },
  label: raftMessageLabel,
  legend: {
    settled: 'committed',
    pending: 'not known to be committed',
    timer: 'election timer',
  },

  changes: (before, after) => [
    ...describeRaftChanges(before, after),
    isAcknowledged(after) && !isAcknowledged(before) && routine('The client receives `OK`.'),
  ],
  outcome(end) {
    const running = runningServers(end);
    const leader = highestTermLeader(end);
    if (isWriteLost(end))
      return {
        kind: 'failed',
        text: `The client was told that \`x=1\` succeeded, but the new leader, ${leader!.id}, doesn’t have it. An acknowledged write is **lost**.`,
      };
    if (running.length < 2)
      return {
        kind: 'stalled',
        text: 'Fewer than two of the three servers are running. Without a **majority**, the cluster can’t keep a leader or commit new entries. Restart a server to continue.',
      };
    if (leader && !isAcknowledged(end))
      return {
        kind: 'stalled',
        text: 'The cluster has a leader, but the client never got a reply, so it can’t know whether its write took effect.',
      };
    if (!leader)
      return {
        kind: 'stalled',
        text: 'The servers haven’t settled on a leader yet, so writes have to wait.',
      };
    const applied = running.filter(hasWrite).map(({ id }) => id);
    return {
      kind: 'ok',
      text: `${leader.id} is the leader of term ${leader.currentTerm}. The write \`x=1\` is committed, and ${formatList(applied)} ${applied.length === 1 ? 'has' : 'have'} applied it.`,
    };
  },

  solution: { exercise: 'raft/append-entries', boxes: servers, system },
  cases: [
    {
      name: 'Normal case',
      system,
      script,
      steps: [
        {
          at: 150,
          caption:
            'One **leader** copies its log of commands to the **followers**. An entry is **committed** once a majority has it. So far, that’s the leader’s empty first entry (no-op) and `x=0`.',
          shows: {
            n1: ['Leader, term 1', '2 x=0'],
            n2: ['Follower, term 1', '2 x=0'],
            n3: '2 x=0',
          },
        },
        {
          at: 165,
          caption: 'The client sends the command `x=1` to the leader.',
          shows: { 'c1>n1': 'x=1' },
        },
        {
          at: 175,
          caption:
            'The leader appends the command to its log as entry 3 and sends it to the followers in an `AppendEntries` RPC. The entry isn’t committed yet.',
          shows: {
            n1: '3 x=1 (pending)',
            'n1>n2': 'Append 3',
            'n1>n3': 'Append 3',
          },
        },
        {
          at: 185,
          caption: 'Each follower writes the entry to disk and acknowledges it.',
          shows: {
            n2: '3 x=1 (pending)',
            n3: '3 x=1 (pending)',
            'n2>n1': 'stored 3',
            'n3>n1': 'stored 3',
          },
        },
        {
          at: 195,
          caption:
            'A **majority** has stored entry 3, so it’s **committed**. The leader applies it to its state in memory and replies to the client.',
          shows: { n1: ['3 x=1', 'x=1'], 'n1>c1': 'OK', n2: 'not x=1' },
        },
        {
          at: 230,
          caption:
            'The followers don’t know that yet. The next **heartbeat** carries the leader’s commit index.',
          shows: {
            'n1>n2': 'heartbeat',
            'n1>n3': 'heartbeat',
            n2: '3 x=1 (pending)',
          },
        },
        {
          at: 246,
          caption:
            'The client got its reply as soon as a majority had entry 3. The followers applied it later, when a heartbeat told them that it’s committed. All three servers now have the same state.',
          shows: {
            n1: ['3 x=1', 'x=1'],
            n2: ['3 x=1', 'x=1'],
            n3: ['3 x=1', 'x=1'],
          },
        },
      ],
    },
    {
      name: 'Leader crashes',
      system,
      script: [...script, 'at 175ms lose message 5 from n1 to n3', 'at 205ms crash n1'],
      steps: [
        {
          at: 195,
          caption:
            'This time, the message with entry 3 never reached n3. Two of three servers are a majority, so the leader commits `x=1` anyway.',
          shows: {
            n1: '3 x=1',
            n2: '3 x=1 (pending)',
            n3: 'not 3 x=1 (pending)',
            'n1>c1': 'OK',
          },
        },
        {
          at: 360,
          caption: 'The leader crashes. Without its heartbeats, the followers’ **election timers** run down.',
          shows: {
            n1: ['Crashed', 'erased'],
            c1: 'x=1 confirmed',
            n2: 'Follower, term 1',
          },
        },
        {
          at: 423,
          caption: 'n3 times out first and asks for votes.',
          shows: { n3: 'Candidate, term 2', 'n3>n2': 'RequestVote' },
          predict: {
            question: 'Does n3 become the leader?',
            options: ['Yes', 'No'],
            answer: 1,
          },
        },
        {
          at: 433,
          caption:
            'n2 rejects the vote request, because its own log is more up to date. This rule protects committed entries.',
          shows: { 'n2>n3': 'vote: no' },
        },
        {
          at: 484,
          caption: 'n2 times out and starts its own election.',
          shows: { n2: 'Candidate, term 3', 'n2>n3': 'RequestVote' },
        },
        {
          at: 494,
          caption: 'n3 votes for it.',
          shows: { 'n3>n2': 'vote: yes' },
        },
        {
          at: 504,
          caption: 'n2 is the new leader. It appends a no-op for its term and replicates it.',
          shows: {
            n2: ['Leader, term 3', '4 no-op (pending)'],
            'n2>n3': 'Append 4',
          },
        },
        {
          at: 514,
          caption:
            'n3 rejects entry 4, because it doesn’t have the entry before it. This is the **consistency check**.',
          shows: { 'n3>n2': 'rejected', n3: 'not 4 no-op (pending)' },
        },
        {
          at: 524,
          caption: 'The leader backs up and sends both entries.',
          shows: { 'n2>n3': 'Append 3–4' },
        },
        {
          at: 620,
          caption:
            'n3 has caught up, and both servers have applied `x=1`. The confirmed write survived the crash, because only a server that had it could win the election.',
          shows: { n2: ['3 x=1', 'x=1'], n3: ['3 x=1', 'x=1'] },
        },
      ],
    },
    {
      name: 'No majority rule',
      system: withoutMajority,
      script,
      goal: {
        text: 'Make the cluster lose a write that it has confirmed.',
        hint: 'In step 2, drop both `Append 3` messages, and then crash the leader.',
        isMet: isWriteLost,
        solution: [1, 'drop n1>n2', 'drop n1>n3', 'crash n1'],
      },
      steps: [
        {
          at: 165,
          caption: 'This leader has a bug: it confirms a write without waiting for a majority.',
          shows: { 'c1>n1': 'x=1' },
        },
        {
          at: 175,
          caption: 'It replies `OK` while the entry is still on its way to the followers.',
          shows: {
            'n1>c1': 'OK',
            'n1>n2': 'Append 3',
            n2: 'not 3 x=1 (pending)',
          },
        },
        {
          at: 246,
          caption:
            'Nothing failed, so the followers got the entry and the bug stayed hidden. Go back and cause some faults.',
          shows: { n2: '3 x=1', n3: '3 x=1' },
        },
      ],
    },
  ],
};

export default diagram;
