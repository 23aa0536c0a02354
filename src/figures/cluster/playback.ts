import { partitionPoint } from '../../lib/data/partition-point.ts';
import { clamp } from '../diagram/geometry.ts';
import { playheadAfterEvents, playheadAt, startOfRun, type Playhead } from '../playhead.ts';
import type { SequenceRow } from '../sequence/types.ts';
import { latestStepIndex, type IndexedTrace } from '../trace-index.ts';

// A run is played and stepped through by the rows of its sequence diagram, which leave out routine heartbeats.

/** How many of the rows are complete after this many events. */
const completedRowCount = (rows: readonly SequenceRow[], event: number): number =>
  partitionPoint(rows, ({ eventCount }) => eventCount <= event);

/** How many rows describe what has happened. A step counts once it has begun, because it has already changed the state. */
export const shownRowCount = ({ steps }: IndexedTrace, rows: readonly SequenceRow[], event: number): number =>
  completedRowCount(rows, steps[latestStepIndex(steps, event)]?.end ?? 0);

export type PlayheadMove = 'next' | 'back' | 'start' | 'end' | 'next-fault';

const isFault = ({ kind, arrows }: SequenceRow): boolean =>
  ['crash', 'stop', 'pause', 'cut', 'error'].includes(kind) || arrows.some(({ end }) => end !== 'arrived');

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

/** The reader can't follow more than this. */
const maxRowsPerSecond = 4;

/**
 * The playhead after playing for `elapsedMs` of real time. A simulated second takes five seconds while nothing happens,
 * and about half a minute around a row, so that the reader can follow the messages. A burst of rows takes longer still.
 */
export function playheadAfterPlaying(
  run: IndexedTrace,
  rows: readonly SequenceRow[],
  now: Playhead,
  elapsedMs: number,
): Playhead {
  const next = completedRowCount(rows, now.event);
  const timeUntil = (row: number) => (rows[row]?.at ?? Infinity) - now.time;
  const simulatedMsPerSecond = Math.min(
    clamp(3 * timeUntil(next), 30, 200),
    Math.max(3, timeUntil(next + maxRowsPerSecond)),
  );
  return playheadAt(run, now.time + (simulatedMsPerSecond * elapsedMs) / 1_000);
}
