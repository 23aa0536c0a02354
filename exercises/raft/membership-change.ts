/**
 * n3's disk is wearing out, so Lea tells the theater's cluster which servers
 * she wants. The leader then calls `nextConfiguration` every second, and appends
 * whatever it returns. It works in staging. In production, it can sell one seat
 * to both Mia and Tom. Fix it, without modifying the arguments.
 *
 * ```text
 * members n1 n2 n3, wanted n1 n2 n4
 *   → n1 n2 n3 n4 (or n1 n2), null until that's committed, then n1 n2 n4
 * ```
 *
 * - Reach the wanted members, and then stop. Take a step toward them whenever
 *   the other rules allow one. The order of the names doesn't matter.
 * - Keep the majorities overlapping. Each configuration differs from the one
 *   before it by a single server.
 * - Finish one change before you start the next. Lea can change her mind at any
 *   time, and the log can contain other entries too.
 * - Rule out an earlier leader's change. One that this leader never received
 *   must be unable to come back.
 */
// Lesson: docs/03-raft/11-membership-changes/index.mdx

export interface Entry {
  index: number; // starts at 1
  term: number;
  /** Only a configuration entry has members. The others are sales or no-ops. */
  members?: string[];
}

export interface Leader {
  currentTerm: number;
  commitIndex: number;
  log: Entry[];
  /** The members before the first configuration entry. */
  initialMembers: string[];
}

/**
 * Returns the members of the next configuration, or null if there's nothing to
 * append now. `wanted` always includes the leader itself.
 */
export function nextConfiguration(
  leader: Leader,
  wanted: string[],
): string[] | null {
  const committed = leader.log.slice(0, leader.commitIndex);
  if (!leader.log.some((entry) => entry.term === leader.currentTerm)) {
    return null;
  }

  let members = leader.initialMembers;
  for (const entry of committed) {
    if (entry.members) members = entry.members;
  }

  const toAdd = wanted.find((server) => !members.includes(server));
  const toRemove = members.find((server) => !wanted.includes(server));
  if (!toAdd && !toRemove) return null;
  const next = members.filter((server) => server !== toRemove);
  if (toAdd) next.push(toAdd);
  return next;
}
