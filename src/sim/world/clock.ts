import type { ClockFaults } from '../faults.ts';
import type { Time } from '../time.ts';

const million = 1_000_000;

export type NodeClock = ReturnType<typeof createClock>;

/** The clock of one node. It shows the true time until `change` gives it a fault. */
export function createClock() {
  let since: Time = 0;
  let read = 0;
  let rate = million;

  const now = (time: Time): number => read + Math.floor(((time - since) * rate) / million);

  return {
    read: (time: Time): number => (rate === million ? read + (time - since) : now(time)),
    /** Converts a duration on this clock to true time. */
    spanOf: (span: Time): Time => (rate === million ? span : Math.ceil((span * million) / rate)),
    /** Changes the faults of the clock. Timers that are already running still fire at the time for which they were set. */
    change(faults: Partial<ClockFaults>, time: Time): void {
      read = faults.offset === undefined ? now(time) : time + faults.offset;
      since = time;
      if (faults.drift !== undefined) rate = million + faults.drift;
    },
  };
}
