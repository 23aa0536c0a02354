import { editDistance } from '../../lib/text/did-you-mean.ts';

/**
 * Corrects a typo in a search word. Words of five to eight letters can have one edit, and longer ones two.
 * Shorter words resemble too many others, so four letters allow only a transposition, which counts as half an
 * edit.
 *
 * @returns `word` itself if none of `words` is close enough
 */
export function correctSpelling(word: string, words: Iterable<string>): string {
  const allowed = [0, 0, 0, 0, 0.5, 1, 1, 1, 1][word.length] ?? 2;
  let [best, minEdits] = [word, allowed + 0.5];
  for (const other of words) {
    // The first letter is rarely mistyped.
    if (other[0] !== word[0] || Math.abs(other.length - word.length) > allowed) continue;
    const edits = editDistance(word, other, 0.5);
    if (edits < minEdits) [best, minEdits] = [other, edits];
  }
  return best;
}
