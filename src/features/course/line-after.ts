import { diffWordsWithSpace } from 'diff';

/** More words than anybody changes between two checks. Beyond that, a comparison would delay the next keystroke. */
const maxEditLength = 200;

/**
 * Follows lines through edits. @returns a function from a line's old number to the new one: that of its first word or,
 * if that was replaced, of the next word that is left
 */
export function lineAfter(before: string, after: string): (line: number) => number {
  const parts = before === after ? undefined : diffWordsWithSpace(before, after, { maxEditLength });
  if (!parts) return (line) => line;
  return (line) => {
    const above = before
      .split('\n')
      .slice(0, line - 1)
      .join('\n').length;
    const word = above + before.slice(above).search(/\S|$/);
    let [seen, shown] = [0, 0];
    for (const { value, added, removed } of parts) {
      if (!added && !removed && seen + value.length > word) {
        const at = seen <= word ? word - seen : value.search(/\w/);
        if (at >= 0) return after.slice(0, shown + at).split('\n').length;
      }
      if (!added) seen += value.length;
      if (!removed) shown += value.length;
    }
    return after.split('\n').length;
  };
}
