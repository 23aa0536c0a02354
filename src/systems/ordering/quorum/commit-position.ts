/** How a leader calculates its commit position from the members’ acknowledgments. */

export interface Leader {
  readonly self: string;
  /** All members of the group, the leader included. */
  readonly members: readonly string[];
  /** How many entries the leader has stored. */
  readonly end: number;
  /**
   * Member → the highest position that it has acknowledged. A member that has
   * not acknowledged anything yet is absent.
   */
  readonly acknowledged: Readonly<Record<string, number>>;
  /** Entries 1 to `commit` are committed. */
  readonly commit: number;
}

/**
 * Returns a leader that has just taken over. It has a log, and knows the commit
 * position of the leader before it.
 */
export const newLeader = (self: string, members: readonly string[], end = 0, commit = 0): Leader => ({
  self,
  members,
  end,
  acknowledged: {},
  commit,
});

/**
 * Returns the highest position that is committed now. It is never less than
 * `leader.commit`.
 */
export function commitPosition(leader: Leader): number {
  const { self, members, end, acknowledged, commit } = leader;
  const positions = members
    .map((member) => (member === self ? end : (acknowledged[member] ?? 0)))
    .sort((a, b) => b - a);
  // The highest comes first, so more than half have reached this one.
  const quorumPosition = positions[Math.floor(members.length / 2)]!;
  return Math.max(commit, Math.min(quorumPosition, end));
}

/** The leader appends `count` more entries to its own log. */
export function append(leader: Leader, count: number): Leader {
  const updated = { ...leader, end: leader.end + count };
  return { ...updated, commit: commitPosition(updated) };
}

/** Handles an acknowledgment: `from` has stored everything up to `position`. */
export function acknowledge(leader: Leader, from: string, position: number): Leader {
  const before = leader.acknowledged[from] ?? 0;
  const updated = {
    ...leader,
    acknowledged: {
      ...leader.acknowledged,
      [from]: Math.max(before, position),
    },
  };
  return { ...updated, commit: commitPosition(updated) };
}
