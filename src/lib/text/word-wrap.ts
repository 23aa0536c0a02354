/** Escape sequences that take no space: colors and hyperlink URLs. */
// oxlint-disable-next-line no-control-regex -- a terminal recognizes them by these characters
const escapeSequences = /\u001b\[[\d;]*m|\u001b\]8;[^\u0007]*\u0007/g;

const stripEscapes = (text: string): string => text.replace(escapeSequences, '');

/** A word with the spaces before it. A command of npm counts as one word, so that it can be copied. */
const words = / *(?:npm (?:test|run [\w:]+)(?: -- \S+(?: --\w+ \d+(?: --full)?)?)?[^ ]*|[^ ]+)/g;

/**
 * Wraps text at word boundaries. A word that's longer than a line, such as a URL, stays whole. Continuations
 * of an indented line are indented further.
 */
export const wordWrap = (text: string, columns: number): string =>
  text
    .split('\n')
    .map((line) => (stripEscapes(line).length <= columns ? line : wrapLine(line, columns)))
    .join('\n');

function wrapLine(line: string, columns: number): string {
  const before = /^ */.exec(stripEscapes(line))![0];
  const [first = '', ...more] = line.match(words) ?? [];
  const lines = [first];
  for (const word of more) {
    const longer = lines.at(-1)! + word;
    if (stripEscapes(longer).length <= columns) lines[lines.length - 1] = longer;
    else lines.push(`${before && `${before}  `}${word.trimStart()}`);
  }
  return lines.join('\n');
}

/** Formats rows as two columns, and wraps the second. */
export function formatColumns(
  rows: readonly (readonly [left: string, right: string])[],
  columns: number,
): string {
  const width = Math.max(...rows.map(([left]) => left.length)) + 2;
  const indent = ' '.repeat(width);
  return rows
    .map(
      ([left, right]) =>
        left.padEnd(width) + wordWrap(right, columns - width).replaceAll('\n', `\n${indent}`),
    )
    .map((row) => row.trimEnd())
    .join('\n');
}
