/** What a terminal does not show: colours, and the address behind a link. */
// oxlint-disable-next-line no-control-regex -- a terminal recognizes them by these characters
const hidden = /\u001b\[[\d;]*m|\u001b\]8;[^\u0007]*\u0007/g;

const visible = (text: string): string => text.replace(hidden, '');

/** A word with the spaces before it. A command of npm counts as one word, so that it can be copied. */
const words = / *(?:npm (?:test|run [\w:]+)(?: -- \S+(?: --\w+ \d+)?)?[^ ]*|[^ ]+)/g;

/**
 * Breaks lines that are longer than the terminal is wide, but only between words. A word that is longer than a line,
 * such as a link, stays whole. The rest of an indented line is indented a little further.
 */
export const wrap = (text: string, columns: number): string =>
  text
    .split('\n')
    .map((line) => (visible(line).length <= columns ? line : wrapLine(line, columns)))
    .join('\n');

function wrapLine(line: string, columns: number): string {
  const before = /^ */.exec(visible(line))![0];
  const [first = '', ...more] = line.match(words) ?? [];
  const lines = [first];
  for (const word of more) {
    const longer = lines.at(-1)! + word;
    if (visible(longer).length <= columns) lines[lines.length - 1] = longer;
    else lines.push(`${before && `${before}  `}${word.trimStart()}`);
  }
  return lines.join('\n');
}

/** Two columns, of which the second is wrapped. */
export function inColumns(
  rows: readonly (readonly [left: string, right: string])[],
  columns: number,
): string {
  const width = Math.max(...rows.map(([left]) => left.length)) + 2;
  const indent = ' '.repeat(width);
  return rows
    .map(([left, right]) => left.padEnd(width) + wrap(right, columns - width).replaceAll('\n', `\n${indent}`))
    .map((row) => row.trimEnd())
    .join('\n');
}
