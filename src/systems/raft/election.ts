import { majorityOf } from '../ordering/quorum/majority.ts';
import type { NodeId } from '../../sim/index.ts';
import { lastIndex, lastTerm } from './log.ts';
import type { VoteRequest, Server } from './types.ts';

/**
 * The state on which a vote depends. The commit index is not part of it, because the voter may not know which entries
 * are committed.
 */
export type Voter = Pick<Server<unknown, unknown>, 'currentTerm' | 'votedFor' | 'log'>;

/** Compares the terms of the last entries, and if they are equal, the lengths of the logs (§5.4.1). */
export function isUpToDate({ lastLogIndex, lastLogTerm }: VoteRequest, log: Voter['log']): boolean {
  const ownTerm = lastTerm(log);
  return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= lastIndex(log));
}

/**
 * Steps 1 and 2 of the RequestVote receiver (Figure 2). If the request had a newer term, the server has already adopted
 * it and cleared its old vote.
 */
export function grantVote(voter: Voter, candidate: NodeId, request: VoteRequest): boolean {
  if (request.term < voter.currentTerm) return false;
  const canVote = voter.votedFor === null || voter.votedFor === candidate;
  return canVote && isUpToDate(request, voter.log);
}

/**
 * Whether the server would vote for the sender in a term that neither has started (dissertation §9.6).
 * Without pre-votes, a server that was partitioned for a while would return with a higher term and depose a
 * healthy leader. A server that is still in contact with a leader rejects the request.
 */
export function grantPreVote(voter: Voter, request: VoteRequest, hasLiveLeader: boolean): boolean {
  return !hasLiveLeader && request.term > voter.currentTerm && isUpToDate(request, voter.log);
}

/** A vote that arrives twice counts once. */
export const countVote = (votes: readonly NodeId[], voter: NodeId): readonly NodeId[] =>
  votes.includes(voter) ? votes : [...votes, voter];

/** Ignores the votes of servers that are no longer members. */
export const hasWon = (votes: readonly NodeId[], members: readonly NodeId[]): boolean =>
  members.filter((member) => votes.includes(member)).length >= majorityOf(members.length);
