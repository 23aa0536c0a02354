/** Records the calls that a test suite makes to a solution, and the steps that it describes, for a failure's report. */
import type { LoopGuard } from '../compiler/loop-guard.ts';
import type { RecordedStep } from './fold-history.ts';
import { truncatedCopy } from './serialize-value.ts';
import type { SerializedCall } from './verdict.ts';

/** What a module exports: functions, values, and objects with functions. */
export type ExportedValues = Readonly<Record<string, unknown>>;

type Callable = (...given: readonly unknown[]) => unknown;

/**
 * A call can change its arguments, so they're copied before it. That would slow down a simulation, so only this many
 * calls of each test are recorded.
 */
const maxRecordedCalls = 200;

/**
 * Creates a proxy layer between the test suite and the solution.
 *
 * @param toPlain converts each result before the suite receives it
 */
export function createCallRecorder(
  guard: Pick<LoopGuard, 'reportProgress'>,
  toPlain = (result: unknown) => result,
) {
  const proxies = new WeakMap<object, unknown>();
  let isInSolution = false;
  let callCount = 0;
  let last: SerializedCall | undefined;
  let steps: RecordedStep[] = [];
  let reportedLine: number | undefined;

  /** Each call from outside also counts as progress, because the simulator's own loops report none. */
  function recordCallsTo(callable: Callable, name: string, convert = (result: unknown) => result): Callable {
    const parameters = parseParameterNames(Function.prototype.toString.call(callable));
    const copyArguments = (args: readonly unknown[]) =>
      // `entries.reduce(evolve, order)` passes more arguments than the function declares.
      parameters.slice(0, args.length).map((parameter, at) => ({
        ...(parameter !== undefined && { name: parameter }),
        value: truncatedCopy(parameter?.startsWith('...') ? args.slice(at) : args[at]),
      }));
    return new Proxy(callable, {
      apply(target, self, args) {
        if (isInSolution) return convert(Reflect.apply(target, self, args));
        isInSolution = true;
        try {
          guard.reportProgress();
          last = ++callCount <= maxRecordedCalls ? { name, given: copyArguments(args) } : undefined;
          const result = convert(Reflect.apply(target, self, args));
          last &&= { ...last, result: truncatedCopy(result) };
          return result;
        } finally {
          isInSolution = false;
        }
      },
    });
  }

  /** An asynchronous class is left out: after an `await`, its own calls look like the suite's. */
  function recordMethodCalls(prototype: object): void {
    const methods = Object.entries(Object.getOwnPropertyDescriptors(prototype)).flatMap(([name, { value }]) =>
      name !== 'constructor' && typeof value === 'function' ? [[name, value as Callable] as const] : [],
    );
    if (methods.some(([, method]) => method.constructor !== Function)) return;
    for (const [name, method] of methods) Reflect.set(prototype, name, recordCallsTo(method, name));
  }

  /**
   * Wraps a function, or an object with functions, so that calls are recorded. Other values aren't wrapped.
   */
  function wrap(value: unknown, name: string): unknown {
    if ((typeof value !== 'function' && typeof value !== 'object') || value === null) return value;
    if (!proxies.has(value)) proxies.set(value, createProxy(value, name));
    return proxies.get(value);
  }

  function createProxy(value: object, name: string): unknown {
    if (typeof value === 'function') {
      if (!/^class\b/.test(Function.prototype.toString.call(value)))
        return recordCallsTo(value as Callable, name, toPlain);
      recordMethodCalls(value.prototype as object);
      return value;
    }
    if (
      Object.getPrototypeOf(value) !== Object.prototype ||
      !Object.values(value).some((each) => typeof each === 'function')
    )
      return toPlain(value);
    return new Proxy(value, {
      get(target, key) {
        const found: unknown = Reflect.get(target, key);
        // A proxy must return a non-configurable property unchanged.
        const isFixed = Object.getOwnPropertyDescriptor(target, key)?.configurable === false;
        return typeof found === 'function' && Object.hasOwn(target, key) && !isFixed
          ? wrap(found, `${name}.${String(key)}`)
          : found;
      },
    });
  }

  return {
    /** Wraps the solution's exports for the suite. */
    watch: (exports: ExportedValues): Record<string, unknown> =>
      Object.defineProperties(
        {},
        Object.fromEntries(
          Object.keys(exports).map((name) => [
            name,
            { enumerable: true, get: () => wrap(exports[name], name) },
          ]),
        ),
      ),

    /** Starts a new test. */
    reset() {
      last = reportedLine = undefined;
      callCount = 0;
      isInSolution = false;
      steps = [];
    },

    /** Records a test's own description of a step, for the failure message. */
    note(step: RecordedStep) {
      steps.push(step);
    },

    nameLastStep(names: readonly string[]) {
      const step = steps.pop();
      if (step) steps.push({ ...step, names: [...(step.names ?? []), ...names] });
    },

    /** Forgets the recorded steps, for a test that starts another scenario. */
    clearSteps() {
      steps = [];
    },

    /** The steps that the current test has recorded. */
    get steps(): readonly RecordedStep[] {
      return steps;
    },

    /** Records the line of a scenario that a test rejects. */
    reportLine(line: number) {
      reportedLine = line;
    },

    get reportedLine() {
      return reportedLine;
    },

    /** The last call of the test, if it was recorded. It has no `result` if it didn't return. */
    get last(): SerializedCall | undefined {
      return last;
    },
  };
}

export type CallRecorder = ReturnType<typeof createCallRecorder>;

/** Reads the names of a function's parameters from its source text: `['log', '...entries']`. */
export function parseParameterNames(text: string): readonly (string | undefined)[] {
  const code = text.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '');
  const only = /^(?:async\s+)?([\w$]+)\s*=>/.exec(code)?.[1];
  if (only !== undefined) return [only];
  const parts = [''];
  let depth = 0;
  for (const character of code.slice(code.indexOf('('))) {
    if (/[)\]}]/.test(character) && --depth === 0) break;
    if (character === ',' && depth === 1) parts.push('');
    else if (depth > 0) parts[parts.length - 1] += character;
    if (/[([{]/.test(character)) depth++;
  }
  if (parts.at(-1)!.trim() === '') parts.pop();
  return parts.map((part) => /^\s*((?:\.\.\.)?[\p{ID_Start}$_][\p{ID_Continue}$]*)/u.exec(part)?.[1]);
}
