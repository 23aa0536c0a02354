/**
 * Ana deposits €100 and then withdraws €80. The ATMs timestamp their commands
 * with this Lamport clock, and the replicas sort them with `compareTimestamps`.
 * Some days, her withdrawal comes first and is rejected. On others, the
 * replicas disagree. Find the bugs, and fix them.
 *
 * ```text
 * deposit = atm1.send()
 * atm2.receive(deposit)
 * withdrawal = atm2.send()   → withdrawal.time > deposit.time
 * ```
 *
 * - A command has a higher time than everything that happened before it. That's
 *   whatever its ATM has sent or received. Messages can arrive late.
 * - A command with a lower time sorts first.
 * - Every replica sorts the commands into the same order. The order in which
 *   they arrived must make no difference.
 */

export interface Timestamp {
  time: number;
  process: string; // the ATM that sent the command, such as 'atm-1'
}

export class LamportClock {
  private process: string;
  private time = 0;

  constructor(process: string) {
    this.process = process;
  }

  /** Returns the timestamp for a command that this ATM sends. */
  send(): Timestamp {
    this.time++;
    return { time: this.time, process: this.process };
  }

  /** Called when another ATM's command arrives. */
  receive(timestamp: Timestamp): void {
    // BEGIN SOLUTION: move the clock past the timestamp
    // A late message must not set the clock back.
    this.time = Math.max(this.time, timestamp.time) + 1;
    // END SOLUTION
  }
}

/** Negative if `a` comes first, and positive if `b` does, as in Java. */
export function compareTimestamps(a: Timestamp, b: Timestamp): number {
  // BEGIN SOLUTION: put the timestamps in a total order
  if (a.time !== b.time) return a.time - b.time;
  // Any tie-breaker works, as long as it's the same on every replica.
  if (a.process === b.process) return 0;
  return a.process < b.process ? -1 : 1;
  // END SOLUTION
}
