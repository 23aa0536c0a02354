/**
 * Four of five servers have stored Ana's €50 deposit when the leader crashes.
 * n5, which missed it, is the first to ask for votes. If it wins, the deposit
 * is gone. Write the voter's side of the election. Here, the voter is in term 1
 * and has two entries from that term:
 *
 * ```text
 * n5 asks in term 2, with one entry     rejected: it lacks the deposit
 * n2 asks in term 2, with both entries  granted
 * n3 asks in term 2, with both entries  rejected: n2 has the vote
 * ```
 *
 * - Only an up-to-date candidate gets the vote. Its last entry needs a higher
 *   term than the voter's last entry, or the same term and no lower index.
 * - One candidate per term gets the vote. Record it in `votedFor`. If that
 *   candidate asks again, it gets the vote again.
 * - An older term is rejected. Every reply carries the voter's `currentTerm`.
 * - A newer term is always adopted. The voter hasn't voted in that term yet.
 * - Nothing else changes. The log and `commitIndex` stay as they are.
 */
// Lesson: docs/03-raft/03-leader-election/index.mdx
import { unfinished } from '#course/unfinished';

export interface Entry {
  term: number;
  command: string;
}

export interface Voter {
  currentTerm: number;
  /** The candidate that it voted for in `currentTerm`, or null. */
  votedFor: string | null;
  /** Indexes start at 1: the entry at index n is `log[n - 1]`. */
  log: Entry[];
  /** The last entry that this server knows to be committed. */
  commitIndex: number;
}

export interface RequestVote {
  term: number;
  /** Index and term of the candidate's last entry; both 0 for an empty log. */
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface RequestVoteReply {
  term: number;
  voteGranted: boolean;
}

/** Whether the candidate's log is at least as up to date as this one. */
export function isUpToDate(request: RequestVote, log: Entry[]): boolean {
  unfinished('compare the last terms, and the lengths if the terms are equal');
}

/** `from` asks for a vote. Return the updated voter, or an updated copy. */
export function handleRequestVote(
  voter: Voter,
  from: string,
  request: RequestVote,
): { voter: Voter; reply: RequestVoteReply } {
  unfinished('decide about the vote, and return the voter and its reply');
}
