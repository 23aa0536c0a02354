import { journal } from '../../../src/systems/ordering/index.ts';
import {
  raftServer,
  type Message,
  type Rules as RaftRules,
  type Server,
} from '../../../src/systems/raft/index.ts';
import type { Packet, ModelSpec, GlobalState } from '../../../src/sim/model-check/global-state.ts';
import type { Puzzle } from '../../../src/figures/puzzles/puzzle.ts';

type Name = 'n1' | 'n2' | 'n3';
type PuzzleMessage = Message<readonly string[], string>;
type Nodes = Readonly<Record<Name, Server<readonly string[], string>>>;
type ElectionPuzzleState = GlobalState<Nodes, PuzzleMessage>;

const servers: readonly Name[] = ['n1', 'n2', 'n3'];

const oneCrashEach = { n1: 1, n2: 1, n3: 1 };
const inMemory: Partial<RaftRules> = {
  persistFirst: (_before, _after, effects) => effects,
};

/** The course's Raft server. The election timers of n1 and n3 expired together, so both are candidates in term 1. */
const elections = (
  crashes: Partial<Record<Name, number>>,
  rules: Partial<RaftRules> = {},
): ModelSpec<Nodes, PuzzleMessage> => {
  const server = raftServer(journal, { preVote: false, rules });
  return {
    nodes: { n1: server, n2: server, n3: server },
    faults: { crashes, timeouts: { 'n1 election': 1, 'n3 election': 1 } },
    initialActions: [
      { kind: 'timeout', node: 'n1', timer: 'election' },
      { kind: 'timeout', node: 'n3', timer: 'election' },
    ],
    // n1 and n3 have voted for themselves, so their requests to each other change nothing. Neither do a
    // leader's messages.
    isIgnored: ({ from, to, message }) =>
      !message.kind.startsWith('RequestVote') || (from !== 'n2' && to !== 'n2'),
    history: {
      start: [],
      add: (leaders, nodes) =>
        servers.filter((name) => (leaders as readonly Name[]).includes(name) || isLeader(nodes[name])),
    },
    violation: (at) => (elected(at).length > 1 ? 'two leaders' : null),
  };
};

const isLeader = ({ state }: ElectionPuzzleState['nodes'][Name]): boolean => state.role.kind === 'leader';
/** The servers that have been elected, including any that crashed since. */
const elected = ({ history }: ElectionPuzzleState) => history as readonly Name[];

const electionPuzzle: Puzzle<Nodes, PuzzleMessage> = {
  goal: 'Elect two leaders in the same term.',
  intro:
    'n1 and n3 are both candidates, and each needs n2’s vote. You decide when each message arrives, and you can crash n2 once.',
  visibleNodes: servers,
  rounds: [
    {
      rules: elections({ n2: 1 }, inMemory),
      rule: 'A server votes only if it has no vote stored. It keeps its vote in memory, and restarts with empty memory after a crash.',
      won: () => ({
        headline: 'n1 *and n3* are both leaders.',
        why: 'n2 kept its vote only in memory, lost it in the crash, and voted again. Term 1 now has two leaders.',
      }),
      next: 'Persist the vote',
    },
    {
      rules: elections(oneCrashEach),
      rule: 'A server writes its vote to disk before it replies.',
      power: 'Try again. This time, you can crash each server once.',
      proof: {
        claim: 'Two leaders are elected in',
        why: 'Two leaders need four votes, and there are three servers. One of them would have to vote twice, but its first vote is on disk.',
        within: 'with at most one crash per server',
        without: elections(oneCrashEach, inMemory),
      },
    },
  ],
  displayNode(node, at) {
    const { state, disk } = at.nodes[node];
    const { votedFor, role } = state;
    const kind = role.kind === 'leader' || role.kind === 'candidate' ? role.kind : 'follower';
    const vote = `voted for ${votedFor === node ? 'itself' : votedFor}`;
    const wasElected = elected(at).includes(node);
    return {
      name: node,
      role: kind,
      value: { leader: 'Leader', candidate: 'Candidate', follower: 'Follower' }[kind],
      ...(role.kind === 'candidate' && {
        unit: `${role.votes.length} of 3 votes`,
      }),
      ...(wasElected && {
        unit: kind === 'leader' ? '2 of 3 votes' : 'was leader',
      }),
      ...(wasElected && elected(at).length > 1 && { is: 'wrong' }),
      notes: [votedFor === null ? 'no vote stored' : `${vote} (${disk['vote'] ? 'on disk' : 'in memory'})`],
    };
  },
  labelPacket({ from, to, message }) {
    const candidate = (to === 'n2' ? from : to) as Name;
    const reply = 'voteGranted' in message && `${message.voteGranted ? 'Vote' : 'No vote'} for ${candidate}`;
    return {
      text: reply || `${candidate} requests a vote`,
    };
  },
  describeMove: (before, move, after) =>
    'packet' in move ? describeDelivery(move.packet, after) : describeCrash(move.node as Name, before, after),
  ending: (at) => {
    const [leader] = elected(at);
    return leader
      ? `Only ${leader} was elected. That’s the correct outcome, so try another order.`
      : 'Nobody was elected. You still need two leaders.';
  },
};

function describeDelivery(
  { from, to, message }: Packet<PuzzleMessage>,
  { nodes }: ElectionPuzzleState,
): string {
  const { votedFor, role } = nodes[to as Name].state;
  if (message.kind === 'RequestVote')
    return votedFor === from
      ? `${to} votes for ${from}.`
      : `${to} has already voted for ${votedFor}, so it rejects the request.`;
  if (role.kind === 'leader') return `${to} has two of three votes and becomes the leader.`;
  return `${to} receives n2’s reply, but ${role.kind === 'candidate' ? 'gets no vote' : 'is no longer a candidate'}.`;
}

function describeCrash(node: Name, before: ElectionPuzzleState, after: ElectionPuzzleState): string {
  const { votedFor, role } = before.nodes[node].state;
  const hasVote = after.nodes[node].state.votedFor !== null;
  return [
    `${node} crashes and restarts.`,
    votedFor !== null && `It ${hasVote ? 'reads its vote from disk' : 'has lost its vote'}.`,
    role.kind !== 'follower' && 'It’s now a follower.',
  ]
    .filter(Boolean)
    .join(' ');
}

export default electionPuzzle;
