/** A range of folded lines, 1-based and inclusive. */
export interface FoldedRange {
  readonly from: number;
  readonly to: number;
}

/** Decides which lines of a text start out folded, if any. */
export type InitialFoldFinder = (text: string) => FoldedRange | undefined;

/** The label that replaces folded lines, in the editor and in its static placeholder. */
export const foldLabel = ({ from, to }: FoldedRange) =>
  from === 1 ? `▸ ${to} lines: task description` : `▸ ${to - from + 1} more lines`;
