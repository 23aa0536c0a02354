import type {
  DiagramArrow,
  DiagramBox,
  BoxContent,
  Diagram,
  Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import {
  highestTermLeader,
  describeRaftChanges,
  raftMessageLabel,
  runningServers,
  serverBoxContent,
} from '../../../src/figures/diagram/raft-diagram-parts.ts';
import { readRaftState } from '../../../src/systems/raft/description/server-state.ts';
import { raftSystem } from '../../../src/systems/raft/cluster.ts';
import { slowTiming } from '../../../src/systems/raft/slow-timing.ts';

const servers = ['n1', 'n2', 'n3'];
const system = raftSystem({ preVote: false, ...slowTiming });

/** The server's vote and the votes that it has collected, in place of its log. */
function showVotes(state: unknown): BoxContent {
  const server = readRaftState(state);
  if (!server) return {};
  const { role, votes, votedFor } = server;
  const received = role === 'leader' ? 'majority' : role === 'follower' ? 'none' : `${votes.length} of 3`;
  return {
    ...serverBoxContent(state),
    sections: [
      { storage: 'memory', label: 'Votes won', value: received },
      {
        storage: 'disk',
        label: 'Voted for',
        value: votedFor ?? 'nobody',
      },
    ],
  };
}

const server = (id: string, wide: Rect, narrow: Rect): DiagramBox => ({
  id,
  name: id,
  kind: 'service',
  wide,
  narrow,
  show: showVotes,
});

const script = ['at 5ms fire election of n1', 'at 160ms crash n1'];

const diagram: Diagram = {
  title: 'Raft leader election',
  height: { wide: 310, narrow: 400 },
  boxes: [
    server('n1', [265, 2, 190, 120], [90, 2, 160, 120]),
    server('n2', [20, 188, 190, 120], [2, 212, 160, 120]),
    server('n3', [510, 188, 190, 120], [178, 212, 160, 120]),
  ],
  routes: [
    {
      between: ['n2', 'n3'],
      narrow: [
        [60, 368],
        [280, 368],
      ],
    },
  ],
  arrows(now) {
    const leader = highestTermLeader(now)?.id;
    if (leader === undefined) return [];
    return servers.filter((id) => id !== leader).map((id): DiagramArrow => [leader, id, 'heartbeats']);
  },
  label(message: Parameters<typeof raftMessageLabel>[0], link) {
    // The logs aren't shown, so a new leader's no-op entry counts as a heartbeat.
    const kind = typeof message === 'string' ? undefined : message.kind;
    if (kind === 'AppendEntries') return { text: 'heartbeat', isIdle: true };
    return kind === 'AppendEntriesReply' ? null : raftMessageLabel(message, link);
  },
  legend: { timer: 'election timer' },

  changes: (before, after) => describeRaftChanges(before, after, { showsLogs: false }),
  outcome(end) {
    const running = runningServers(end);
    const leader = highestTermLeader(end);
    if (running.length < 2)
      return {
        kind: 'stalled',
        text: 'Fewer than two of the three servers are running, so no candidate can win a **majority**. Restart a server to continue.',
      };
    if (!leader)
      return {
        kind: 'stalled',
        text: 'The servers haven’t settled on a leader yet.',
      };
    const followers = running.filter(({ id }) => id !== leader.id).map(({ id }) => id);
    return {
      kind: 'ok',
      text: `${leader.id} is the leader of term ${leader.currentTerm}. Its heartbeats keep ${formatList(followers)} from starting an election.`,
    };
  },

  solution: { exercise: 'raft/request-vote', boxes: servers, system },
  cases: [
    {
      name: 'Normal case',
      system,
      script,
      steps: [
        {
          at: 124,
          caption:
            'Three servers have elected one **leader**. Its heartbeats reset each **follower**’s **election timer**. If a timer runs out, that follower starts an election.',
          shows: {
            n1: 'Leader, term 1',
            n2: ['Follower, term 1', 'n1'],
            n3: 'Follower, term 1',
          },
        },
        {
          at: 130,
          caption:
            'The leader sends regular **heartbeats**. Each one resets the follower’s timer to a random timeout.',
          shows: { 'n1>n2': 'heartbeat', 'n1>n3': 'heartbeat' },
        },
        {
          at: 440,
          caption: 'The leader crashes. Without heartbeats, both timers run down, and n2’s is shorter.',
          shows: {
            n1: 'Crashed',
            n2: 'Follower, term 1',
            n3: 'Follower, term 1',
          },
        },
        {
          at: 500,
          caption:
            'n2 becomes a **candidate**. It starts **term** 2, votes for itself and asks the others for their votes.',
          shows: {
            n2: ['Candidate, term 2', '1 of 3', 'n2'],
            'n2>n3': 'RequestVote',
          },
        },
        {
          at: 510,
          caption:
            'n3 moves to term 2. It hasn’t voted in that term, so it writes its vote to disk and grants it.',
          shows: { n3: ['Follower, term 2', 'n2'], 'n3>n2': 'vote: yes' },
        },
        {
          at: 520,
          caption:
            'Two of three votes are a **majority**. n2 is the leader of term 2, and announces that with a heartbeat.',
          shows: { n2: 'Leader, term 2', 'n2>n3': 'heartbeat' },
        },
        {
          at: 530,
          caption:
            'n2 replaced the crashed leader because its timer ran out first. Now its heartbeats keep n3 from starting an election.',
          shows: {
            n1: 'Crashed',
            n2: 'Leader, term 2',
            n3: ['Follower, term 2', 'n2'],
          },
        },
      ],
    },
    {
      name: 'Two candidates',
      system,
      script: [...script, 'at 500ms delay message 1 from n2 to n3 by 80ms'],
      steps: [
        {
          at: 500,
          caption: 'The leader has crashed, and n2 asks for votes. This time, its request to n3 is slow.',
          shows: { n2: 'Candidate, term 2', 'n2>n3': 'RequestVote' },
        },
        {
          at: 563,
          caption: 'n3 times out before the request arrives. Now term 2 has two candidates.',
          shows: { n2: 'Candidate, term 2', n3: 'Candidate, term 2' },
          predict: {
            question: 'Who wins term 2?',
            options: ['n2', 'n3', 'Both', 'Neither'],
            answer: 3,
          },
        },
        {
          at: 573,
          caption: 'Neither. A server has one vote per term, and n2 has voted for itself.',
          shows: { n2: 'n2', 'n2>n3': 'vote: no' },
        },
        {
          at: 590,
          caption: 'So has n3. This is a **split vote**: term 2 ends without a leader.',
          shows: { n2: '1 of 3', n3: '1 of 3', 'n3>n2': 'vote: no' },
        },
        {
          at: 846,
          caption: 'Both candidates picked a new random timeout. n3’s expires first, and it starts term 3.',
          shows: { n3: 'Candidate, term 3', n2: 'Candidate, term 2' },
        },
        {
          at: 856,
          caption: 'n2 sees the higher term and becomes a follower. In the new term, it can vote again.',
          shows: { n2: ['Follower, term 3', 'n3'], 'n2>n3': 'vote: yes' },
        },
        {
          at: 876,
          caption:
            'n3 wins term 3 with n2’s vote. The split vote cost one more timeout, but no term had two leaders.',
          shows: { n3: 'Leader, term 3' },
        },
      ],
    },
    {
      name: 'Two crashes',
      system,
      script: [...script, 'at 160ms crash n2', 'at 700ms restart n2'],
      steps: [
        {
          at: 563,
          caption: 'n1 and n2 have crashed. n3 has the vote of every running server: its own.',
          shows: {
            n1: 'Crashed',
            n2: 'Crashed',
            n3: ['Candidate, term 2', '1 of 3'],
          },
          predict: {
            question: 'Does n3 win term 2?',
            options: ['Yes', 'No'],
            answer: 1,
          },
        },
        {
          at: 690,
          caption:
            'It needs a majority of the whole cluster. For all it knows, the other two are only cut off by a network partition, and have elected a leader.',
          shows: { n3: ['Candidate, term 2', '1 of 3'] },
        },
        {
          at: 846,
          caption: 'n2 restarts as a follower. n3 times out and tries again in term 3.',
          shows: { n2: 'Follower, term 1', n3: 'Candidate, term 3' },
        },
        {
          at: 856,
          caption: 'n2 grants its vote.',
          shows: { 'n2>n3': 'vote: yes' },
        },
        {
          at: 876,
          caption:
            'n3 wins with n2’s vote. Three servers can elect a leader with one of them down, but not with two.',
          shows: { n3: 'Leader, term 3', n1: 'Crashed' },
        },
      ],
    },
  ],
};

export default diagram;
