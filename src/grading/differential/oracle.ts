/**
 * The test oracle for differential testing: decides whether a call's outcome is correct by making the same
 * call to the reference solution.
 */
import { deepFreeze } from '../../lib/data/deep-freeze.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';
import { isFrozenMutationMessage } from '../../lib/text/normalize-js-errors.ts';
import { deepCopy, mutabilityOf } from '../verdict/deep-values.ts';

/** What a module exports: functions, values, and objects with functions. */
export type ExportedValues = Readonly<Record<string, unknown>>;

/** The correct solutions to an exercise. */
export interface CorrectSolutionSet {
  readonly reference: ExportedValues;
  /** Alternative correct solutions. Where they differ from the reference, either result is accepted. */
  readonly variants: readonly ExportedValues[];
}

export type InvocationOutcome = { readonly returned: unknown } | { readonly threw: unknown };

/** A call whose outcome matches none of the correct solutions. */
export interface MismatchedCall {
  readonly name: string;
  readonly given: readonly unknown[];
  readonly outcome: InvocationOutcome;
  /**
   * The two outcomes as they're compared. If the call mutated an argument, these are its values after and
   * before.
   */
  readonly received: InvocationOutcome;
  readonly expected: InvocationOutcome;
  /** The index of the argument that the call mutated. */
  readonly changed?: number;
  /** The earlier call whose result this one mutated. */
  readonly earlier?: PastCall;
}

export type Callable = (...given: readonly unknown[]) => unknown;

interface PastCall {
  readonly name: string;
  readonly given: readonly unknown[];
  readonly outcome: InvocationOutcome;
  readonly received: InvocationOutcome;
  readonly expected: InvocationOutcome;
  /** Whether the outcome matched the reference solution's. */
  readonly isSame: boolean;
}

/**
 * Creates an oracle for one sequence of calls. The first difference from the reference solution is
 * the bug. The reference receives the states that the solution produced, so a permitted difference doesn't
 * cause a mismatch later.
 */
export function createOracle({ reference, variants }: CorrectSolutionSet) {
  const past: PastCall[] = [];
  /** Maps each returned array and object to the call that returned it. */
  const callByResult = new Map<unknown, PastCall>();
  const variantStates = variants.map((implementation) => ({
    implementation,
    checkedCalls: 0,
    isRuledOut: false,
  }));

  /**
   * Whether a variant produces this result. A variant is ruled out once the solution has contradicted it.
   * Otherwise, a variant that counts rounds from 0 would misread rounds that are counted from 1.
   */
  function isVariant(call: PastCall): boolean {
    return variantStates.some((other) => {
      for (; !other.isRuledOut && other.checkedCalls < past.length; other.checkedCalls++) {
        const { name, given, received, expected } = past[other.checkedCalls]!;
        const variantOutcome = observeCall(other.implementation, name, given);
        other.isRuledOut = !deepEqual(variantOutcome, received) && !deepEqual(variantOutcome, expected);
      }
      return (
        !other.isRuledOut &&
        deepEqual(observeCall(other.implementation, call.name, call.given), call.received)
      );
    });
  }

  function observeCall(
    implementation: ExportedValues,
    name: string,
    given: readonly unknown[],
  ): InvocationOutcome {
    const own = copyIfChanging(given);
    return observe(outcomeOf(getExportedFunction(implementation, name), own), own);
  }

  /**
   * Calls both the solution and the reference solution, and compares their outcomes.
   *
   * @param name such as `apply` or `raftNode.step`
   * @param given the arguments, which get frozen if they contain only arrays, plain objects and primitives
   */
  function compare(
    name: string,
    given: readonly unknown[],
    invoke: Callable,
  ): { readonly outcome: InvocationOutcome; readonly wrong?: MismatchedCall } {
    const mutabilities = given.map((value) => mutabilityOf(value));
    // Don't repeat a call with stateful arguments: a clock might count its calls, and an instance can't be
    // compared by value.
    if (mutabilities.includes('live')) return { outcome: outcomeOf(invoke, given) };
    const isFixed = mutabilities.every((nature) => nature === 'fixed');
    if (isFixed) given.forEach(deepFreeze);
    const before = mutabilities.includes('changing') ? given.map((value) => deepCopy(value)) : given;
    const expected = observeCall(reference, name, before);
    const outcome = outcomeOf(invoke, given);
    if ('returned' in expected && mutabilityOf(expected.returned) === 'live') return { outcome };
    if (isFixed && 'threw' in outcome && outcome.threw instanceof TypeError) {
      const mutation = findMutatedArgument(invoke, given);
      if (mutation) return { outcome, wrong: { name, given, ...mutation } };
      // Only arguments get frozen, so the solution mutated an earlier result that was passed back in.
      const earlier = isFrozenMutationMessage(outcome.threw.message)
        ? past.findLast((call) => call.name === name && 'returned' in call.outcome)
        : undefined;
      if (earlier) return { outcome, wrong: { name, given, outcome, received: outcome, expected, earlier } };
    }
    const received = observe(outcome, given);
    const isSame = deepEqual(received, expected);
    const call = { name, given: before, outcome, received, expected, isSame };
    const isCorrect = isSame || isVariant(call);
    past.push(call);
    const wrong = isCorrect ? findMutatedResult(call) : call;
    return { outcome, ...(wrong && { wrong }) };
  }

  /** Detects a call that mutated an earlier result, because the solution reuses an array or an object. */
  function findMutatedResult(call: PastCall): MismatchedCall | undefined {
    // A function can be allowed to mutate a Map, even after returning it.
    if (!('returned' in call.outcome) || mutabilityOf(call.outcome.returned) !== 'fixed') return undefined;
    // A result can share thousands of objects with itself or with one earlier result. Compare each call once.
    const compared = new Set([call]);
    for (const part of mutablePartsOf(call.outcome)) {
      const earlier = callByResult.get(part);
      callByResult.set(part, call);
      if (!earlier?.isSame || compared.has(earlier)) continue;
      compared.add(earlier);
      const received = observe(earlier.outcome, earlier.given);
      if (!deepEqual(received, earlier.expected)) return { ...call, earlier };
    }
    return undefined;
  }

  return { compare };
}

const copyIfChanging = (given: readonly unknown[]): readonly unknown[] =>
  given.some((value) => mutabilityOf(value) === 'changing') ? given.map((value) => deepCopy(value)) : given;

/** Reduces an outcome to what's compared: the result, or the name of the error. */
const observe = (outcome: InvocationOutcome, given: readonly unknown[]): InvocationOutcome =>
  'threw' in outcome
    ? { threw: errorNameOf(outcome.threw) }
    : { returned: resultOf(outcome.returned, given) };

/** A function that returns nothing is expected to mutate its argument. */
const resultOf = (returned: unknown, given: readonly unknown[]): unknown =>
  returned === undefined ? given.find((value) => mutabilityOf(value) === 'changing') : returned;

/**
 * Finds the argument that a function mutates. Frozen arguments only make it throw, so it's called again with
 * copies.
 */
function findMutatedArgument(invoke: Callable, given: readonly unknown[]) {
  const after = given.map((value) => deepCopy(value));
  const outcome = outcomeOf(invoke, after);
  const changed = after.findIndex((value, at) => !deepEqual(value, given[at]));
  if (changed < 0) return undefined;
  return { outcome, received: { returned: after[changed] }, expected: { returned: given[changed] }, changed };
}

/** Whether a value is an unfrozen array or object, which means that it has never been an argument. */
const isMutable = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Object.isFrozen(value);

/** The arrays and objects in a result that a later call could mutate. */
const mutablePartsOf = (outcome: InvocationOutcome): readonly unknown[] => {
  const visit = (value: unknown): readonly unknown[] =>
    isMutable(value) ? [value, ...Object.values(value).flatMap(visit)] : [];
  return 'returned' in outcome ? visit(outcome.returned) : [];
};

function outcomeOf(call: Callable, given: readonly unknown[]): InvocationOutcome {
  try {
    return { returned: call(...given) };
  } catch (threw) {
    return { threw };
  }
}

/**
 * Looks up an exported function, or a bound method of an exported object.
 *
 * @param name such as `step` or `raftNode.step`
 */
function getExportedFunction(exports: ExportedValues, name: string): Callable {
  const dot = name.indexOf('.');
  if (dot < 0) return exports[name] as Callable;
  const holder = exports[name.slice(0, dot)] as ExportedValues;
  const method = holder[name.slice(dot + 1)] as Callable;
  return (...given) => method.apply(holder, [...given]);
}

const errorNameOf = (thrown: unknown): string => (thrown instanceof Error ? thrown.name : 'a value');
