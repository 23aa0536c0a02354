/**
 * IDs of changes that would make unfair cards, by reason. They come from a blind review of all cards, in
 * which these were undecidable from the text or had a second defensible answer.
 */
const reasons: Readonly<Record<string, readonly string[]>> = {};

/** Bug ID → reason. It excludes both the bug and its fix. */
export const excludedCards: ReadonlyMap<string, string> = new Map(
  Object.entries(reasons).flatMap(([why, ids]) => ids.map((id) => [id, why] as const)),
);
