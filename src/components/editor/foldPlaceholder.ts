/** Lines that an editor shows as one until the reader opens them, counted from 1. */
export interface Folded {
  readonly from: number;
  readonly to: number;
}

/** What an editor folds in a text, if anything. */
export type Folds = (text: string) => Folded | undefined;

/** The text that replaces folded lines, in the editor and in the code before it loads. */
export const foldSays = ({ from, to }: Folded) =>
  from === 1 ? `▸ ${to} lines: task description and provided code` : `▸ ${to - from + 1} more lines`;
