import type { FirstWrongCall } from '../differential/call-recorder.ts';

/** The line from which a wrong answer came, or the field of it at `at`, such as `voter.votedFor`. */
export function lineOfAnswer(
  code: string,
  { line, lastReturn = line }: Pick<FirstWrongCall, 'line' | 'lastReturn'>,
  at?: string,
): number | undefined {
  if (line === undefined || lastReturn === undefined) return undefined;
  const passesOn = /\breturn [\w$]+\(|=> [\w$]+\(/.test(code.split('\n')[line - 1]!);
  return lineOfField(code, passesOn ? lastReturn : line, at);
}

/**
 * The line on which a `return` over several lines names a field of its result. Without such a line, the `return` itself.
 *
 * @param line of the `return`, counted from 1
 * @param at the field, such as `voter.votedFor`, or `reply.log[2]`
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
    const next = lines.findIndex((text, nth) => nth > found && nth <= begin + length && field.test(text));
    if (next < 0) break;
    found = next;
  }
  return found + 1;
}
