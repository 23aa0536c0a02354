import { normalizeErrorMessage, isFrozenMutationMessage } from '../../lib/text/normalize-js-errors.ts';
import { formatList } from '../../lib/text/format-list.ts';
import type { ConditionTable, ConditionValue } from '../../systems/harness/evaluate.ts';
import { paymentAmountEuros, paymentIds, type DuplicateCheck, type PaymentRequest } from './payment-model.ts';

/** The result of evaluating the condition that the reader typed. */
export type DuplicateCheckEvaluation =
  | { readonly kind: 'condition'; readonly condition: DuplicateCheck; readonly valueOf: ValueOf }
  /** Incomplete, but not wrong so far. */
  | { readonly kind: 'unfinished'; readonly message: string }
  | { readonly kind: 'wrong'; readonly message: string };

/** Formats the condition's value for a payment: “-1, so true”. */
type ValueOf = (payment: PaymentRequest, paid: readonly number[]) => string;

/** A program's output in the sandbox, or why it failed. */
export type ConditionSandboxOutput =
  | { readonly printed: string }
  /** Why the sandbox didn't start. */
  | { readonly unavailable: string }
  | { readonly failed: 'syntax' | 'time' | 'other' };

/**
 * Every input that the bank can pass to the condition. The condition runs once in the sandbox to fill a
 * lookup table, so loops, randomness and mutation can't affect the model checker.
 */
const cases: readonly (readonly [id: number, paid: readonly number[]])[] = (() => {
  const [first, second, third] = paymentIds as [number, number, number];
  const lists: number[][] = [[]];
  for (let at = 0; lists[at]!.length < 7; at++) lists.push([...lists[at]!, first], [...lists[at]!, second]);
  const two = lists.flatMap((paid) => [first, second].map((id) => [id, paid] as const));
  // With a third payment, a path ends before an ID repeats.
  const without = (id: number) => paymentIds.filter((other) => other !== id);
  const pairs = paymentIds.flatMap((id) => without(id).map((other) => [id, other]));
  const all = pairs.map(([one, other]) => [one!, other!, without(one!).find((id) => id !== other)!]);
  const distinct = [[], ...paymentIds.map((id) => [id]), ...pairs, ...all];
  const three = distinct.flatMap((paid) => paymentIds.map((id) => [id, paid] as const));
  return [...two, ...three.filter(([id, paid]) => id === third || paid.includes(third))];
})();

const keyOf = (id: number, paid: readonly number[]) => `${id}:${paid.join()}`;

const inputs = cases.map(([id, paid]): Parameters<DuplicateCheck> => [
  { id, euros: paymentAmountEuros },
  paid,
]);

/** Builds a program that prints the condition's result for every input. */
const programOf = (line: string): string => `import { tabulateCondition } from '#course/evaluate';
const condition = (payment, paid) => (
${line}
);
console.log(tabulateCondition(condition, ${JSON.stringify(inputs)}));
`;

/**
 * Evaluates the duplicate check that the reader typed.
 *
 * @param run runs a program in the sandbox
 */
export async function evaluateDuplicateCheckSource(
  text: string,
  run: (program: string) => Promise<ConditionSandboxOutput>,
): Promise<DuplicateCheckEvaluation> {
  const line = normalizeConditionSource(text);
  if (line === '') return unfinished('');
  const output = await run(programOf(line));
  if ('unavailable' in output) return unfinished(output.unavailable);
  if ('failed' in output) {
    if (output.failed === 'time') return endless;
    return unfinished(assigns(line) ? 'Did you mean ===?' : 'Keep typing…');
  }
  const [values, indexes] = JSON.parse(output.printed) as ConditionTable;
  const table = new Map(
    indexes.split(' ').map((digit, index) => [keyOf(...cases[index]!), values[parseInt(digit, 36)]!]),
  );
  const valueIn = ({ id }: PaymentRequest, paid: readonly number[]) => table.get(keyOf(id, paid))!;
  return (
    findInputError(line, values) ?? {
      kind: 'condition',
      condition(payment, paid) {
        const [type, text, isTrue] = valueIn(payment, paid);
        if (type === 'error') throw new Error(text);
        return isTrue!;
      },
      valueOf(payment, paid) {
        const [, text, isTrue] = valueIn(payment, paid);
        return isTrue === undefined || text === String(isTrue) ? text : `${text}, so ${isTrue}`;
      },
    }
  );
}

/** Strips a surrounding `if`, a `return` or a semicolon, and closes open parentheses. */
export function normalizeConditionSource(text: string): string {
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
const unfinished = (text: string): DuplicateCheckEvaluation => ({ kind: 'unfinished', message: text });
const wrong = (text: string): DuplicateCheckEvaluation => ({ kind: 'wrong', message: text });
const endless = wrong('This condition never finishes running.');

/**
 * Finds errors that need no counterexample: an unknown name, a mutation, or an expression that isn't a
 * condition.
 */
function findInputError(
  line: string,
  values: readonly ConditionValue[],
): DuplicateCheckEvaluation | undefined {
  if (values.some(([type, text]) => type === 'error' && text.startsWith('EndlessLoopError'))) return endless;
  const [type, message] = values[0]!;
  if (type === 'error') {
    const [, unknown] = /(\S+) is not defined/.exec(normalizeErrorMessage(message)) ?? [];
    if (unknown)
      return isPrefixOfAny(unknown, ['payment', 'paid'])
        ? unfinished('Keep typing…')
        : wrong(`“${unknown}” isn’t defined. You can use payment and paid.`);
    const [, owner, method] = /(\w+)\.(\w+) is not a function/.exec(message) ?? [];
    if (method)
      return isPrefixOfAny(method, ['includes'])
        ? unfinished('Keep typing…')
        : wrong(missing(owner!, method));
  }
  if (
    values.some(([type, text]) => type === 'error' && (isFrozenMutationMessage(text) || /assign/i.test(text)))
  )
    return wrong(
      assigns(line)
        ? 'A single = assigns a value. To compare, use ===.'
        : 'Your condition can read the list, but can’t modify it.',
    );
  // An expression that's always truthy or always falsy, such as a bare name, isn't a condition yet.
  const known = values.flatMap(([type, , isTrue]) => (isTrue === undefined ? [] : [{ type, isTrue }]));
  const isCondition =
    known.some(({ type }) => type === 'boolean') || new Set(known.map(({ isTrue }) => isTrue)).size > 1;
  if (isCondition || known.length === 0) return undefined;
  const kinds = [...new Set(known.map(({ type }) => type))].filter(
    (type) => type === 'list' || type === 'number',
  );
  return unfinished(
    kinds.length > 0 ? `That is a ${formatList(kinds, 'or')}. Turn it into a condition.` : 'Keep typing…',
  );
}

const isPrefixOfAny = (typed: string, names: readonly string[]) =>
  names.some((name) => name.startsWith(typed));
const missing = (owner: string, method: string): string =>
  owner === 'paid'
    ? `paid is a list, so it has no “${method}”. Try includes.`
    : `${owner} has no “${method}”.`;

/** Autocompletion: the tokens that can come next, and how many characters they replace. */
export function conditionAutocompletions(text: string): {
  readonly prefixLength: number;
  readonly words: readonly string[];
} {
  const members: Readonly<Record<string, readonly string[]>> = {
    paid: ['.includes(', '.at(-1)', '.length'],
    payment: ['.id', '.euros'],
  };
  const names = Object.keys(members);
  const typed = /(\.?[a-z]*)$/i.exec(text)![1]!;
  const owner = /(paid|payment)$/.exec(text.slice(0, text.length - typed.length))?.[1];
  const matches = (typed.startsWith('.') && owner ? members[owner]! : typed ? names : []).filter(
    (word) => word.startsWith(typed) && word !== typed,
  );
  if (matches.length > 0) return { prefixLength: typed.length, words: matches };
  const end = /(paid|payment)$/.exec(text)?.[1];
  if (end) return { prefixLength: 0, words: members[end]! };
  if (/(^|[(=&|!<>]\s*)$/.test(text)) return { prefixLength: 0, words: names };
  if (count(text, '(') > count(text, ')')) return { prefixLength: 0, words: [')'] };
  if (text.endsWith('.length')) return { prefixLength: 0, words: [' > 0'] };
  return {
    prefixLength: 0,
    words: /(\.id|\.euros|\.at\(-1\))$/.test(text) && !text.includes('===') ? [' === '] : [],
  };
}

/** Removes the last token. */
export const withoutLastToken = (text: string): string =>
  text.replace(/(\s*===\s*|\.?\w+(\((-1\))?)?|\W)$/, '');
