/** Log replication invariants for model checking Raft exercises. */
import {
  entryAt,
  lastIndex,
  observe,
  formatEntry,
  type Log,
  type RaftServerView,
  type Server as AnyServer,
} from '../../raft/index.ts';
import type { ModelSpec, GlobalState } from '../../../sim/model-check/global-state.ts';
import type { NodeId } from '../../../sim/index.ts';

type Server = AnyServer<unknown, unknown>;

/** The entries that any server has reported as committed, and the first violation. */
interface CommitHistory {
  /** Formatted entries. Position 0 holds log index 1. */
  readonly entries: readonly string[];
  /** Each server's highest `commitIndex`. */
  readonly commitIndexes: Readonly<Record<NodeId, number>>;
  readonly violated: string | null;
}

/** A history variable that records committed entries, which must never change on any server. */
export const commitHistory: NonNullable<ModelSpec['history']> = {
  start: { entries: [], commitIndexes: {}, violated: null } satisfies CommitHistory,
  add: (history, nodes) =>
    Object.keys(nodes).reduce(
      (before, name) => recordServer(before, name, nodes[name]!.state),
      history as CommitHistory,
    ),
};

function recordServer(before: CommitHistory, name: NodeId, state: unknown): CommitHistory {
  const server = observe(state);
  if (before.violated !== null || server === null) return before;
  const { log, commitIndex } = server;
  const previous = before.commitIndexes[name] ?? 0;
  const violated = (message: string): CommitHistory => ({ ...before, violated: message });
  if (commitIndex < previous)
    return violated(`${name}’s commitIndex decreased from ${previous} to ${commitIndex}.`);
  if (commitIndex > lastIndex(log))
    return violated(`${name}’s commitIndex is ${commitIndex}, but its log ends at index ${lastIndex(log)}.`);
  const outOfOrder = log.entries.findIndex(({ term }, at) => term < (log.entries[at - 1]?.term ?? 0));
  if (outOfOrder >= 0)
    return violated(
      `Entry ${outOfOrder + 1} on ${name} is from term ${log.entries[outOfOrder]!.term}, but follows an entry from term ${log.entries[outOfOrder - 1]!.term}.`,
    );
  const entries = [...before.entries];
  for (let index = 1; index <= commitIndex; index++) {
    const entryText = describeEntryAt(log, index);
    entries[index - 1] ??= entryText;
    if (entries[index - 1] !== entryText)
      return violated(
        `${name} has ${entryText} as entry ${index}, where ${entries[index - 1]} was committed.`,
      );
  }
  return commitIndex === previous
    ? before
    : { entries, commitIndexes: { ...before.commitIndexes, [name]: commitIndex }, violated: null };
}

const describeEntryAt = (log: Log<unknown>, index: number): string => {
  const entry = entryAt(log, index);
  return entry ? `“${formatEntry(entry)}” of term ${entry.term}` : 'nothing';
};

/** Describes the first committed entry that was lost or replaced, or returns null. */
export const committedEntryViolation = ({ history }: Pick<GlobalState, 'history'>): string | null =>
  (history as CommitHistory).violated;

/**
 * Finds the first index at which a follower's log differs from the leader's, and the leader's `matchIndex`
 * for it. Null if `leader` no longer leads.
 */
function compareLogs({ nodes }: GlobalState, leader: NodeId, follower: NodeId) {
  const [leaderView, followerView] = [leader, follower].map((name) => observe(nodes[name]!.state)) as [
    RaftServerView,
    RaftServerView,
  ];
  const { role } = nodes[leader]!.state as Server;
  if (role.kind !== 'leader' || followerView.currentTerm > leaderView.currentTerm) return null;
  const last = lastIndex(leaderView.log);
  const mismatchIndex = Array.from({ length: last }, (_, at) => at + 1).find(
    (index) => describeEntryAt(followerView.log, index) !== describeEntryAt(leaderView.log, index),
  );
  return { last, mismatchIndex, matchIndex: role.matchIndex[follower]! };
}

/** Reports a follower that lacks an entry that it has acknowledged. */
export function findLostAcknowledgedEntry(
  state: GlobalState,
  leader: NodeId,
  follower: NodeId,
): string | null {
  const found = compareLogs(state, leader, follower);
  if (!found) return null;
  const { last, mismatchIndex, matchIndex } = found;
  if (matchIndex > last) return `${follower} acknowledged entry ${matchIndex}, which ${leader} never sent.`;
  return mismatchIndex !== undefined && mismatchIndex <= matchIndex
    ? `${follower} acknowledged entry ${mismatchIndex} to ${leader}, but doesn’t have it.`
    : null;
}

/**
 * Reports a follower that lacks one of the leader's entries after all messages were delivered. Valid only
 * without message loss.
 */
export function findUnreplicatedEntry(state: GlobalState, leader: NodeId, follower: NodeId): string | null {
  const mismatchIndex =
    state.packets.length > 0 ? undefined : compareLogs(state, leader, follower)?.mismatchIndex;
  return mismatchIndex === undefined
    ? null
    : `All messages were delivered, but ${follower} is missing entry ${mismatchIndex} from ${leader}.`;
}
