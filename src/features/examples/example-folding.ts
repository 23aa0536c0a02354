/**
 * An example starts with the code that's worth changing, so the rest can be folded after about this many
 * lines.
 */
const targetLines = 24;

/**
 * How many lines of a live example are initially visible. A long one is folded at the nearest blank line
 * between top-level statements.
 */
export function visibleLineCount(code: string): number {
  const lines = code.trimEnd().split('\n');
  const gaps = lines.flatMap((line, at) => (line === '' && /^[\w/]/.test(lines[at + 1]!) ? [at] : []));
  const distance = (at: number) => Math.abs(at - targetLines);
  const shown = gaps.reduce((best, at) => (distance(at) < distance(best) ? at : best), lines.length);
  return lines.length - shown < 5 ? lines.length : shown;
}

/**
 * The 1-based range of lines to fold, or undefined if there is none. The blank line before it stays visible.
 */
export function foldedLineRange(code: string) {
  const [shown, to] = [visibleLineCount(code), code.trimEnd().split('\n').length];
  return shown < to ? { from: shown + 2, to } : undefined;
}
