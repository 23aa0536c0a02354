export interface TextChange {
  readonly from: number;
  /** Where the replaced part ends in the old text. */
  readonly to: number;
  readonly insert: string;
}

/** The single change that turns `before` into `after`; it is empty if they are the same. */
export function minimalChange(before: string, after: string): TextChange {
  const shortest = Math.min(before.length, after.length);
  let from = 0;
  while (from < shortest && before[from] === after[from]) from++;
  let same = 0;
  while (same < shortest - from && before.at(-1 - same) === after.at(-1 - same)) same++;
  return { from, to: before.length - same, insert: after.slice(from, after.length - same) };
}

/**
 * Maps an offset in the old text to the new text.
 *
 * @param inside the result for an offset within the replaced range. Defaults to the end of the inserted text.
 */
export function mapOffsetThroughChange(
  offset: number,
  { from, to, insert }: TextChange,
  inside = from + insert.length,
): number {
  if (offset <= from) return offset;
  return offset >= to ? offset - to + from + insert.length : inside;
}

/** A three-way merge: applies the change from `base` to `mine` on top of `theirs`. */
export function threeWayMerge(base: string, mine: string, theirs: string): string {
  if (mine === theirs) return theirs;
  const myChange = minimalChange(base, mine);
  const theirChange = minimalChange(base, theirs);
  const from = mapOffsetThroughChange(myChange.from, theirChange);
  const to = Math.max(from, mapOffsetThroughChange(myChange.to, theirChange, theirChange.from));
  return theirs.slice(0, from) + myChange.insert + theirs.slice(to);
}

/** Whether an edit ends in a word or in the spaces after one, so that more typing is likely to follow. */
export function editEndsInWord(before: string, after: string): boolean {
  const { from, insert } = minimalChange(before, after);
  return /[\p{ID_Continue}$.-] *$/u.test(after.slice(0, from + insert.length));
}
