import { diffWordsWithSpace } from 'diff';

/** The most changed words to diff. A larger diff would delay the next keystroke. */
const maxEditLength = 200;

/**
 * Tracks lines through edits, using a word diff.
 *
 * @returns a function from a line's old 1-based number to its new one: the line of its first word that
 * survived
 */
export function createEditedLineMapper(before: string, after: string): (line: number) => number {
  const parts = before === after ? undefined : diffWordsWithSpace(before, after, { maxEditLength });
  if (!parts) return (line) => line;
  return (line) => {
    const above = before
      .split('\n')
      .slice(0, line - 1)
      .join('\n').length;
    const word = above + before.slice(above).search(/\S|$/);
    let [oldOffset, newOffset] = [0, 0];
    for (const { value, added, removed } of parts) {
      if (!added && !removed && oldOffset + value.length > word) {
        const at = oldOffset <= word ? word - oldOffset : value.search(/\w/);
        if (at >= 0) return after.slice(0, newOffset + at).split('\n').length;
      }
      if (!added) oldOffset += value.length;
      if (!removed) newOffset += value.length;
    }
    return after.split('\n').length;
  };
}
