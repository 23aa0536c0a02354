/** Runs an asynchronous solution against fakes, as a process that can crash after any call. Part of `#suite`. */
import { inject } from 'vitest';
import { copyWithClasses } from './deep-values.ts';
import { failRequirement, failWithCause } from './fail-test.ts';
import type { RecordedStep } from './fold-history.ts';
import {
  clearHistory,
  interceptCalls,
  nameLastStep,
  recordFault,
  recordStep,
  type Fake,
} from './test-history.ts';

/**
 * - `crash`: the call takes effect and never returns. It doesn't throw, because that would run `finally` blocks.
 * - `error`: the call throws and has no effect.
 */
type FaultKind = 'crash' | 'error';

export interface InjectedFault {
  readonly kind: FaultKind;
  /** The 1-based number of the call that it hits, among those of a process's runs that were given this fault. */
  readonly call: number;
  wasReached: boolean;
  /** Whether the solution had started another call without waiting for the one that the crash hit. */
  wasConcurrent?: boolean;
  /** Lets that other call arrive first. The crash then follows it, and the overtaken call is lost. */
  readonly isOvertaken?: boolean;
}

/**
 * Runs a scenario with a fault at the solution's first call, then at its second, and so on, until the solution finishes
 * without reaching the fault. The scenario must create everything that it uses, and pass the fault to `run`. For two
 * faults, nest this. The history shows only the scenario that failed. Concurrent calls can arrive in any order, so a
 * crash between two of them is tried in both.
 */
export async function forEachFault(
  kind: FaultKind,
  scenario: (fault: InjectedFault) => Promise<void>,
): Promise<void> {
  for (let call = 1; ; call++) {
    const fault: InjectedFault = { kind, call, wasReached: false };
    clearHistory();
    await scenario(fault);
    if (!fault.wasReached) return;
    if (!fault.wasConcurrent) continue;
    clearHistory();
    await scenario({ kind, call, wasReached: false, isOvertaken: true });
  }
}

/**
 * Turns a fake into a remote service: each method returns a promise, becomes a step of the history, and can be hit by a
 * fault. Arguments and results are copied.
 */
type Connect = <Methods extends Fake<Methods>>(
  name: string,
  fake: Methods,
) => {
  [Name in keyof Methods]: (
    ...args: Parameters<Methods[Name]>
  ) => Promise<Awaited<ReturnType<Methods[Name]>>>;
};

interface SolutionProcess<Instance> {
  /** After a crash or a restart, this is a new instance. */
  readonly instance: Instance;
  /**
   * Records a step, calls the solution, and waits until it has finished or crashed. Fails the test if the solution
   * doesn't wait for one of its calls. Rethrows its error, unless that follows an injected one and
   * isn't a `TypeError` or a `ReferenceError`.
   */
  run(
    step: string | RecordedStep,
    call: (instance: Instance) => unknown,
    fault?: InjectedFault,
  ): Promise<void>;
  /** Discards the instance, so that its fields are lost. */
  restart(): void;
}

/**
 * @param start creates an instance of the solution. Whatever must survive a crash belongs outside it.
 * @param faultRequirement the task's requirement about crashes or errors. Code that doesn't wait for a write violates
 * it, although it can work in the test that notices.
 */
export function createProcess<Instance>(
  start: (connect: Connect) => Instance,
  { faultRequirement }: { readonly faultRequirement?: number } = {},
): SolutionProcess<Instance> {
  const callCounts = new Map<InjectedFault, number>();
  /** Identifies the current instance. A call from an earlier one has no effect, and never returns. */
  let generation = 0;
  let started: { readonly instance: Instance } | undefined;
  let current = newRun();

  function restart(): void {
    generation++;
    started = undefined;
  }

  function getInstance(): Instance {
    const caller = generation;
    const connect = (name: string, fake: object) =>
      interceptCalls(name, fake, (text, method, args) => {
        const copies = args.map((each) => copyWithClasses(each));
        const { notAwaited } = current;
        const number = ++current.callCount;
        notAwaited.set(number, text);
        const result = perform(caller, text, () => method(...copies));
        return new ObservedPromise(result, () => notAwaited.delete(number));
      });
    return (started ??= { instance: start(connect as Connect) }).instance;
  }

  async function perform(caller: number, text: string, work: () => unknown): Promise<unknown> {
    const run = current;
    // Without latency, a call would be complete before a method that doesn't wait for it returns.
    run.callsInTransit++;
    await microtasks(latency);
    run.callsInTransit--;
    if (caller !== generation) return never();
    const { fault } = run;
    if (fault) callCounts.set(fault, (callCounts.get(fault) ?? 0) + 1);
    const isDue = fault !== undefined && callCounts.get(fault) === fault.call;
    if (isDue && fault.kind === 'crash' && run.callsInTransit > 0) {
      fault.wasConcurrent = true;
      if (fault.isOvertaken) {
        recordFault(`${text} is delayed, and a concurrent call overtakes it`);
        run.crashesAtNextCall = true;
        return never();
      }
    }
    const hit = isDue || run.crashesAtNextCall ? fault : undefined;
    run.crashesAtNextCall = false;
    if (hit) hit.wasReached = run.hasFault = true;
    if (hit?.kind === 'error') {
      recordFault(`${text} throws`);
      throw new Error('The connection timed out.');
    }
    recordStep(text);
    // The message about a missing `await` quotes the call.
    nameLastStep(text);
    const [outcome] = await Promise.allSettled([(async () => copyWithClasses(await work()))()]);
    if (run.hasEnded) run.lateCall ??= text;
    if (outcome.status === 'rejected') run.errors.push(outcome.reason);
    else if (outcome.value === undefined) run.writes.add(text);
    if (hit && caller === generation) {
      recordFault('CRASH');
      restart();
      run.reportCrash();
    }
    if (caller !== generation) return never();
    if (outcome.status === 'fulfilled') return outcome.value;
    if (!isAssertion(outcome.reason)) recordFault(`${text} throws`);
    throw outcome.reason;
  }

  return {
    get instance() {
      return getInstance();
    },
    restart,
    async run(step, call, fault) {
      recordStep(step);
      (inject('reportProgress' as never) as () => void)();
      const run = (current = newRun(fault));
      const [outcome] = await Promise.allSettled([
        new Promise((resolve, reject) => {
          run.reportCrash = () => resolve(undefined);
          Promise.resolve(call(getInstance())).then(resolve, reject);
        }),
      ]);
      run.hasEnded = true;
      // Lets work finish that nothing waits for. The limit is for a background loop.
      for (let round = 0, seen = -1; run.callCount > seen && round < 10; round++) {
        seen = run.callCount;
        await microtasks(3 * latency);
      }
      // A fault or an error can interrupt a correct solution that has started several calls concurrently.
      const wasInterrupted =
        run.hasFault || (outcome.status === 'rejected' && run.errors.some((error) => !isAssertion(error)));
      const problem = wasInterrupted ? undefined : findMissingAwait(run);
      if (problem !== undefined) {
        restart();
        const [call = ''] = run.notAwaited.values();
        if (outcome.status === 'fulfilled' && run.writes.has(call))
          failRequirement(faultRequirement, problem);
        failWithCause(problem, outcome.status === 'rejected' ? outcome.reason : undefined);
      }
      // A fake can fail the test, even if the solution catches its error.
      const assertion = run.errors.find(isAssertion);
      if (assertion) throw assertion;
      if (outcome.status === 'fulfilled') return;
      // A solution can pass an injected error on, or wrap it. These two mean that its own error handling crashed.
      const isBug = outcome.reason instanceof TypeError || outcome.reason instanceof ReferenceError;
      if (run.hasFault && !isBug) return;
      if (isMissingPrivateMember(outcome.reason))
        failWithCause(
          'Your code used a `#private` member that the object doesn’t have. An object that you store or send is copied without those members.',
          outcome.reason,
        );
      throw outcome.reason;
    },
  };
}

/** One call from a test to the solution. */
interface Run {
  readonly fault: InjectedFault | undefined;
  /** How many calls the solution has made to fakes. */
  callCount: number;
  /** How many of those haven't reached their fake yet. */
  callsInTransit: number;
  /** Those that it hasn't waited for so far, by number. */
  readonly notAwaited: Map<number, string>;
  /** The calls that have no result. */
  readonly writes: Set<string>;
  /** What the fakes threw. */
  readonly errors: unknown[];
  hasFault?: boolean;
  crashesAtNextCall?: boolean;
  hasEnded?: boolean;
  /** The first call that completed after the end. */
  lateCall?: string;
  reportCrash(): void;
}

const newRun = (fault?: InjectedFault): Run => ({
  fault,
  callCount: 0,
  callsInTransit: 0,
  notAwaited: new Map(),
  writes: new Set(),
  errors: [],
  reportCrash() {},
});

function findMissingAwait({ notAwaited, lateCall }: Run): string | undefined {
  const [call] = notAwaited.values();
  if (call !== undefined) return `Your code didn’t wait for ${call}. Put \`await\` in front of the call.`;
  return (
    lateCall &&
    `Your code returned before ${lateCall} had finished. These tests allow no work in the background. Put \`await\` in front of each call to an \`async\` function, and use \`for … of\` instead of \`forEach\`.`
  );
}

/** A promise that reports when something waits for it. `await` calls the `then` of a subclass. */
class ObservedPromise extends Promise<unknown> {
  static {
    // A history prints the promise if the solution passes it on instead of its result.
    Object.defineProperty(this, 'name', { value: 'Promise' });
  }
  static override readonly [Symbol.species] = Promise;
  readonly #onAwait: () => void;

  constructor(result: Promise<unknown>, onAwait: () => void) {
    super((resolve) => resolve(result));
    this.#onAwait = onAwait;
    // The missing `await` is the better message for a rejection that nothing handles.
    void super.then(undefined, () => {});
  }

  // oxlint-disable-next-line no-thenable
  override then<Result, Fallback>(
    onResult?: ((result: unknown) => Result | PromiseLike<Result>) | null,
    onError?: ((error: unknown) => Fallback | PromiseLike<Fallback>) | null,
  ): Promise<Result | Fallback> {
    this.#onAwait();
    return super.then(onResult, onError);
  }
}

/** In microtasks. A timer would make tests slow, and would hide an endless loop from the loop guard. */
const latency = 20;

async function microtasks(count: number): Promise<void> {
  for (let done = 0; done < count; done++) await undefined;
}

const never = () => new Promise<never>(() => {});

/** Each JavaScript engine words this error differently. */
const isMissingPrivateMember = (error: unknown): boolean =>
  error instanceof TypeError &&
  /private (member|field|method)|must be an instance of class/.test(error.message);

const isAssertion = (error: unknown): boolean => error instanceof Error && error.name === 'AssertionError';
