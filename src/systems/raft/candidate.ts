import { sendAll, type NodeId } from '../../sim/index.ts';
import { becomeLeader, checkQuorum } from './leader.ts';
import { lastIndex, lastTerm } from './log.ts';
import { hasLeftCluster } from './membership.ts';
import { otherMembers } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { VoteRequest, Server, Term, VoteReply } from './types.ts';

/**
 * Handles the election timer (§5.2). A server outside the cluster waits until it's added. It also stops
 * redirecting clients to its last known leader, because it wouldn't learn of a new one.
 */
export function onElectionTimeout<State, Command>(context: StepContext<State, Command>): void {
  const { raft, server } = context;
  if (server.role.kind === 'leader') checkQuorum(context, server.role);
  else if (hasLeftCluster(server)) server.role = { kind: 'follower', leader: null };
  else if (raft.preVote) startPreVote(context);
  else startElection(context);
}

/**
 * Handles TimeoutNow, with which the leader transfers leadership to this server. The server skips the
 * pre-vote, because the others still have a leader and would reject it (dissertation §3.10).
 */
export function onTimeoutNow<State, Command>(context: StepContext<State, Command>, term: Term): void {
  const { raft, server } = context;
  const isFollower = server.role.kind === 'follower' && !hasLeftCluster(server);
  if (isFollower && !raft.rules.isStale(term, server.currentTerm)) startElection(context);
}

/** Requests pre-votes for the next term, without changing the server's own term (dissertation §9.6). */
function startPreVote<State, Command>(context: StepContext<State, Command>): void {
  const { raft, server, effects } = context;
  server.role = { kind: 'pre-candidate', votes: [] };
  const request = { kind: 'PreVote', ...voteRequestOf(server, server.currentTerm + 1) } as const;
  effects.push(raft.electionTimer, ...sendAll(otherMembers(server), request));
  recordVote(context, server.self);
}

/**
 * Starts a new term, votes for itself, and requests the votes of all other members (§5.2). If the election timer fires
 * before the election is decided, the server tries again.
 */
export function startElection<State, Command>(context: StepContext<State, Command>): void {
  const { raft, server, effects } = context;
  server.currentTerm += 1;
  server.votedFor = server.self;
  server.role = { kind: 'candidate', votes: [] };
  const request = { kind: 'RequestVote', ...voteRequestOf(server, server.currentTerm) } as const;
  effects.push(raft.electionTimer, ...sendAll(otherMembers(server), request));
  recordVote(context, server.self);
}

const voteRequestOf = ({ log }: Server<unknown, unknown>, term: Term): VoteRequest => ({
  term,
  lastLogIndex: lastIndex(log),
  lastLogTerm: lastTerm(log),
});

/**
 * Counts a vote or a pre-vote. A pre-vote isn't tied to a term: its sender can be in an earlier term, and
 * even a late reply shows that the sender would have voted for this server.
 */
export function onVoteReply<State, Command>(
  context: StepContext<State, Command>,
  voter: NodeId,
  { kind, term, voteGranted }: VoteReply,
): void {
  const { raft, server } = context;
  const isExpected =
    kind === 'PreVoteReply'
      ? server.role.kind === 'pre-candidate'
      : server.role.kind === 'candidate' && !raft.rules.isStale(term, server.currentTerm);
  if (isExpected && voteGranted) recordVote(context, voter);
}

function recordVote<State, Command>(context: StepContext<State, Command>, voter: NodeId): void {
  const { raft, server } = context;
  const { role, members } = server;
  if (role.kind !== 'pre-candidate' && role.kind !== 'candidate') return;
  const votes = raft.rules.countVote(role.votes, voter);
  server.role = { kind: role.kind, votes };
  if (!raft.rules.hasWon(votes, members)) return;
  if (role.kind === 'pre-candidate') startElection(context);
  else becomeLeader(context);
}
