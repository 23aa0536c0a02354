import { partitionPoint } from '../../lib/data/partition-point.ts';
import { clamp } from '../diagram/geometry.ts';
import { playheadAfterEvents, playheadAt, startOfRun, type Playhead } from '../playhead.ts';
import type { SequenceRow } from '../sequence/types.ts';
import type { IndexedTrace } from '../trace-index.ts';

// A run is played and stepped through by the rows of its sequence diagram, which leave out routine heartbeats.

/** How many of the rows are complete after this many events. */
export const completedRowCount = (rows: readonly SequenceRow[], event: number): number =>
  partitionPoint(rows, ({ eventCount }) => eventCount <= event);

export type PlayheadMove = 'next' | 'back' | 'start' | 'end' | 'next-fault';

const isFault = ({ kind, arrows }: SequenceRow): boolean =>
  ['crash', 'stop', 'pause', 'cut', 'broke'].includes(kind) || arrows.some(({ end }) => end !== 'arrived');

/** Where a move leads. After the last fault, the next one is the first. */
export function playheadAfterMove(
  run: IndexedTrace,
  rows: readonly SequenceRow[],
  now: Playhead,
  move: PlayheadMove,
): Playhead {
  const after = (row: SequenceRow | undefined) => row && playheadAfterEvents(run, row.eventCount);
  const end = playheadAt(run, run.until);
  switch (move) {
    case 'start':
      return startOfRun;
    case 'end':
      return end;
    case 'next':
      return after(rows[completedRowCount(rows, now.event)]) ?? end;
    case 'back':
      return after(rows[completedRowCount(rows, now.event - 1) - 1]) ?? startOfRun;
    case 'next-fault': {
      const faults = rows.filter(isFault);
      return after(faults[completedRowCount(faults, now.event)] ?? faults[0]) ?? now;
    }
  }
}

/**
 * The playhead after playing for `elapsedMs` of real time. A simulated second takes about half a minute around the rows,
 * so that the reader can follow the messages, and five seconds in between.
 */
export function playheadAfterPlaying(
  run: IndexedTrace,
  rows: readonly SequenceRow[],
  now: Playhead,
  elapsedMs: number,
): Playhead {
  const untilNext = (rows[completedRowCount(rows, now.event)]?.at ?? Infinity) - now.time;
  const simulatedMsPerSecond = clamp(3 * untilNext, 30, 200);
  return playheadAt(run, now.time + (simulatedMsPerSecond * elapsedMs) / 1_000);
}
