import { send, type NodeId } from '../../sim/index.ts';
import type { StepContext } from './step-context.ts';
import type { VoteRequest } from './types.ts';

/**
 * The RequestVote receiver (Figure 2). A server that grants its vote restarts its election timer, so that the candidate
 * has enough time to win (§5.2).
 */
export function onRequestVote<State, Command>(
  { raft, server, effects }: StepContext<State, Command>,
  candidate: NodeId,
  request: VoteRequest,
): void {
  const voteGranted = raft.rules.grantVote(server, candidate, request);
  effects.push(send(candidate, { kind: 'RequestVoteReply', term: server.currentTerm, voteGranted }));
  if (!voteGranted) return;
  server.votedFor = candidate;
  if (server.role.kind === 'pre-candidate') server.role = { kind: 'follower', leader: null };
  effects.push(raft.electionTimer);
}

/** A pre-vote changes nothing in the voter: not its term, not its vote, and not its timer. */
export function onPreVote<State, Command>(
  context: StepContext<State, Command>,
  from: NodeId,
  request: VoteRequest,
): void {
  const { raft, server, effects } = context;
  const hasLiveLeader = server.role.kind === 'leader' || hadRecentLeaderContact(context);
  const voteGranted = raft.rules.grantPreVote(server, request, hasLiveLeader);
  effects.push(send(from, { kind: 'PreVoteReply', term: server.currentTerm, voteGranted }));
}

/**
 * Whether the server received a message from a leader within the minimum election timeout. If its clock was
 * set back, the elapsed time is unknown, and the result is false.
 */
function hadRecentLeaderContact<State, Command>({
  raft,
  server,
  clock,
}: StepContext<State, Command>): boolean {
  const elapsed = server.lastContact === null ? Infinity : clock - server.lastContact;
  return elapsed >= 0 && elapsed < raft.electionTimeout[0];
}
