import { compare, type Clock, type Stamp } from '#solution/total-ordering/lamport-clock';

export {
  compare as compareStamps,
  newClock as lamportClock,
  receive,
  tick,
  type Clock as LamportClock,
  type Stamp,
} from '#solution/total-ordering/lamport-clock';

export const stampOf = ({ time, process }: Clock): Stamp => ({ time, process });

/**
 * Whether no message with an earlier stamp can still arrive. This is certain once every process has sent this
 * stamp or a later one, provided that links are FIFO. While one process is silent, no later stamp becomes
 * stable.
 *
 * @param latest process → the latest stamp received from it, including the receiver's own clock
 */
export const isStable = (
  stamp: Stamp,
  processes: readonly string[],
  latest: Readonly<Record<string, Stamp>>,
): boolean =>
  processes.every((process) => latest[process] !== undefined && compare(latest[process], stamp) >= 0);
