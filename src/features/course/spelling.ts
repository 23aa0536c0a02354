/**
 * The word that somebody meant who wrote `word`. One slip is forgiven in a word of five letters, two in a word of nine. Shorter
 * words are similar to too many others: there, two letters may only have changed places.
 *
 * @returns `word` itself if it is similar to none of `words`
 */
export function nearest(word: string, words: Iterable<string>): string {
  const allowed = [0, 0, 0, 0, 0.5, 1, 1, 1, 1][word.length] ?? 2;
  let [best, fewest] = [word, allowed + 0.5];
  for (const other of words) {
    // Hardly anybody gets the first letter wrong.
    if (other[0] !== word[0] || Math.abs(other.length - word.length) > allowed) continue;
    const slips = slipsBetween(word, other);
    if (slips < fewest) [best, fewest] = [other, slips];
  }
  return best;
}

/** How many letters are wrong, missing or too many. Two that have changed places are half a slip. */
function slipsBetween(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, n) => n)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const isSame = a[i - 1] === b[j - 1];
      const isSwapped = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row[j] = Math.min(
        rows[i - 1]![j]! + 1,
        row[j - 1]! + 1,
        rows[i - 1]![j - 1]! + (isSame ? 0 : 1),
        isSwapped ? rows[i - 2]![j - 2]! + 0.5 : Infinity,
      );
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
}
