/**
 * `#course/evaluate`: evaluates an expression that the reader typed, in the sandbox. It's separate from the
 * rest of the harness, so that the page doesn't download the simulator for it.
 */
import type { LearnerExports } from './exercise-system.ts';

export type CallResult =
  | { readonly returned: unknown }
  | { readonly threw: string; readonly isInArguments: boolean };

/** A result is null if that solution doesn't export the function. */
export interface CallComparison {
  readonly actual: CallResult | null;
  readonly expected: CallResult | null;
}

/**
 * Calls the function `name` of a solution and of the reference solution.
 *
 * @param createArgs called with each solution's exports, because a function can modify its arguments
 */
export function compareCall(
  solution: LearnerExports,
  reference: LearnerExports,
  name: string,
  createArgs: (exports: LearnerExports) => unknown[],
): CallComparison {
  const call = (exports: LearnerExports): CallResult | null => {
    const exported = exports[name];
    if (typeof exported !== 'function') return null;
    let args: unknown[] | undefined;
    try {
      args = createArgs(exports);
      return { returned: exported(...args) };
    } catch (error) {
      return { threw: String((error as Error | undefined)?.message ?? error), isInArguments: !args };
    }
  };
  return { actual: call(solution), expected: call(reference) };
}

/** A condition's result for one input: its type, text and truthiness. */
export type ConditionValue =
  | readonly [type: string, text: string, isTrue: boolean]
  | readonly [error: 'error', message: string];

/** The distinct results and, for each input, the index of its result in base 36, separated by spaces. */
export type ConditionTable = readonly [values: readonly ConditionValue[], indexes: string];

/**
 * Evaluates a condition for each list of arguments, which it can't modify.
 *
 * @returns a `ConditionTable` as JSON, which is short enough to be printed in full
 */
export function tabulateCondition(
  condition: (...args: unknown[]) => unknown,
  inputs: readonly (readonly unknown[])[],
): string {
  const evaluate = (args: readonly unknown[]): ConditionValue => {
    try {
      const value = condition(...args.map((arg) => Object.freeze(arg)));
      return [Array.isArray(value) ? 'list' : typeof value, String(value).slice(0, 40), Boolean(value)];
    } catch (error) {
      const { name, message } = error as Error;
      return ['error', `${name}: ${message.slice(0, 120)}`];
    }
  };
  const results = inputs.map((args) => JSON.stringify(evaluate(args)));
  const distinct = [...new Set(results)];
  const table: ConditionTable = [
    distinct.map((text) => JSON.parse(text) as ConditionValue),
    results.map((text) => distinct.indexOf(text).toString(36)).join(' '),
  ];
  return JSON.stringify(table);
}
