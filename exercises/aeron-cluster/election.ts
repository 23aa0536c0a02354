/**
 * The leader of three members has crashed, and nobody can bid until one of the
 * other two takes over. Write the two decisions of an Aeron Cluster election,
 * for a cluster of any size.
 *
 * ```text
 * votes of the others   timed out   the candidate's next state
 * ['yes', null]         false       CANDIDATE_BALLOT
 * ['yes', null]         true        LEADER_LOG_REPLICATION
 * ```
 *
 * - No committed entry is lost. To proceed from either phase, a member needs
 *   more than half of all members, including itself. In the canvass, it can
 *   count on those that have reported a log no more up to date than its own.
 * - Only the support of all members ends a phase early. In every other case,
 *   even after a no, the member stays in its state until the timeout.
 * - Crashed members don't block the election. After the timeout, a majority is
 *   enough, even if a member reported a better log in the canvass.
 * - A single vote against a candidate defeats it. When a ballot times out
 *   without a winner, the candidate canvasses again.
 *
 * Unlike in Java, `/` doesn't round: `3 / 2` is 1.5.
 */
// Lesson: docs/04-aeron-cluster/06-elections-in-aeron/index.mdx
import { unfinished } from '#course/unfinished';

/** Where a member's log ends. */
export interface LogEnd {
  logLeadershipTermId: number;
  logPosition: number;
}

export type Vote = 'yes' | 'no' | null; // null: no vote has arrived

/** Like a comparator: positive if the first log is more up to date. */
export function compareLog(one: LogEnd, other: LogEnd): number {
  if (one.logLeadershipTermId !== other.logLeadershipTermId) {
    return one.logLeadershipTermId - other.logLeadershipTermId;
  }
  return one.logPosition - other.logPosition;
}

/** @param otherLogs one per other member; null if it hasn't reported */
export function nextCanvassState(
  ownLog: LogEnd,
  otherLogs: (LogEnd | null)[],
  timedOut: boolean,
): 'CANVASS' | 'NOMINATE' {
  unfinished('decide whether this member nominates itself');
}

/**
 * @param otherVotes one per other member
 * @returns `LEADER_LOG_REPLICATION` if the candidate is elected
 */
export function nextBallotState(
  otherVotes: Vote[],
  timedOut: boolean,
): 'CANDIDATE_BALLOT' | 'LEADER_LOG_REPLICATION' | 'CANVASS' {
  unfinished('decide whether this candidate leads, waits, or canvasses again');
}
