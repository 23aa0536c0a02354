/** A field, or the index of an item. */
export type PathSegment = string | number;

/**
 * Formats a path like `log[2].term`. Keys that aren't identifiers are set off with `›`: `after a restart ›
 * log[2].term`.
 */
export function formatPath(path: readonly PathSegment[]): string {
  let place = '';
  let isPhrase = false;
  for (const step of path) {
    if (typeof step === 'number') place += `[${step}]`;
    else place += place === '' ? step : `${isPhrase || !isName(step) ? ' › ' : '.'}${step}`;
    isPhrase = typeof step === 'string' && !isName(step);
  }
  return place;
}

const isName = (step: string) => /^[\w$]+$/.test(step);
