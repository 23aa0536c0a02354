import type { Sequence, SequenceRow } from './types.ts';

/** Leaves out the rows that pass the test, except those that change a column: every change needs its row. */
export const omitRows = (sequence: Sequence, test: (row: SequenceRow) => boolean): Sequence => ({
  ...sequence,
  rows: sequence.rows.filter((row) => !test(row) || row.steps.some(({ before, after }) => before !== after)),
});
