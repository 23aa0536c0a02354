import { isFrozenError } from '../../lib/text/normalize-js-errors.ts';
import { copyOf, freezeAll, isSameData, natureOf } from '../verdict/data.ts';

/** What a module exports: functions, values, and objects with functions. */
export type Exports = Readonly<Record<string, unknown>>;

/**
 * What others can observe of a result, by the name of the function. All else is free. Without an entry, nothing is.
 * `own`: only the answer itself can read it, such as a snapshot in a format of its choice.
 */
export type Observables = Readonly<Record<string, 'own' | ((result: never, ...given: never[]) => unknown)>>;

export interface ReferenceSet {
  readonly reference: Exports;
  /** Other right answers: where they differ from the reference, each of them is right. */
  readonly variants: readonly Exports[];
  readonly seen: Observables;
  /** Whether functions among the arguments are pure, so that the right answers can call them, too. */
  readonly mayAskAgain: boolean;
}

export type Outcome = { readonly gave: unknown } | { readonly threw: unknown };

/** A call that no right answer would have answered in this way. */
export interface WrongCall {
  readonly name: string;
  readonly given: readonly unknown[];
  readonly outcome: Outcome;
  /** The two outcomes as others see them. If the call changed an argument, these are its values after and before. */
  readonly received: Outcome;
  readonly expected: Outcome;
  /** The index of an argument that it changed, and should not. */
  readonly changed?: number;
  /** The call whose result it changed. `received` and `expected` are this result now and before, if that is known. */
  readonly earlier?: Past;
}

export type Callable = (...given: readonly unknown[]) => unknown;

interface Past {
  readonly name: string;
  readonly given: readonly unknown[];
  readonly outcome: Outcome;
  readonly received: Outcome;
  readonly expected: Outcome;
  /** Whether it was answered as the reference does. */
  readonly isSame: boolean;
}

/**
 * Makes each call to the reference solution, too. Nothing is guessed: the first difference that others can see is the
 * mistake. The reference continues from the state that the answer gave, so a freedom that was used does no harm later.
 *
 * @param isBlind whether the calls are drawn, and may ask what never happens. Then a call counts only if all right answers
 *   give one result, and if the answer does not stumble over what it is given
 */
export function createOracle({ reference, variants, seen, mayAskAgain }: ReferenceSet, isBlind = false) {
  const past: Past[] = [];
  /** The lists and objects that came back, with the call that returned them. */
  const returned = new Map<unknown, Past>();
  /** Errors that the reference throws on purpose. */
  const refusals = new Set<unknown>();
  const others = variants.map((answer) => ({ answer, asked: 0, isOut: false }));

  /**
   * Whether a variant gives this result. It no longer counts once the answer has decided against it: a variant that
   * counts rounds from 0 would otherwise misread those that are counted from 1.
   */
  function isVariant(call: Past): boolean {
    return others.some((other) => {
      for (; !other.isOut && other.asked < past.length; other.asked++) {
        const { name, given, received, expected } = past[other.asked]!;
        const its = rightly(other.answer, name, given);
        other.isOut = !isSameData(its, received) && !isSameData(its, expected);
      }
      return !other.isOut && isSameData(rightly(other.answer, call.name, call.given), call.received);
    });
  }

  /** Whether a call says nothing about the answer, because nobody asks this. */
  const isStrange = ({ name, given, received, expected }: Past) =>
    ('threw' in received && stumbles.includes(String(received.threw)) && !refusals.has(received.threw)) ||
    ('threw' in expected ? expected.threw === 'TypeError' : isSpoilt(expected.gave)) ||
    variants.some((answer) => !isSameData(rightly(answer, name, given), expected));

  function rightly(answer: Exports, name: string, given: readonly unknown[]): Outcome {
    const own = given.some((value) => natureOf(value) === 'changing')
      ? given.map((value) => copyOf(value))
      : given;
    return see(name, outcomeOf(functionIn(answer, name), own), own);
  }

  function see(name: string, outcome: Outcome, given: readonly unknown[]): Outcome {
    if ('threw' in outcome) return { threw: nameOf(outcome.threw) };
    // A function that returns nothing is meant to change what it is given.
    const gave =
      outcome.gave === undefined ? given.find((value) => natureOf(value) === 'changing') : outcome.gave;
    const view = Object.hasOwn(seen, name) ? seen[name] : undefined;
    if (typeof view !== 'function') return { gave };
    try {
      return { gave: (view as Callable)(gave, ...given) };
    } catch {
      return { gave }; // An answer can return anything, such as nothing where a list should be.
    }
  }

  /**
   * @param name such as `apply`, or `raftNode.step`
   * @param given is frozen if it contains only lists, records and scalars
   */
  function compare(
    name: string,
    given: readonly unknown[],
    ask: Callable,
  ): { readonly outcome: Outcome; readonly wrong?: WrongCall } {
    const natures = given.map((value) => natureOf(value));
    // A clock that is passed in may count how often it is asked, and a class shows only what its methods return.
    const isOwn = Object.hasOwn(seen, name) && seen[name] === 'own';
    if (isOwn || (natures.includes('live') && !mayAskAgain)) return { outcome: outcomeOf(ask, given) };
    const isFixed = natures.every((nature) => nature === 'fixed');
    if (isFixed) given.forEach(freezeAll);
    const before = natures.includes('changing') ? given.map((value) => copyOf(value)) : given;
    const expected = rightly(reference, name, before);
    if ('threw' in expected && expected.threw !== 'TypeError') refusals.add(expected.threw);
    const outcome = outcomeOf(ask, given);
    if ('gave' in expected && natureOf(expected.gave) === 'live') return { outcome };
    if (isFixed && 'threw' in outcome && outcome.threw instanceof TypeError) {
      const spoilt = spoiltBy(ask, given);
      if (spoilt) return { outcome, wrong: { name, given, ...spoilt } };
      // Only what has been an argument is frozen.
      const earlier = isFrozenError(outcome.threw.message)
        ? past.findLast((call) => call.name === name && 'gave' in call.outcome)
        : undefined;
      if (earlier) return { outcome, wrong: { name, given, outcome, received: outcome, expected, earlier } };
    }
    const received = see(name, outcome, given);
    const isSame = isSameData(received, expected);
    const call = { name, given: before, outcome, received, expected, isSame };
    const isRight = isSame || (isBlind ? isStrange(call) : isVariant(call));
    past.push(call);
    const wrong = isRight ? lateChange(call) : call;
    return { outcome, ...(wrong && { wrong }) };
  }

  /** Whether a call changed what an earlier one had returned, because the answer uses a list or an object again. */
  function lateChange(call: Past): WrongCall | undefined {
    // A function may be meant to change a map, even after it has returned it.
    if (!('gave' in call.outcome) || natureOf(call.outcome.gave) !== 'fixed') return undefined;
    for (const part of changeableIn(call.outcome)) {
      const earlier = returned.get(part);
      returned.set(part, call);
      if (!earlier?.isSame) continue;
      const received = see(earlier.name, earlier.outcome, earlier.given);
      if (!isSameData(received, earlier.expected))
        return { ...call, received, expected: earlier.expected, earlier };
    }
    return undefined;
  }

  return { compare };
}

/** A frozen argument makes a function throw that changes it. So it is called again with a copy, to see what it changed. */
function spoiltBy(ask: Callable, given: readonly unknown[]) {
  const after = given.map((value) => copyOf(value));
  const outcome = outcomeOf(ask, after);
  const changed = after.findIndex((value, at) => !isSameData(value, given[at]));
  if (changed < 0) return undefined;
  return { outcome, received: { gave: after[changed] }, expected: { gave: given[changed] }, changed };
}

/** Whether it is a list or an object that was never an argument: those are frozen. */
const canChange = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Object.isFrozen(value);

/** The lists and objects in a result that a call can still change. */
const changeableIn = (outcome: Outcome): readonly unknown[] => {
  const look = (value: unknown): readonly unknown[] =>
    canChange(value) ? [value, ...Object.values(value).flatMap(look)] : [];
  return 'gave' in outcome ? look(outcome.gave) : [];
};

function outcomeOf(call: Callable, given: readonly unknown[]): Outcome {
  try {
    return { gave: call(...given) };
  } catch (threw) {
    return { threw };
  }
}

/** @param name `step`, or `raftNode.step` */
export function functionIn(exports: Exports, name: string): Callable {
  const dot = name.indexOf('.');
  if (dot < 0) return exports[name] as Callable;
  const holder = exports[name.slice(0, dot)] as Exports;
  const method = holder[name.slice(dot + 1)] as Callable;
  return (...given) => method.apply(holder, [...given]);
}

/** Whether the reference solution itself stumbled over a name such as `__proto__`, or counted with what is missing. */
const isSpoilt = (value: unknown): boolean =>
  value !== value ||
  value === Object.prototype ||
  (typeof value === 'object' && value !== null && Object.values(value).some(isSpoilt));

/** The answer read a field of nothing, made a list of a negative length, or counted up to an enormous number. */
const stumbles = ['TypeError', 'RangeError', 'EndlessLoopError'];

const nameOf = (thrown: unknown): string => (thrown instanceof Error ? thrown.name : 'a value');
