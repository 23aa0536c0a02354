import type { Latency } from './latency.ts';
import type { Time } from './time.ts';

/**
 * The fault settings that apply throughout a run. A one-time fault, such as a link cut or a crash, is an
 * `Intervention`, and `RandomFaults` generates those from the seed. An intervention can also change these settings
 * during a run.
 */
export interface Faults {
  /** Applies to every link in both directions, including those of clients. */
  readonly network: LinkFaults;
  readonly disk: DiskFaults;
}

export interface LinkFaults {
  readonly latency: Latency;
  /** The chance, from 0 to 1, that a message never arrives. */
  readonly loss: number;
  /** The chance that a message arrives twice. */
  readonly duplication: number;
  /**
   * The chance that a message takes about twice as long, so that later messages of the same link may overtake it. All other messages
   * of a link arrive in the order in which they were sent.
   */
  readonly reordering: number;
}

export interface DiskFaults {
  /**
   * What a crash does to unsynced writes. `lost`: a power failure, so none survive. `kept`: a process crash,
   * so the operating system still flushes them. `some`: a prefix survives, whose length depends on the seed.
   */
  readonly unsynced: 'lost' | 'kept' | 'some';
  /** The chance that a crash leaves half of the first lost write on the disk. Its value then reads as `tornWriteMarker`. */
  readonly torn: number;
  /**
   * The duration of a sync, in milliseconds. Until it completes, the node handles no input and its later
   * effects are held back. All writes of the same instant share one sync (group commit).
   */
  readonly syncLatency: Time;
}

export interface ClockFaults {
  /** How far the clock is ahead of the true time, in milliseconds. A negative number means that it is behind. */
  readonly offset: number;
  /** How much too fast the clock runs, in parts per million. A negative number means too slow. Timers use this clock. */
  readonly drift: number;
}

export const noFaults: Faults = {
  network: { latency: { kind: 'uniform', from: 5, to: 15 }, loss: 0, duplication: 0, reordering: 0 },
  disk: { unsynced: 'lost', torn: 0, syncLatency: 0 },
};

/** A partial `Faults`. `withDefaultFaults` takes the missing settings from `noFaults`. */
export interface PartialFaults {
  readonly network?: Partial<LinkFaults>;
  readonly disk?: Partial<DiskFaults>;
}

export const withDefaultFaults = (faults: PartialFaults = {}): Faults => ({
  network: { ...noFaults.network, ...faults.network },
  disk: { ...noFaults.disk, ...faults.disk },
});
