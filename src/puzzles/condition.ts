import { normalizeErrorMessage, isFrozenError } from '../lib/text/normalize-js-errors.ts';
import { formatList } from '../lib/text/format-list.ts';
import { euros, numbers, type Condition, type Payment } from './payment.ts';

/** What became of a line that the reader has written. */
export type Reading =
  | { readonly kind: 'condition'; readonly condition: Condition; readonly valueOf: ValueOf }
  /** It may become one: nothing is wrong yet. */
  | { readonly kind: 'unfinished'; readonly says: string }
  | { readonly kind: 'wrong'; readonly says: string };

/** What the line is for a payment, as text: “-1, so true”. */
type ValueOf = (payment: Payment, paid: readonly number[]) => string;

/** What the sandbox printed when it ran a program, or why it did not end. */
export type Ran = { readonly printed: string } | { readonly failed: 'syntax' | 'time' | 'other' };

/** The line's value in one case: its type and text, and whether it counts as true. */
type Value =
  | readonly [type: string, text: string, isTrue: boolean]
  | readonly [error: 'error', message: string];

/**
 * Every case in which a bank can be asked. So the line runs only once, in the sandbox: it becomes a table, and a loop,
 * a random number or a changed list cannot disturb the games.
 */
const cases: readonly (readonly [id: number, paid: readonly number[]])[] = (() => {
  const [first, second, third] = numbers as [number, number, number];
  const lists: number[][] = [[]];
  for (let at = 0; lists[at]!.length < 7; at++) lists.push([...lists[at]!, first], [...lists[at]!, second]);
  const two = lists.flatMap((paid) => [first, second].map((id) => [id, paid] as const));
  // With a third payment, a game ends before a number comes twice.
  const without = (id: number) => numbers.filter((other) => other !== id);
  const pairs = numbers.flatMap((id) => without(id).map((other) => [id, other]));
  const all = pairs.map(([one, other]) => [one!, other!, without(one!).find((id) => id !== other)!]);
  const distinct = [[], ...numbers.map((id) => [id]), ...pairs, ...all];
  const three = distinct.flatMap((paid) => numbers.map((id) => [id, paid] as const));
  return [...two, ...three.filter(([id, paid]) => id === third || paid.includes(third))];
})();

const keyOf = (id: number, paid: readonly number[]) => `${id}:${paid.join()}`;

/** A program that prints what the line is in every case. */
const programOf = (line: string): string => `const line = (payment, paid) => (
${line}
);
const cases = ${JSON.stringify(cases)};
const values = new Map();
const places = cases.map(([id, paid]) => {
  let value;
  try {
    const found = line(Object.freeze({ id, euros: ${euros} }), Object.freeze(paid));
    value = [Array.isArray(found) ? 'list' : typeof found, String(found).slice(0, 40), Boolean(found)];
  } catch (error) {
    value = ['error', error.name + ': ' + error.message.slice(0, 120)];
  }
  const text = JSON.stringify(value);
  if (!values.has(text)) values.set(text, values.size);
  return values.get(text).toString(36);
});
console.log('[[' + [...values.keys()].join() + '],"' + places.join(' ') + '"]');
`;

/** Reads the condition of the bank as the reader has typed it. @param run runs a program in the sandbox */
export async function readLine(text: string, run: (program: string) => Promise<Ran>): Promise<Reading> {
  const line = tidy(text);
  if (line === '') return unfinished('');
  const ran = await run(programOf(line));
  if ('failed' in ran) {
    if (ran.failed === 'time') return endless;
    return unfinished(assigns(line) ? 'Did you mean ===?' : 'Keep typing…');
  }
  const [values, places] = JSON.parse(ran.printed) as [Value[], string];
  const table = new Map(
    places.split(' ').map((place, nth) => [keyOf(...cases[nth]!), values[parseInt(place, 36)]!]),
  );
  const valueIn = ({ id }: Payment, paid: readonly number[]) => table.get(keyOf(id, paid))!;
  return (
    troubleIn(line, values) ?? {
      kind: 'condition',
      condition(payment, paid) {
        const [type, says, isTrue] = valueIn(payment, paid);
        if (type === 'error') throw new Error(says);
        return isTrue!;
      },
      valueOf(payment, paid) {
        const [, says, isTrue] = valueIn(payment, paid);
        return isTrue === undefined || says === String(isTrue) ? says : `${says}, so ${isTrue}`;
      },
    }
  );
}

/** What somebody means who also types the `if`, a semicolon, or forgets the last brackets. */
export function tidy(text: string): string {
  const typed = text
    .trim()
    .replace(/;+$/, '')
    .replace(/^return\s+/, '');
  const line = /^if\s*\((.*?)\)?\s*(return.*|\{.*)?$/.exec(typed)?.[1] ?? typed;
  const open = count(line, '(') - count(line, ')');
  return open > 0 ? line + ')'.repeat(open) : line;
}

const count = (text: string, sign: string): number => text.split(sign).length - 1;
const assigns = (line: string): boolean => /[^=!<>]=[^=>]/.test(line);
const unfinished = (says: string): Reading => ({ kind: 'unfinished', says });
const wrong = (says: string): Reading => ({ kind: 'wrong', says });
const endless = wrong('This condition never finishes running.');

/** What no game needs to show: an unknown name, a changed list, or no question at all. */
function troubleIn(line: string, values: readonly Value[]): Reading | undefined {
  if (values.some(([type, says]) => type === 'error' && says.startsWith('EndlessLoopError'))) return endless;
  const [type, message] = values[0]!;
  if (type === 'error') {
    const [, unknown] = /(\S+) is not defined/.exec(normalizeErrorMessage(message)) ?? [];
    if (unknown)
      return isBeginning(unknown, ['payment', 'paid'])
        ? unfinished('Keep typing…')
        : wrong(`“${unknown}” isn’t defined. You can use payment and paid.`);
    const [, owner, method] = /(\w+)\.(\w+) is not a function/.exec(message) ?? [];
    if (method)
      return isBeginning(method, ['includes']) ? unfinished('Keep typing…') : wrong(missing(owner!, method));
  }
  if (values.some(([type, says]) => type === 'error' && (isFrozenError(says) || /assign/i.test(says))))
    return wrong(
      assigns(line)
        ? 'A single = assigns a value. To compare, use ===.'
        : 'Your condition can read the list, but can’t modify it.',
    );
  // A name alone is no question yet.
  const known = values.flatMap(([type, , isTrue]) => (isTrue === undefined ? [] : [{ type, isTrue }]));
  const isQuestion =
    known.some(({ type }) => type === 'boolean') || new Set(known.map(({ isTrue }) => isTrue)).size > 1;
  if (isQuestion || known.length === 0) return undefined;
  const kinds = [...new Set(known.map(({ type }) => type))].filter(
    (type) => type === 'list' || type === 'number',
  );
  return unfinished(
    kinds.length > 0 ? `That is a ${formatList(kinds, 'or')}. Turn it into a condition.` : 'Keep typing…',
  );
}

const isBeginning = (typed: string, names: readonly string[]) => names.some((name) => name.startsWith(typed));
const missing = (owner: string, method: string): string =>
  owner === 'paid'
    ? `paid is a list, so it has no “${method}”. Try includes.`
    : `${owner} has no “${method}”.`;

/** The words that can come next, so that nobody has to know them by heart, and how much of the text they replace. */
export function nextWords(text: string): { readonly replaces: number; readonly words: readonly string[] } {
  const members: Readonly<Record<string, readonly string[]>> = {
    paid: ['.includes(', '.at(-1)', '.length'],
    payment: ['.id', '.euros'],
  };
  const names = Object.keys(members);
  const typed = /(\.?[a-z]*)$/i.exec(text)![1]!;
  const owner = /(paid|payment)$/.exec(text.slice(0, text.length - typed.length))?.[1];
  const begun = (typed.startsWith('.') && owner ? members[owner]! : typed ? names : []).filter(
    (word) => word.startsWith(typed) && word !== typed,
  );
  if (begun.length > 0) return { replaces: typed.length, words: begun };
  const end = /(paid|payment)$/.exec(text)?.[1];
  if (end) return { replaces: 0, words: members[end]! };
  if (/(^|[(=&|!<>]\s*)$/.test(text)) return { replaces: 0, words: names };
  if (count(text, '(') > count(text, ')')) return { replaces: 0, words: [')'] };
  if (text.endsWith('.length')) return { replaces: 0, words: [' > 0'] };
  return {
    replaces: 0,
    words: /(\.id|\.euros|\.at\(-1\))$/.test(text) && !text.includes('===') ? [' === '] : [],
  };
}

/** The text without its last word. */
export const withoutLast = (text: string): string => text.replace(/(\s*===\s*|\.?\w+(\((-1\))?)?|\W)$/, '');
