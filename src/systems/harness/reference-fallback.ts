/**
 * Lets a partly written solution run: whatever it doesn't implement yet falls back to the reference solution.
 */
import { deepFreeze } from '../../lib/data/deep-freeze.ts';
import { NotDeterministic, runDeterministic } from '../events/determinism-guard.ts';
import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import { NotPlainDataError, WorldError, type System, type Trace } from '../../sim/index.ts';
import { createPlainDataConverter } from '../../lib/data/to-plain-data.ts';
import { freezeAndValidatePlainData } from '../../lib/data/validate-data.ts';
import type { LearnerExports } from './exercise-system.ts';
import { withErrorLocations } from './locate-errors.ts';

/**
 * Wraps a learner's function. If it's missing or calls `unfinished`, the reference runs instead, and
 * `onFallback` is called once. Every call tries the learner's function first, so a run doesn't depend on
 * earlier runs.
 */
function withFallback<Args extends unknown[], Result>(
  name: string,
  learnerCode: unknown,
  reference: (...args: Args) => Result,
  onFallback: (name: string) => void,
): (...args: Args) => Result {
  let isReported = false;
  return function (this: unknown, ...args) {
    lastReturned = undefined;
    try {
      if (typeof learnerCode === 'function')
        return recordResult(name, (learnerCode as typeof reference).apply(this, args));
    } catch (error) {
      if (!isUnfinished(error)) throw error;
    }
    if (!isReported) onFallback(name);
    isReported = true;
    return reference.apply(this, args);
  };
}

const toPlainData = createPlainDataConverter();

/**
 * Returns an object shaped like `reference`, whose functions call the learner's and fall back to the
 * reference.
 *
 * Reading the clock or a random number throws a `WorldError`. Inputs are frozen, unless `canMutate` is set: then
 * the caller must pass copies of its state.
 */
export const withReferenceFallback = <Functions extends object>(
  learnerCode: LearnerExports,
  reference: Functions,
  onFallback: (name: string) => void,
  { canMutate = false } = {},
): Functions =>
  Object.fromEntries(
    Object.entries(reference as Record<string, (...inputs: unknown[]) => unknown>).map(([name, fallback]) => {
      const wrapped = withFallback(name, learnerCode[name], fallback, onFallback);
      const call = (...inputs: unknown[]) => {
        const result = runDeterministically(name, () =>
          toPlainData(wrapped(...(canMutate ? inputs : deepFreeze(inputs)))),
        );
        // A function that updates its arguments needn't return anything, so its result isn't to blame.
        if (canMutate && result === undefined) lastReturned = undefined;
        return result;
      };
      return [name, call];
    }),
  ) as Functions;

/** Runs a function with the clock and random numbers disabled. */
export function runDeterministically<Result>(name: string, run: () => Result): Result {
  try {
    return runDeterministic(name, run);
  } catch (error) {
    if (!(error instanceof NotDeterministic)) throw error;
    // The call can be harmless, such as a timestamp in a log line, so this doesn't call it a bug.
    const [call] = error.message.split('. ');
    throw new WorldError(
      `${call}. The simulation has no clock or random numbers, so it stopped.`,
      undefined,
      error,
    );
  }
}

/**
 * Patches a learner's object so that its unimplemented methods fall back to those of `reference`. They run on
 * the learner's fields.
 */
export function withReferenceMethods<Instance extends object>(
  learnerCode: Instance,
  reference: Instance,
  onFallback: (name: string) => void,
): Instance {
  const methods = learnerCode as Record<string, unknown>;
  for (const name of methodsOf(reference)) {
    // A method that only the reference has is a helper, so don't report it as unimplemented.
    const report = name in learnerCode ? onFallback : () => {};
    methods[name] = withFallback(name, methods[name], (reference as Record<string, never>)[name]!, report);
  }
  return learnerCode;
}

function methodsOf(object: object): readonly string[] {
  const prototype = Object.getPrototypeOf(object) as object;
  if (prototype === Object.prototype) return [];
  const names = Object.getOwnPropertyNames(prototype).filter((name) => name !== 'constructor');
  return [...new Set([...names, ...methodsOf(prototype)])];
}

/**
 * The solution's latest return value. The simulator is single-threaded, so this is the value that the system
 * is processing.
 */
let lastReturned: { readonly name: string; readonly result: unknown } | undefined;

/** A simulated node takes each step synchronously, so it can't wait for a result. */
export function requireSynchronous<Result>(name: string, result: Result): Result {
  if (result instanceof Promise)
    throw new WorldError(`${name} returned a promise. Remove “async” from ${name}.`);
  return result;
}

function recordResult<Result>(name: string, result: Result): Result {
  requireSynchronous(name, result);
  lastReturned = { name, result };
  return result;
}

/**
 * Wraps a system with `withLastResultContext`. Systems rely on the solution's declared types, but an `any` can hide
 * a wrong value. The run then fails with that value, not with an error from the course's code.
 */
export function withResultDiagnostics(system: System): System {
  const { program, invariant, finalCheck } = system;
  lastReturned = undefined;
  return {
    ...system,
    program(node, scenario) {
      const { init, step } = withErrorLocations(node, program(node, scenario));
      return { init: withLastResultContext(init), step: withLastResultContext(step) };
    },
    invariant: invariant && withLastResultContext(invariant),
    finalCheck: finalCheck && withLastResultContext(finalCheck),
  };
}

/**
 * Wraps a function so that an error in the course's code is reported as a `WorldError` about the solution's
 * latest return value.
 */
export const withLastResultContext =
  <Inputs extends unknown[], Result>(run: (...inputs: Inputs) => Result) =>
  (...inputs: Inputs): Result => {
    try {
      return run(...inputs);
    } catch (error) {
      if (lastReturned === undefined || error instanceof WorldError) throw error;
      throw new WorldError(describeLastResult(), undefined, error);
    }
  };

const stoppedPrefix = 'The simulation stopped';
const jsonOnlyHint = 'It can store only JSON values';

/**
 * Whether a run's message says only that our model couldn't continue with the solution's result. Such a run explains
 * nothing, so its diagram isn't offered.
 */
export const isModelFailure = (message: string): boolean =>
  message.startsWith(stoppedPrefix) && !message.includes(jsonOnlyHint);

const describeLastResult = (): string =>
  lastReturned
    ? `${stoppedPrefix} after ${lastReturned.name} returned ${formatValueCompactly(lastReturned.result, 80)}.`
    : `${stoppedPrefix}.`;

/**
 * Explains why a run has just ended, and puts that in its trace. The simulator's own message for a value that it can't
 * store names fields of our model, which the learner has never seen.
 */
export function explainAbortedRun(trace: Trace, error: WorldError): { trace: Trace; message: string } {
  if (!(error instanceof NotPlainDataError)) return { trace, message: error.message };
  const [problem] =
    (lastReturned && freezeAndValidatePlainData(toPlainData(lastReturned.result), 'result')?.split(', ')) ??
    [];
  // Our model can also produce such a value itself, from a result that's wrong in another way.
  const isInResult =
    problem !== undefined && error.message.includes(problem.slice(problem.lastIndexOf(' is ')));
  const message = `${describeLastResult()}${isInResult ? ` ${jsonOnlyHint}, but the ${problem}.` : ''}`;
  const events = trace.events.map((event) => (event.kind === 'error' ? { ...event, message } : event));
  return { trace: { ...trace, events }, message };
}

/** Deduplicates fallback reports, for functions that are wrapped once per member or process. */
export function dedupeFallbackReports(onFallback: (name: string) => void): (name: string) => void {
  const reported = new Set<string>();
  return (name) => {
    if (!reported.has(name)) onFallback(name);
    reported.add(name);
  };
}

/** Compares by name, because the learner's program has its own copy of the class. */
export const isUnfinished = (error: unknown): boolean => (error as Error | null)?.name === 'UnfinishedError';
