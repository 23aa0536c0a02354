import type { StateMachine } from '../voting/index.ts';
import type { NodeId } from '../../sim/index.ts';
import { appendEntries, followerCommit, type AppendEntriesResult } from './append-entries.ts';
import { advanceCommit } from './commit.ts';
import { diskWrites } from './disk.ts';
import { countVote, grantPreVote, grantVote, hasWon, type Voter } from './election.ts';
import { validateChange } from './membership.ts';
import { progressAfter, type ReplicationResult, type FollowerProgress } from './progress.ts';
import { isReadReady, readIndex } from './reads.ts';
import { applyOnce, type ReplicatedState, type AppliedRequest } from './sessions.ts';
import { installSnapshot } from './snapshot.ts';
import type { Effects } from './step-context.ts';
import type {
  AppendEntries,
  VoteRequest,
  Entry,
  Log,
  LogIndex,
  PendingRead,
  Position,
  Server,
  Term,
} from './types.ts';

/**
 * Every rule on which safety depends, as a pure function. The server delegates to these, so each can be
 * replaced: by a planted bug that the fuzzer must find, or by a learner's solution to an exercise. Each rule
 * is explained where it's defined.
 */
export interface Rules {
  // Terms
  /** Whether a message of this term is too old to be accepted (§5.1). */
  isStale(term: Term, currentTerm: Term): boolean;
  /** The term and vote of a server after it has seen a term that is equal to its own or later (§5.1). */
  enterTerm(current: TermAndVote, term: Term): TermAndVote;

  // Elections
  grantVote(voter: Voter, candidate: NodeId, request: VoteRequest): boolean;
  grantPreVote(voter: Voter, request: VoteRequest, hasLiveLeader: boolean): boolean;
  countVote(votes: readonly NodeId[], voter: NodeId): readonly NodeId[];
  hasWon(votes: readonly NodeId[], members: readonly NodeId[]): boolean;

  // The log
  appendEntries<Command>(log: Log<Command>, request: AppendEntries<Command>): AppendEntriesResult<Command>;
  followerCommit(commitIndex: LogIndex, leaderCommit: LogIndex, lastNewIndex: LogIndex): LogIndex;
  progressAfter(log: Log<unknown>, progress: FollowerProgress, outcome: ReplicationResult): FollowerProgress;
  advanceCommit(
    log: Log<unknown>,
    commitIndex: LogIndex,
    currentTerm: Term,
    matchIndexes: readonly LogIndex[],
  ): LogIndex;

  // The disk
  persistFirst<State, Command>(
    before: Server<State, Command>,
    after: Server<State, Command>,
    effects: Effects<State, Command>,
  ): Effects<State, Command>;
  installSnapshot<Command>(log: Log<Command>, commitIndex: LogIndex, last: Position): Log<Command> | null;

  // Clients
  applyOnce<State, Command>(
    machine: StateMachine<State, Command, unknown>,
    before: ReplicatedState<State>,
    entry: Entry<Command> & { readonly kind: 'command' },
    maxSessions: number,
  ): AppliedRequest<State>;
  readIndex(log: Log<unknown>, commitIndex: LogIndex, currentTerm: Term): LogIndex;
  isReadReady(read: PendingRead, confirmedRound: number, lastApplied: LogIndex): boolean;

  // Membership
  validateChange(log: Log<unknown>, commitIndex: LogIndex, currentTerm: Term): string | null;
}

export type TermAndVote = Pick<Server<unknown, unknown>, 'currentTerm' | 'votedFor'>;

const isStale = (term: Term, currentTerm: Term): boolean => term < currentTerm;

/** A vote is valid for one term. A newer term clears it, and within a term it cannot change. */
const enterTerm = ({ currentTerm, votedFor }: TermAndVote, term: Term): TermAndVote => ({
  currentTerm: term,
  votedFor: term > currentTerm ? null : votedFor,
});

/**
 * Puts the writes before the effects that depend on them. A server that replied first and crashed before the
 * write would restart without the vote that it granted or the entry that it acknowledged.
 */
function persistFirst<State, Command>(
  before: Server<State, Command>,
  after: Server<State, Command>,
  effects: Effects<State, Command>,
): Effects<State, Command> {
  const ordered: Effects<State, Command> = diskWrites(before, after);
  if (ordered.length === 0) return effects;
  for (const effect of effects) ordered.push(effect);
  return ordered;
}

/** The rules of the paper and the dissertation. */
export const standardRules: Rules = {
  isStale,
  enterTerm,
  grantVote,
  grantPreVote,
  countVote,
  hasWon,
  appendEntries,
  followerCommit,
  progressAfter,
  advanceCommit,
  persistFirst,
  installSnapshot,
  applyOnce,
  readIndex,
  isReadReady,
  validateChange,
};
