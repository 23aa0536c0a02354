/**
 * Differential testing (McKeeman 1998, "Differential Testing for Software"): intercepts the calls that a test
 * suite makes to a solution, and finds the first one whose outcome differs from the reference solution's.
 */
import { normalizeErrorMessage } from '../../lib/text/normalize-js-errors.ts';
import type { LoopGuard } from '../compiler/loop-guard.ts';
import { inspectBriefly } from '../compiler/inspect-value.ts';
import { toError } from '../compiler/to-error.ts';
import {
  createOracle,
  type Callable,
  type ExportedValues,
  type CorrectSolutionSet,
  type MismatchedCall,
} from './oracle.ts';
import { deepCopy } from '../verdict/deep-values.ts';
import { differencesBetween, type Differences } from '../verdict/differences.ts';
import { truncatedCopy, formatSerialized } from '../verdict/serialize-value.ts';
import type { SerializedCall } from '../verdict/verdict.ts';

/** The call that caused a test to fail, and how its result differs from the expected one. */
export interface FirstWrongCall extends Differences {
  readonly call: SerializedCall;
  /** Describes a failure that isn't a difference between results, such as an error or a mutated argument. */
  readonly sentence?: string;
  /** The stack trace, if the call threw. */
  readonly stack?: string;
  /** The earlier call whose result this call mutated. */
  readonly earlier?: SerializedCall;
}

/** A call's function name and its original, uncopied arguments. */
interface RecordedCall {
  readonly name: string;
  readonly given: readonly unknown[];
}

type ParameterNames = readonly (string | undefined)[];

/** Thrown to abort a comparison, because the calls after the first wrong one add no information. */
const comparisonAborted = new Error('The mistake is found.');

/**
 * Creates a proxy layer between the test suite and the solution. Normally it only records calls, which is
 * cheap. Between `beginComparison` and `endComparison`, it also sends each call to the oracle.
 *
 * @param toPlain converts each result before the suite receives it
 */
export function createCallRecorder(
  guard: Pick<LoopGuard, 'progress'>,
  toPlain = (result: unknown) => result,
) {
  const proxies = new WeakMap<object, unknown>();
  const parameters = new Map<string, ParameterNames>();
  let references: CorrectSolutionSet | undefined;
  let oracle: ReturnType<typeof createOracle> | undefined;
  let isInSolution = false;
  let last: RecordedCall | undefined;
  let steps: string[] = [];
  let reportedLine: number | undefined;
  let firstWrong: FirstWrongCall | undefined;

  function call(name: string, invoke: Callable, given: readonly unknown[]): unknown {
    if (isInSolution) return invoke(...given);
    if (firstWrong) throw comparisonAborted;
    last = { name, given };
    isInSolution = true;
    try {
      guard.progress();
      if (!oracle) return invoke(...given);
      const { outcome, wrong } = oracle.compare(name, given, invoke);
      if (wrong) {
        firstWrong = describeWrongCall(wrong, callOf);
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
      if (/^class\b/.test(text)) {
        reportMethodCalls(value.prototype as Record<string, unknown>, guard);
        return value;
      }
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
    const given = namesFor(recorded).map((name, at) => ({
      ...(name !== undefined && { name }),
      value: truncatedCopy(recorded.given[at]),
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
      last = firstWrong = reportedLine = undefined;
      isInSolution = false;
      steps = [];
    },

    get canCompare() {
      return references !== undefined;
    },

    /** Starts sending each call to the oracle too. */
    beginComparison() {
      firstWrong = undefined;
      oracle = createOracle(references!);
    },

    /** Stops comparing, and returns the first wrong call if there was one. */
    endComparison(): FirstWrongCall | undefined {
      const found = firstWrong;
      firstWrong = undefined;
      oracle = undefined;
      return found;
    },

    /** Records a test's own description of a step, for the failure message. */
    note(step: string) {
      steps.push(step);
    },

    /** Forgets the recorded steps, for a test that starts another scenario. */
    clearSteps() {
      steps = [];
    },

    /** The steps that the current test has recorded. */
    get steps(): readonly string[] {
      return steps;
    },

    /** Records the line of a scenario that a test rejects. */
    reportLine(line: number) {
      reportedLine = line;
    },

    get reportedLine() {
      return reportedLine;
    },

    /** The last call of the test. */
    get last(): SerializedCall | undefined {
      return last && callOf(last);
    },
  };
}

export type CallRecorder = ReturnType<typeof createCallRecorder>;

/**
 * Makes each call to a class's methods from outside count as progress, because the simulator's own loops report none.
 * That can't work for an asynchronous class: after an `await`, its own calls look like the suite's.
 */
function reportMethodCalls(prototype: Record<string, unknown>, guard: Pick<LoopGuard, 'progress'>): void {
  const methods = Object.entries(Object.getOwnPropertyDescriptors(prototype)).flatMap(([name, { value }]) =>
    name !== 'constructor' && typeof value === 'function' ? [[name, value as Callable] as const] : [],
  );
  if (methods.some(([, method]) => method.constructor !== Function)) return;
  let depth = 0;
  const apply = (method: Callable, self: unknown, args: unknown[]): unknown => {
    if (depth++ === 0) guard.progress();
    try {
      return Reflect.apply(method, self, args);
    } finally {
      depth--;
    }
  };
  for (const [name, method] of methods) Reflect.set(prototype, name, new Proxy(method, { apply }));
}

function describeWrongCall(
  wrong: MismatchedCall,
  callOf: (recorded: RecordedCall) => SerializedCall,
): FirstWrongCall {
  const { name, changed, earlier, outcome, received, expected } = wrong;
  const call: SerializedCall = {
    ...callOf(wrong),
    ...('threw' in outcome
      ? { threw: normalizeErrorMessage(inspectBriefly(outcome.threw)) }
      : outcome.returned !== undefined && { result: truncatedCopy(outcome.returned) }),
  };
  const withoutDifferences = { call, differences: [], more: 0 };
  if (earlier)
    return {
      ...withoutDifferences,
      earlier: callOf(earlier),
      sentence: `\`${name}\` mutated a value that your code returned earlier. Return a new array or object each time.`,
    };
  if ('returned' in received && 'returned' in expected) {
    if (changed !== undefined) {
      const argument = call.given[changed]?.name ?? 'argument';
      return {
        call,
        ...differencesBetween(
          { [argument]: deepCopy(expected.returned) },
          { [argument]: deepCopy(received.returned) },
        ),
        sentence: `\`${name}\` mutated its argument \`${argument}\`.`,
      };
    }
    return { call, ...differencesBetween(deepCopy(expected.returned), deepCopy(received.returned)) };
  }
  if ('returned' in outcome)
    return {
      ...withoutDifferences,
      sentence: `\`${name}\` should throw ${String((expected as { threw: unknown }).threw)}, but it returned${call.result === undefined || typeof call.result === 'object' ? ' normally' : ` \`${formatSerialized(call.result)}\``}.`,
    };
  const instead = 'threw' in expected ? ` It should throw ${String(expected.threw)}.` : '';
  const { stack } = outcome.threw instanceof Error ? toError(outcome.threw) : { stack: undefined };
  return {
    ...withoutDifferences,
    sentence: `\`${name}\` threw ${call.threw!.replace(/\.$/, '')}.${instead}`,
    ...(typeof stack === 'string' && { stack }),
  };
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
