import { lastIndexOfTerm } from './log.ts';
import type { Conflict, Log, LogIndex } from './types.ts';

/** What a leader knows about a follower's log. `nextIndex` is an estimate, and `matchIndex` is certain. */
export interface FollowerProgress {
  readonly nextIndex: LogIndex;
  readonly matchIndex: LogIndex;
}

/**
 * A follower's reply: its log matches the leader's up to `matchIndex`, or it doesn't match, and `conflict`
 * says where.
 */
export type ReplicationResult =
  | { readonly success: true; readonly matchIndex: LogIndex }
  | { readonly success: false; readonly conflict: Conflict };

/**
 * Updates a follower's progress after a reply. Replies can arrive out of order, so `matchIndex` never
 * decreases, and `nextIndex` stays above it.
 */
export function progressAfter(
  log: Log<unknown>,
  { nextIndex, matchIndex }: FollowerProgress,
  outcome: ReplicationResult,
): FollowerProgress {
  if (!outcome.success) {
    const next = Math.min(nextIndex, backUp(log, outcome.conflict));
    return { matchIndex, nextIndex: Math.max(next, matchIndex + 1) };
  }
  const match = Math.max(matchIndex, outcome.matchIndex);
  return { matchIndex: match, nextIndex: Math.max(nextIndex, match + 1) };
}

/**
 * The next index to try after a rejection. If the leader has entries from the follower's conflicting term,
 * the logs match at most up to the last of them. If it has none, the logs match nowhere in that term. So a
 * repair takes one round trip for each term in which the logs differ, not one for each entry (§5.3, end).
 */
function backUp(log: Log<unknown>, { term, index }: Conflict): LogIndex {
  const last = term === null ? undefined : lastIndexOfTerm(log, term);
  return last === undefined ? index : last + 1;
}
