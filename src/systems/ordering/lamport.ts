export interface LamportClock {
  readonly process: string;
  /** The time of the latest event in this process; 0 before the first. */
  readonly time: number;
}

/** A message's timestamp: the sending process and its time. */
export interface Timestamp {
  readonly process: string;
  readonly time: number;
}

export const lamportClock = (process: string): LamportClock => ({ process, time: 0 });

/** The clock after a local event, such as sending a message. */
export const tick = (clock: LamportClock): LamportClock => ({ ...clock, time: clock.time + 1 });

/** The clock after receiving a message. */
export const receive = (clock: LamportClock, stamp: Timestamp): LamportClock => ({
  ...clock,
  time: Math.max(clock.time, stamp.time) + 1,
});

/** A comparator that orders by time, and then by process name. */
export function compareTimestamps(one: Timestamp, other: Timestamp): number {
  if (one.time !== other.time) return one.time - other.time;
  if (one.process === other.process) return 0;
  return one.process < other.process ? -1 : 1;
}

export const timestampOf = ({ time, process }: LamportClock): Timestamp => ({ time, process });

/**
 * Whether no message with an earlier stamp can still arrive. This is certain once every process has sent this
 * stamp or a later one, provided that links are FIFO. While one process is silent, no later stamp becomes
 * stable.
 *
 * @param latest process → the latest stamp received from it, including the receiver's own clock
 */
export const isStable = (
  stamp: Timestamp,
  processes: readonly string[],
  latest: Readonly<Record<string, Timestamp>>,
): boolean =>
  processes.every(
    (process) => latest[process] !== undefined && compareTimestamps(latest[process], stamp) >= 0,
  );
