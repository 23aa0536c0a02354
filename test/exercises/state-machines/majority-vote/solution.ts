/**
 * Two replicas say that Ana has €95, and the third says €115. The bank's
 * monitor shuts the third one down, although it was only two commands behind.
 * Write a voter that tells a faulty replica from a lagging one.
 *
 * ```text
 * replicas 1 and 2: €95 at position 5;  replica 3: €115 at position 3
 *   → a majority for €95 at position 5, suspects: [], lagging: [3]
 * ```
 *
 * - Accept a state only if a majority reports it at the same position. That's
 *   more than half of all replicas, wherever the others are in the log.
 * - A suspect reports a different state at the majority's position. A replica
 *   at any other position can't be judged.
 * - A replica is lagging if it's behind the majority's position. Without a
 *   majority, it's lagging if it's behind any other replica.
 */

/** Account name → balance in euros. Compare two of them with `sameState`. */
export type Balances = Map<string, number>;

export interface ReplicaReport {
  replica: number;
  position: number; // how many log entries it has applied
  state: Balances;
}

/** `suspects` and `lagging` are replica numbers, in any order. */
export type Decision =
  | {
      outcome: 'majority';
      position: number;
      state: Balances;
      suspects: number[];
      lagging: number[];
    }
  | { outcome: 'no-majority'; lagging: number[] };

/** The smallest number of replicas that is a majority of the group. */
export function majoritySize(groupSize: number): number {
  // BEGIN SOLUTION: return the smallest whole number above half of the group
  // Half isn't enough: the other half could report something else.
  return Math.floor(groupSize / 2) + 1;
  // END SOLUTION
}

/** @param reports the latest report of every replica in the group */
export function vote(reports: ReplicaReport[]): Decision {
  // BEGIN SOLUTION: find the majority, the suspects and the lagging replicas
  const replicasWhere = (test: (report: ReplicaReport) => boolean) =>
    reports.filter(test).map((report) => report.replica);

  for (const { position, state } of reports) {
    const votes = replicasWhere(
      (other) => other.position === position && sameState(other.state, state),
    );
    // Of the whole group, or the fastest replica could decide alone.
    // So `reports` has to include the replicas that have stopped responding.
    if (votes.length < majoritySize(reports.length)) continue;
    const suspects = replicasWhere(
      (other) => other.position === position && !sameState(other.state, state),
    );
    const lagging = replicasWhere((other) => other.position < position);
    return { outcome: 'majority', position, state, suspects, lagging };
  }

  const furthest = Math.max(...reports.map((report) => report.position));
  const lagging = replicasWhere((report) => report.position < furthest);
  return { outcome: 'no-majority', lagging };
  // END SOLUTION
}

/** Whether both have the same accounts, with the same balances. */
export function sameState(one: Balances, other: Balances): boolean {
  return (
    one.size === other.size &&
    [...one].every(([account, euros]) => other.get(account) === euros)
  );
}
