import { handleRequestVote } from '#solution/raft/request-vote';
import {
  handleRequestVoteReply,
  startElection,
  type RequestVote,
  type RequestVoteReply,
  type Server,
} from '#solution/raft/run-election';
import { send, sendAll, setTimer, type Program } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseModelCheck, GlobalState } from '#systems/harness/model-spec';
import { withMessageFilter } from '#systems/harness/model-adapters';
import {
  electionHistory,
  findLeaderlessTerm,
  electionSafetyViolation,
  electionRuleViolation,
} from '#systems/harness/raft/election-invariants';
import { raftDescription } from '#systems/raft/description/index';

const reference = { startElection, handleRequestVoteReply };

/** The terms of the entries in each server's log, by its name. */
type Logs = Readonly<Record<string, readonly number[]>>;

const empty: Logs = { n1: [], n2: [], n3: [] };
/** n1 and n2 have committed an entry that n3 lacks. */
const behind: Logs = { n1: [1], n2: [1], n3: [] };

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'two elections',
  description: {
    ...raftDescription,
    legend: '“votes” is the set in which a candidate counts its votes.',
    state: ({ role, currentTerm, votes }: State) => ({
      role: role.kind,
      term: currentTerm,
      text: role.kind === 'follower' ? '' : `votes: ${votes.join(', ') || 'none'}`,
    }),
  },
  bounds: 'three or four servers, and one duplicated message',
  models(own, onFallback) {
    const electing = withReferenceFallback(own, reference, onFallback, { canMutate: true });
    const world = (
      logs: Logs,
      elections: readonly [n1: number, n3: number],
      rest: Partial<ModelOptions> = {},
    ) => {
      const { apart = [], copies = 0, end = () => null } = rest;
      return {
        nodes: Object.fromEntries(
          Object.keys(logs).map((name) => [
            name,
            withMessageFilter(
              serverWith(electing, logs),
              (_, to) => !(apart.includes(name) && apart.includes(to)),
            ),
          ]),
        ),
        faults: { copies, timeouts: { 'n1 election': elections[0], 'n3 election': elections[1] } },
        history: electionHistory,
        violation: (at: GlobalState) => electionRuleViolation(at) ?? end(at),
        consequence: electionSafetyViolation,
      };
    };
    const apart = ['n1', 'n3'];
    return [
      world(empty, [2, 1], { apart }),
      world(empty, [1, 1], { apart, copies: 1 }),
      world({ ...empty, n4: [] }, [1, 1], { apart }),
      world({ ...empty, n4: [] }, [1, 0], { copies: 1 }),
      world({ ...empty, n4: [] }, [2, 0], { apart }),
      world(behind, [1, 1], {
        end: ({ nodes }) =>
          (nodes['n3']!.state as State).role.kind === 'leader'
            ? 'n3 is the leader, but lacks a committed entry.'
            : null,
      }),
      world(empty, [1, 1], { end: findLeaderlessTerm }),
    ];
  },
};

interface ModelOptions {
  /** Servers that can't reach each other, which reduces the number of interleavings. */
  readonly apart: readonly string[];
  readonly copies: number;
  readonly end: (at: GlobalState) => string | null;
}

/** The exercise's server as plain data, with its role as the election invariants expect it. */
interface State extends Omit<Server, 'role' | 'votes'> {
  readonly role: { readonly kind: Server['role'] };
  readonly votes: readonly string[];
}

type Message =
  | ({ readonly kind: 'RequestVote' } & RequestVote)
  | ({ readonly kind: 'RequestVoteReply' } & RequestVoteReply);

const toState = (server: Server): State => ({
  ...server,
  role: { kind: server.role },
  votes: [...server.votes].sort(),
});

const electionTimer = setTimer('election', 150);

const serverWith = (electing: typeof reference, logs: Logs): Program<State, Message> => ({
  init: (id) => ({
    id,
    members: Object.keys(logs),
    currentTerm: Math.max(0, ...logs[id]!),
    votedFor: null,
    role: { kind: 'follower' },
    votes: [],
    // The captions compare the servers' logs.
    log: logs[id]!.map((term) => ({ term, command: 'set x 1' })),
    commitIndex: logs[id]!.length,
    lastLogIndex: logs[id]!.length,
    lastLogTerm: logs[id]!.at(-1) ?? 0,
  }),
  step(state, input) {
    const server: Server = { ...structuredClone(state), role: state.role.kind, votes: new Set(state.votes) };
    if (input.kind === 'timer' && server.role !== 'leader') {
      const request: Message = { ...electing.startElection(server), kind: 'RequestVote' };
      const others = state.members.filter((member) => member !== state.id);
      return { state: toState(server), effects: [electionTimer, ...sendAll(others, request)] };
    }
    if (input.kind !== 'message') return { state, effects: [electionTimer] };
    const { from, message } = input;
    if (message.kind === 'RequestVoteReply') {
      electing.handleRequestVoteReply(server, from, { term: message.term, voteGranted: message.voteGranted });
      return { state: toState(server), effects: [] };
    }
    const log = logs[state.id]!.map((term) => ({ term, command: 'set x 1' }));
    const { voter, reply } = handleRequestVote({ ...state, log, commitIndex: 0 }, from, message);
    const { currentTerm, votedFor } = voter;
    const role: State['role'] = currentTerm > state.currentTerm ? { kind: 'follower' } : state.role;
    return {
      state: { ...state, currentTerm, votedFor, role },
      effects: [send(from, { kind: 'RequestVoteReply', ...reply })],
    };
  },
});
