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
export const receive = (clock: LamportClock, timestamp: Timestamp): LamportClock => ({
  ...clock,
  time: Math.max(clock.time, timestamp.time) + 1,
});

/** A comparator that orders by time, and then by process name. */
export function compareTimestamps(a: Timestamp, b: Timestamp): number {
  if (a.time !== b.time) return a.time - b.time;
  if (a.process === b.process) return 0;
  return a.process < b.process ? -1 : 1;
}

export const timestampOf = ({ time, process }: LamportClock): Timestamp => ({ time, process });

/**
 * Whether no message with an earlier timestamp can still arrive. This is certain once every process has sent this
 * timestamp or a later one, provided that links are FIFO. While one process is silent, no later timestamp becomes
 * stable.
 *
 * @param latest process → the latest timestamp received from it, including the receiver's own clock
 */
export const isStable = (
  timestamp: Timestamp,
  processes: readonly string[],
  latest: Readonly<Record<string, Timestamp>>,
): boolean =>
  processes.every(
    (process) => latest[process] !== undefined && compareTimestamps(latest[process], timestamp) >= 0,
  );
