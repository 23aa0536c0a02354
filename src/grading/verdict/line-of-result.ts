import type { FirstWrongCall } from '../differential/call-recorder.ts';

/**
 * Finds the 1-based line that produced a wrong result.
 *
 * @param at the path of the wrong field, such as `voter.votedFor`
 */
export function lineOfResult(
  code: string,
  { line, lastReturn = line }: Pick<FirstWrongCall, 'line' | 'lastReturn'>,
  at?: string,
): number | undefined {
  if (line === undefined || lastReturn === undefined) return undefined;
  const forwardsResult = /\breturn [\w$]+\(|=> [\w$]+\(/.test(code.split('\n')[line - 1]!);
  return lineOfField(code, forwardsResult ? lastReturn : line, at);
}

/**
 * Finds the line of a field in a multiline `return` statement. Falls back to the line of the `return`.
 *
 * @param line the 1-based line of the `return`
 * @param at the field's path, such as `voter.votedFor` or `reply.log[2]`
 */
export function lineOfField(code: string, line: number, at = ''): number {
  const lines = code.split('\n');
  const indent = (text: string) => text.search(/\S|$/);
  const begin = line - 1;
  const length = lines.slice(line).findIndex((text) => text.trim() && indent(text) <= indent(lines[begin]!));
  let found = begin;
  for (const name of at.split(/[.[]/)) {
    if (!/^[\w$]+$/.test(name)) break;
    const field = new RegExp(`^\\s*${name.replace('$', '\\$')}\\s*[:,]`);
    const next = lines.findIndex(
      (text, index) => index > found && index <= begin + length && field.test(text),
    );
    if (next < 0) break;
    found = next;
  }
  return found + 1;
}
