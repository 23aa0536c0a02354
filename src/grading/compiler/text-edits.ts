import { partitionPoint } from '../../lib/data/partition-point.ts';

/** Replaces the text between `start` and `end`; without `end`, only inserts `text`. */
export interface TextEdit {
  readonly start: number;
  readonly end?: number;
  readonly text: string;
}

/** At one offset, closing edits come first, then opening ones, then replacements. */
const rank = ({ end, text }: TextEdit) => (end !== undefined ? 2 : /^[})]/.test(text) ? 0 : 1);

export function applyEdits(code: string, edits: readonly TextEdit[]): string {
  // Edits of the same kind at the same offset keep their nesting: the outer one opens first and closes last.
  const order = edits.map((edit, index) => ({ edit, index, rank: rank(edit) }));
  order.sort(
    (a, b) =>
      a.edit.start - b.edit.start ||
      a.rank - b.rank ||
      (a.rank === 0 ? b.index - a.index : a.index - b.index),
  );
  let out = '';
  let from = 0;
  for (const { edit } of order) {
    out += code.slice(from, edit.start) + edit.text;
    from = edit.end ?? edit.start;
  }
  return out + code.slice(from);
}

/** Returns a function that converts an offset to a 1-based line number. */
export function createLineLookup(code: string): (offset: number) => number {
  const starts = [0];
  for (let i = 0; i < code.length; i++) if (code.charCodeAt(i) === 10) starts.push(i + 1);
  return (offset) => partitionPoint(starts, (start) => start <= offset);
}
