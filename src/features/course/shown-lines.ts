/** A program of a lesson begins with what is worth changing, and ends with what prints the result. */
const enough = 24;

/** How many lines of a program an example shows at first. A long one is folded at the nearest gap between two parts. */
export function shownLines(code: string): number {
  const lines = code.trimEnd().split('\n');
  const gaps = lines.flatMap((line, at) => (line === '' && /^[\w/]/.test(lines[at + 1]!) ? [at] : []));
  const far = (at: number) => Math.abs(at - enough);
  const shown = gaps.reduce((best, at) => (far(at) < far(best) ? at : best), lines.length);
  return lines.length - shown < 5 ? lines.length : shown;
}

/** The lines of a program that an example folds, counted from 1. The gap before them is shown. */
export function restOf(code: string) {
  const [shown, to] = [shownLines(code), code.trimEnd().split('\n').length];
  return shown < to ? { from: shown + 2, to } : undefined;
}
