import { freeze, NotDeterministic, sealed } from '../events/determinism-guard.ts';
import { describe } from '../../lib/text/describe-value.ts';
import { WorldError, type System } from '../../sim/index.ts';
import { createPlainDataConverter } from '../../lib/data/to-plain-data.ts';
import { sameState } from '../../lib/data/deep-equal.ts';
import type { Exports } from './exercise-system.ts';

/**
 * The learner’s function. Where it is missing or still calls `unfinished`, the reference does its work, and `lent`
 * hears the name once. Each call tries the learner’s function first, so a run does not depend on earlier runs.
 */
function lend<Args extends unknown[], Result>(
  name: string,
  own: unknown,
  reference: (...args: Args) => Result,
  lent: (name: string) => void,
): (...args: Args) => Result {
  let isTold = false;
  return function (this: unknown, ...args) {
    returned = undefined;
    try {
      if (typeof own === 'function') return usable(name, (own as typeof reference).apply(this, args));
    } catch (error) {
      if (!isUnfinished(error)) throw error;
    }
    if (!isTold) lent(name);
    isTold = true;
    return reference.apply(this, args);
  };
}

const toPlainData = createPlainDataConverter();

/**
 * The functions of an answer, each with its reference. They are pure: an answer that changes its input, reads a clock or
 * draws a random number ends its run with a sentence.
 */
export const withReference = <Parts extends object>(
  own: Exports,
  reference: Parts,
  lent: (name: string) => void,
): Parts =>
  Object.fromEntries(
    Object.entries(reference as Record<string, (...inputs: unknown[]) => unknown>).map(([name, theirs]) => {
      const part = lend(name, own[name], theirs, lent);
      const ask = (...inputs: unknown[]) => alone(name, () => toPlainData(part(...freeze(inputs))));
      return [
        name,
        (...inputs: unknown[]) => compared(name, ask(...inputs), () => alone(name, () => theirs(...inputs))),
      ];
    }),
  ) as Parts;

/** A call to which an answer gave another result than the reference. */
export interface WrongCall {
  readonly name: string;
  readonly result: unknown;
  readonly expected: unknown;
}

/** The first wrong call of a run, and null while none was found. Undefined while nobody asks, because it takes twice the time. */
let wrong: WrongCall | null | undefined;

/** The first call in a run to which the answer gave another result than the reference. Undefined if there is none, or if it is a method. */
export function firstWrongCall(run: () => unknown): WrongCall | undefined {
  wrong = null;
  try {
    run();
    return wrong ?? undefined;
  } finally {
    wrong = undefined;
  }
}

function compared<Result>(name: string, result: Result, ask: () => unknown): Result {
  if (wrong !== null) return result;
  const expected = ask();
  if (!sameState(result, expected)) wrong = { name, result, expected };
  return result;
}

/** Runs a function without a clock and random numbers. */
function alone<Result>(name: string, run: () => Result): Result {
  try {
    return sealed(name, run, 'use only the function’s arguments');
  } catch (error) {
    throw error instanceof NotDeterministic ? new WorldError(error.message, undefined, error) : error;
  }
}

/**
 * Lends an object the methods of another one, wherever its own are unfinished. Each method sees the learner’s fields.
 */
export function lendMethods<Of extends object>(own: Of, reference: Of, lent: (name: string) => void): Of {
  const theirs = own as Record<string, unknown>;
  for (const name of methodsOf(reference)) {
    // A method that the exercise does not have is only a help for the others.
    const tell = name in own ? lent : () => {};
    theirs[name] = lend(name, theirs[name], (reference as Record<string, never>)[name]!, tell);
  }
  return own;
}

function methodsOf(object: object): readonly string[] {
  const prototype = Object.getPrototypeOf(object) as object;
  if (prototype === Object.prototype) return [];
  const names = Object.getOwnPropertyNames(prototype).filter((name) => name !== 'constructor');
  return [...new Set([...names, ...methodsOf(prototype)])];
}

/** What an answer returned last. The world does one thing after the other, so this is what its system works with now. */
let returned: { readonly name: string; readonly result: unknown } | undefined;

function usable<Result>(name: string, result: Result): Result {
  if (result instanceof Promise)
    throw new WorldError(`${name} returned a promise. Remove “async” from ${name}.`);
  returned = { name, result };
  return result;
}

/**
 * A system that trusts the types of an answer, as the type checker has read them. An \`any\` can hide a wrong one: then the run ends with what
 * the answer returned, and not with the line of the course that stumbled over it.
 */
export function trusting(system: System): System {
  const { program, always, inTheEnd } = system;
  returned = undefined;
  return {
    ...system,
    program(node) {
      const { init, step } = program(node);
      return { init: stumbling(init), step: stumbling(step) };
    },
    always: always && stumbling(always),
    inTheEnd: inTheEnd && stumbling(inTheEnd),
  };
}

/** Explains an error that comes from what the answer returned last, and not from the answer itself. */
export const stumbling =
  <Inputs extends unknown[], Result>(run: (...inputs: Inputs) => Result) =>
  (...inputs: Inputs): Result => {
    try {
      return run(...inputs);
    } catch (error) {
      if (returned === undefined || error instanceof WorldError) throw error;
      const { name, result } = returned;
      throw new WorldError(
        `${name} returned ${describe(result, 80)}, which the simulation can’t use. Check it against the return type of ${name}: an “any” can hide a mismatch.`,
        undefined,
        error,
      );
    }
  };

/** Passes on each name only the first time, for functions that are lent once to each member or process. */
export function onlyOnce(lent: (name: string) => void): (name: string) => void {
  const told = new Set<string>();
  return (name) => {
    if (!told.has(name)) lent(name);
    told.add(name);
  };
}

/** By its name, because the learner’s program has its own copy of the class. */
export const isUnfinished = (error: unknown): boolean => (error as Error | null)?.name === 'UnfinishedError';
