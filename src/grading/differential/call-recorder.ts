/**
 * Differential testing (McKeeman 1998, "Differential Testing for Software"): intercepts the calls that a test
 * suite makes to a solution, and finds the first one whose outcome differs from the reference solution's.
 */
import type { Steps } from '../../lib/data/generator-task.ts';
import { normalizeErrorMessage } from '../../lib/text/normalize-js-errors.ts';
import type { LoopGuard } from '../compiler/loop-guard.ts';
import { inspectBriefly } from '../compiler/inspect-value.ts';
import { toError } from '../compiler/to-error.ts';
import {
  createOracle,
  getExportedFunction,
  type Callable,
  type ExportedValues,
  type InvocationOutcome,
  type CorrectSolutionSet,
  type MismatchedCall,
} from './oracle.ts';
import { shrinkWrongCall } from './shrink-wrong-call.ts';
import type { OriginalNameByMutatedName } from './shrink-call.ts';
import { deepCopy } from '../verdict/deep-values.ts';
import { differencesBetween, type Differences } from '../verdict/differences.ts';
import { createTruncatingSerializer } from '../verdict/serialize-value.ts';
import type { SerializedCall } from '../verdict/verdict.ts';

/** The call that caused a test to fail, and how its result differs from the expected one. */
export interface FirstWrongCall extends Differences {
  readonly call: SerializedCall;
  /**
   * Describes a failure that isn't a difference between values: `Expected it to throw RangeError, but it
   * returned 3.`
   */
  readonly sentence?: string;
  /** The line that returned the result, or the line of the solution's only function that ran. */
  readonly line?: number;
  /**
   * The line of the last `return` that ran. If `line` only forwards another function's result, the value came
   * from here.
   */
  readonly lastReturn?: number;
  /** The stack trace, if the call threw. */
  readonly stack?: string;
  /** The earlier call whose result this call mutated. */
  readonly earlier?: SerializedCall;
}

/** A call's function name and its original, uncopied arguments. */
export interface RecordedCall {
  readonly name: string;
  readonly given: readonly unknown[];
}

type ParameterNames = readonly (string | undefined)[];

/** Whether a process calls this function after a restart, with the data that the previous process saved. */
export const isRestartFunction = (name: string): boolean => /^(restore|restart|start|replay)$/.test(name);

/** Thrown to abort a comparison, because the calls after the first wrong one add no information. */
const comparisonAborted = new Error('The mistake is found.');

/** How many of a suite's calls are kept as seed inputs for the fuzzer. */
const maxExamples = 2_000;

/**
 * Creates a proxy layer between the test suite and the solution. Normally it only records calls, which is
 * cheap. Between `beginComparison` and `endComparison`, it also sends each call to the oracle.
 *
 * @param toPlain converts each result before the suite receives it
 */
export function createCallRecorder(
  guard: Pick<LoopGuard, 'turn' | 'begin' | 'endlessLine' | 'suspectLine' | 'returnLineOf' | 'lastReturn'>,
  toPlain = (result: unknown) => result,
) {
  const proxies = new WeakMap<object, unknown>();
  const parameters = new Map<string, ParameterNames>();
  const examples: RecordedCall[] = [];
  let references: CorrectSolutionSet | undefined;
  let oracle: ReturnType<typeof createOracle> | undefined;
  let restarted: ExportedValues | undefined;
  let isRestarted = false;
  let isInSolution = false;
  let last: RecordedCall | undefined;
  let steps: string[] = [];
  let firstWrong: FirstWrongCall | undefined;
  /** The real arguments behind each report, which holds only truncated copies. */
  const sources = new WeakMap<
    FirstWrongCall,
    { readonly wrong: MismatchedCall; readonly solution: Callable }
  >();

  const report = (wrong: MismatchedCall): FirstWrongCall => ({
    ...describeWrongCall(wrong, callOf, guard.returnLineOf(wrong.name) ?? guard.suspectLine),
    ...(guard.lastReturn !== undefined && { lastReturn: guard.lastReturn }),
  });

  function call(name: string, invoke: Callable, given: readonly unknown[]): unknown {
    if (isInSolution) return invoke(...given);
    if (firstWrong) throw comparisonAborted;
    last = { name, given };
    if (!oracle && examples.length < maxExamples) examples.push(last);
    isInSolution = true;
    try {
      if (!oracle) return invoke(...given);
      guard.turn();
      isRestarted ||= restarted !== undefined && isRestartFunction(name);
      const solution: Callable = isRestarted
        ? (...args) => toPlain(getExportedFunction(restarted!, name)(...args))
        : invoke;
      const { outcome, wrong } = oracle.compare(name, given, solution);
      if (wrong) {
        firstWrong = report(wrong);
        sources.set(firstWrong, { wrong, solution });
        throw comparisonAborted;
      }
      if ('threw' in outcome) throw outcome.threw;
      return outcome.returned;
    } finally {
      isInSolution = false;
    }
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
      const text = Function.prototype.toString.call(value);
      if (/^class\b/.test(text)) return value;
      parameters.set(name, parseParameterNames(text));
      return new Proxy(value as Callable, {
        apply: (target, self, given) =>
          call(name, (...given) => toPlain(Reflect.apply(target, self, given)), given),
      });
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

  function callOf(recorded: RecordedCall): SerializedCall {
    const copier = createTruncatingSerializer();
    const given = namesFor(recorded).map((name, at) => ({
      ...(name !== undefined && { name }),
      value: copier.copy(recorded.given[at]),
    }));
    return { name: recorded.name, given };
  }

  /**
   * The parameter names for a call. `entries.reduce(evolve, order)` passes more arguments than the function
   * declares.
   */
  function namesFor({ name, given }: RecordedCall): ParameterNames {
    const own = parameters.get(name)!;
    const rest = own.findIndex((parameter) => parameter?.startsWith('...'));
    if (rest < 0) return own;
    // A rest parameter doesn't name its arguments, so use the reference solution's names.
    const names = references ? parseParameterNames(String(references.reference[name])) : [];
    return given.map((_, at) => (at < rest ? own[at] : names[at]));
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

    /** Sets the correct solutions. Required before `beginComparison`. */
    compareWith(referenceSet: CorrectSolutionSet) {
      references = referenceSet;
    },

    /** Starts a new test. */
    begin() {
      last = firstWrong = undefined;
      isInSolution = false;
      steps = [];
    },

    /**
     * Sets a freshly loaded copy of the solution, which simulates a new process. It receives all calls from
     * the first restart on.
     */
    restartWith(exports: ExportedValues) {
      restarted = exports;
    },

    /** Whether functions passed as arguments are pure. */
    get hasPureCallbacks() {
      return references?.hasPureCallbacks === true;
    },

    get canCompare() {
      return references !== undefined;
    },

    /**
     * Starts sending each call to the oracle too.
     *
     * @param isGenerated see `createOracle`
     */
    beginComparison(isGenerated = false) {
      firstWrong = undefined;
      oracle = createOracle(references!, isGenerated);
      isRestarted = false;
    },

    get hasWrongCall() {
      return firstWrong !== undefined;
    },

    /** Stops comparing, and returns the first wrong call if there was one. */
    endComparison(): FirstWrongCall | undefined {
      const found = firstWrong;
      firstWrong = undefined;
      oracle = undefined;
      return found;
    },

    /**
     * Finds a simpler call that fails in the same way.
     *
     * @param found a result of `endComparison`
     * @param plainNames present if the call was generated
     */
    *shrink(found: FirstWrongCall, plainNames?: OriginalNameByMutatedName): Steps<FirstWrongCall> {
      const { wrong, solution } = sources.get(found)!;
      let simplest = found;
      isInSolution = true;
      try {
        const onSimpler = (simpler: MismatchedCall) => void (simplest = report(simpler));
        yield* shrinkWrongCall(wrong, {
          solution,
          references: references!,
          examples,
          guard,
          plainNames,
          onSimpler,
        });
      } finally {
        isInSolution = false;
      }
      return simplest;
    },

    /** Runs a test whose calls the fuzzer must not reuse. */
    withoutExamples(test: () => void) {
      const count = examples.length;
      try {
        test();
      } finally {
        examples.length = count;
      }
    },

    /** Records a test's own description of a step, for the failure message. */
    note(step: string) {
      steps.push(step);
    },

    /** The steps that the current test has recorded. */
    get steps(): readonly string[] {
      return steps;
    },

    /** The last call of the test. */
    get last(): SerializedCall | undefined {
      return last && callOf(last);
    },

    /** The suite's calls so far, which are the fuzzer's seed inputs. */
    get examples(): readonly RecordedCall[] {
      return examples;
    },
  };
}

export type CallRecorder = ReturnType<typeof createCallRecorder>;

function describeWrongCall(
  { changed, earlier, outcome, received, expected, ...recorded }: MismatchedCall,
  callOf: (recorded: RecordedCall) => SerializedCall,
  line?: number,
): FirstWrongCall {
  const copy = (value: unknown) => createTruncatingSerializer().copy(value);
  const copiedCall = callOf(recorded);
  const isMutated = (at: number) => at === changed && 'returned' in received;
  const call: SerializedCall = {
    ...copiedCall,
    given: copiedCall.given.map((argument, at) =>
      isMutated(at) ? { ...argument, after: copy((received as { returned: unknown }).returned) } : argument,
    ),
    ...('threw' in outcome
      ? { threw: normalizeErrorMessage(inspectBriefly(outcome.threw)) }
      : outcome.returned !== undefined && { result: copy(outcome.returned) }),
  };
  const shared = { call, ...(line !== undefined && { line }) };
  if (earlier)
    return {
      ...shared,
      earlier: callOf(earlier),
      differences: [],
      more: 0,
      sentence: `Your solution mutated a value that it returned earlier${describeMutation(expected, received)}. Return a new array or object each time.`,
    };
  if ('returned' in received && 'returned' in expected)
    return {
      ...shared,
      ...differencesBetween(deepCopy(expected.returned), deepCopy(received.returned)),
    };
  const actualText =
    'threw' in outcome
      ? `threw ${call.threw!.replace(/\.$/, '')}`
      : `returned \`${inspectBriefly(outcome.returned)}\``;
  const expectedValue = 'returned' in expected ? inspectBriefly(expected.returned) : '';
  // A whole state is unreadable in a sentence, and the line that threw is more useful.
  const expectedText =
    'threw' in expected
      ? `throw ${String(expected.threw)}`
      : expectedValue.length > 80
        ? 'return a value'
        : `return \`${expectedValue}\``;
  const { stack } = ('threw' in outcome && outcome.threw instanceof Error && toError(outcome.threw)) || {};
  return {
    ...shared,
    differences: [],
    more: 0,
    sentence: `Expected it to ${expectedText}, but it ${actualText}.`,
    ...(typeof stack === 'string' && { stack }),
  };
}

/** Describes the first difference between a result's old and current value, as the end of a sentence. */
function describeMutation(before: InvocationOutcome, now: InvocationOutcome): string {
  if (!('returned' in before && 'returned' in now)) return '';
  const [first] = differencesBetween(deepCopy(before.returned), deepCopy(now.returned)).differences;
  if (!first) return '';
  const { at, expected, received } = first;
  const was = expected === undefined ? 'was not there' : `was \`${expected}\``;
  const is = received === undefined ? 'is missing' : `is \`${received}\``;
  return `: ${at === '' ? 'it' : `\`${at}\``} ${was}, and now ${is}`;
}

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
