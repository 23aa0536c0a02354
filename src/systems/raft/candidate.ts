import { sendAll, type NodeId } from '../../sim/index.ts';
import { becomeLeader, checkQuorum } from './leader.ts';
import { lastIndex, lastTerm } from './log.ts';
import { hasLeft } from './membership.ts';
import { othersOf } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { Candidacy, Server, Term, VoteReply } from './types.ts';

/**
 * The election timer has fired (§5.2). A server that is not in the cluster waits until it is added. It also stops
 * sending clients to the last leader that it heard from, because it would not learn of a new one.
 */
export function onElectionTimeout<State, Command>(turn: StepContext<State, Command>): void {
  const { raft, server } = turn;
  if (server.role.kind === 'leader') checkQuorum(turn, server.role);
  else if (hasLeft(server)) server.role = { kind: 'follower', leader: null };
  else if (raft.preVote) askWhetherItCouldWin(turn);
  else startElection(turn);
}

/**
 * The leader has asked this server to become the next leader. The server sends no pre-votes, because the others still
 * hear from the leader and would refuse them (dissertation §3.10).
 */
export function onTimeoutNow<State, Command>(turn: StepContext<State, Command>, term: Term): void {
  const { raft, server } = turn;
  const follows = server.role.kind === 'follower' && !hasLeft(server);
  if (follows && !raft.rules.isStale(term, server.currentTerm)) startElection(turn);
}

/** Pre-votes do not change the server's own term (dissertation §9.6). */
function askWhetherItCouldWin<State, Command>(turn: StepContext<State, Command>): void {
  const { raft, server, effects } = turn;
  server.role = { kind: 'pre-candidate', votes: [] };
  const request = { kind: 'PreVote', ...candidacyOf(server, server.currentTerm + 1) } as const;
  effects.push(raft.electionTimer, ...sendAll(othersOf(server), request));
  count(turn, server.self);
}

/**
 * Starts a new term, votes for itself, and requests the votes of all other members (§5.2). If the election timer fires
 * before the election is decided, the server tries again.
 */
export function startElection<State, Command>(turn: StepContext<State, Command>): void {
  const { raft, server, effects } = turn;
  server.currentTerm += 1;
  server.votedFor = server.self;
  server.role = { kind: 'candidate', votes: [] };
  const request = { kind: 'RequestVote', ...candidacyOf(server, server.currentTerm) } as const;
  effects.push(raft.electionTimer, ...sendAll(othersOf(server), request));
  count(turn, server.self);
}

const candidacyOf = ({ log }: Server<unknown, unknown>, term: Term): Candidacy => ({
  term,
  lastLogIndex: lastIndex(log),
  lastLogTerm: lastTerm(log),
});

/**
 * A pre-vote belongs to no term. Its sender may be in an earlier term, and even a late reply shows that the sender was
 * willing to vote for this server.
 */
export function onVoteReply<State, Command>(
  turn: StepContext<State, Command>,
  voter: NodeId,
  { kind, term, voteGranted }: VoteReply,
): void {
  const { raft, server } = turn;
  const isAwaited =
    kind === 'PreVoteReply'
      ? server.role.kind === 'pre-candidate'
      : server.role.kind === 'candidate' && !raft.rules.isStale(term, server.currentTerm);
  if (isAwaited && voteGranted) count(turn, voter);
}

function count<State, Command>(turn: StepContext<State, Command>, voter: NodeId): void {
  const { raft, server } = turn;
  const { role, members } = server;
  if (role.kind !== 'pre-candidate' && role.kind !== 'candidate') return;
  const votes = raft.rules.countVote(role.votes, voter);
  server.role = { kind: role.kind, votes };
  if (!raft.rules.hasWon(votes, members)) return;
  if (role.kind === 'pre-candidate') startElection(turn);
  else becomeLeader(turn);
}
