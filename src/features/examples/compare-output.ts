import { diffArrays } from 'diff';
import { isTracePlaceholder } from '../../grading/compiler/trace-placeholder.ts';
import type { ConsoleEntry } from '../../grading/sandbox/runner-types.ts';

/** A line of a unified diff. */
export interface OutputRow {
  readonly entry: ConsoleEntry;
  readonly change?: 'added' | 'removed';
  /** Whether this is a later line of the same console call as the row before. */
  readonly continues?: boolean;
}

export interface OutputComparison {
  readonly rows: readonly OutputRow[];
  /** Whether most lines changed. The removed ones would then hide the result, so `rows` leaves them out. */
  readonly isMostlyNew: boolean;
}

/** Diffing takes quadratic time, and so many marks wouldn't help anyone. */
const maxEditLength = 300;

/** Recorded lines include a group's indentation. The number of events in a trace isn't part of the result. */
const comparable = ({ entry: { text } }: OutputRow) => (isTracePlaceholder(text) ? null : text.trim());

/**
 * Compares an edited example's output with the original, line by line. A block's removed lines come before its new ones.
 *
 * @param original one entry per line
 * @param isComplete whether the program finished. If not, the lines that it didn't reach don't count as removed.
 */
export function compareOutput(
  original: readonly ConsoleEntry[],
  output: readonly ConsoleEntry[],
  isComplete: boolean,
): OutputComparison {
  const before = original.map((entry) => ({ entry }));
  const after = output.flatMap((entry) =>
    entry.text.split('\n').map((text, index) => ({ entry: { ...entry, text }, continues: index > 0 })),
  );
  const parts = diffArrays(before.map(comparable), after.map(comparable), { maxEditLength });
  if (!parts) return { rows: output.map((entry) => ({ entry })), isMostlyNew: true };

  const rows = parts.flatMap(({ added, removed, count }): OutputRow[] => {
    const old = added ? [] : before.splice(0, count);
    if (removed) return old.map((row) => ({ ...row, change: 'removed' }));
    return after.splice(0, count).map((row) => (added ? { ...row, change: 'added' } : row));
  });
  const printed = rows.filter(({ change }) => change !== 'removed');
  const unchanged = rows.filter(({ change }) => !change).length;
  // Both outputs count, so that lines that are only missing stay visible, however many they are.
  const isMostlyNew = unchanged < Math.min(original.length, printed.length) / 2;
  if (isMostlyNew) return { rows: printed, isMostlyNew };
  const reached = isComplete ? rows.length : rows.findLastIndex(({ change }) => !change);
  return { rows: rows.filter(({ change }, index) => change !== 'removed' || index < reached), isMostlyNew };
}
