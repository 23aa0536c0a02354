import type { Steps } from '../../lib/data/generator-task.ts';
import { normalizeErrorMessage } from '../../lib/text/normalize-js-errors.ts';
import type { Guard } from '../compiler/loop-guard.ts';
import { showBriefly } from '../compiler/print.ts';
import { asError } from '../compiler/to-error.ts';
import {
  createOracle,
  functionIn,
  type Callable,
  type Exports,
  type Outcome,
  type ReferenceSet,
  type WrongCall,
} from './oracle.ts';
import { shrinkWrongCall } from './shrink-wrong-call.ts';
import type { PlainNames } from './shrink-call.ts';
import { copyOf } from '../verdict/data.ts';
import { differencesBetween, type Differences } from '../verdict/differences.ts';
import { createCopier } from '../verdict/serialize-value.ts';
import type { Call } from '../verdict/verdict.ts';

/** The call that is to blame for a failed test, and where its result differs from the right one. */
export interface FirstWrongCall extends Differences {
  readonly call: Call;
  /** Such as `It gave 3, and should throw RangeError.`, if that is not a matter of different values. */
  readonly sentence?: string;
  /** The line from which the answer came, or the only function of the learner's that ran. */
  readonly line?: number;
  /** The line of the last `return` that was reached: if the other one only passes on the answer of a function, it came from here. */
  readonly lastReturn?: number;
  /** The stack of the error that it threw. */
  readonly stack?: string;
  /** The call whose result it changed. */
  readonly earlier?: Call;
}

/** A call as it was made. */
export interface RecordedCall {
  readonly name: string;
  readonly given: readonly unknown[];
}

type Names = readonly (string | undefined)[];

/** Whether a process calls this function when it begins again, with what the one before it has saved. */
export const isRestart = (name: string): boolean => /^(restore|restart|start|replay)$/.test(name);

/** Ends a comparison: what a program does after its first mistake says nothing more. */
const mistakeFound = new Error('The mistake is found.');

/** How many calls of a suite are kept as examples of what can be asked. */
const mostExamples = 2_000;

/**
 * Stands between the suite and the answer. Usually it only remembers the last call, which costs nothing. To find the
 * call that is to blame for a failure, it also makes each call to the right answers.
 */
export function createRecorder(
  guard: Pick<Guard, 'turn' | 'begin' | 'endlessLine' | 'suspectLine' | 'answeredOn' | 'lastReturn'>,
  toPlain = (result: unknown) => result,
) {
  const views = new WeakMap<object, unknown>();
  const parameters = new Map<string, Names>();
  const examples: RecordedCall[] = [];
  let right: ReferenceSet | undefined;
  let beside: ReturnType<typeof createOracle> | undefined;
  let restarted: Exports | undefined;
  let isRestarted = false;
  let isInside = false;
  let last: RecordedCall | undefined;
  let steps: string[] = [];
  let blame: FirstWrongCall | undefined;
  /** The real arguments behind each report, which holds only truncated copies. */
  const sources = new WeakMap<FirstWrongCall, { readonly wrong: WrongCall; readonly solution: Callable }>();

  const report = (wrong: WrongCall): FirstWrongCall => ({
    ...blameOf(wrong, callOf, guard.answeredOn(wrong.name) ?? guard.suspectLine),
    ...(guard.lastReturn !== undefined && { lastReturn: guard.lastReturn }),
  });

  function call(name: string, ask: Callable, given: readonly unknown[]): unknown {
    if (isInside) return ask(...given);
    if (blame) throw mistakeFound;
    last = { name, given };
    if (!beside && examples.length < mostExamples) examples.push(last);
    isInside = true;
    try {
      if (!beside) return ask(...given);
      guard.turn();
      isRestarted ||= restarted !== undefined && isRestart(name);
      const solution: Callable = isRestarted
        ? (...args) => toPlain(functionIn(restarted!, name)(...args))
        : ask;
      const { outcome, wrong } = beside.compare(name, given, solution);
      if (wrong) {
        blame = report(wrong);
        sources.set(blame, { wrong, solution });
        throw mistakeFound;
      }
      if ('threw' in outcome) throw outcome.threw;
      return outcome.gave;
    } finally {
      isInside = false;
    }
  }

  /** The same value, but every call is recorded: a function, or an object that contains functions. */
  function view(value: unknown, name: string): unknown {
    if ((typeof value !== 'function' && typeof value !== 'object') || value === null) return value;
    if (!views.has(value)) views.set(value, viewOf(value, name));
    return views.get(value);
  }

  function viewOf(value: object, name: string): unknown {
    if (typeof value === 'function') {
      const text = Function.prototype.toString.call(value);
      if (/^class\b/.test(text)) return value;
      parameters.set(name, parametersIn(text));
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
        // A proxy must return a property that can never change as it is.
        const isFixed = Object.getOwnPropertyDescriptor(target, key)?.configurable === false;
        return typeof found === 'function' && Object.hasOwn(target, key) && !isFixed
          ? view(found, `${name}.${String(key)}`)
          : found;
      },
    });
  }

  function callOf(made: RecordedCall): Call {
    const copier = createCopier();
    const given = namesFor(made).map((name, at) => ({
      ...(name !== undefined && { name }),
      value: copier.copy(made.given[at]),
    }));
    return { name: made.name, given };
  }

  /** The names of the arguments. `entries.reduce(evolve, order)` passes more of them than the function has parameters. */
  function namesFor({ name, given }: RecordedCall): Names {
    const own = parameters.get(name)!;
    const rest = own.findIndex((parameter) => parameter?.startsWith('...'));
    if (rest < 0) return own;
    // `(...given) =>` names nothing, but the reference solution does.
    const names = right ? parametersIn(String(right.reference[name])) : [];
    return given.map((_, at) => (at < rest ? own[at] : names[at]));
  }

  return {
    /** Wraps the answer's exports for the suite. */
    watch: (exports: Exports): Record<string, unknown> =>
      Object.defineProperties(
        {},
        Object.fromEntries(
          Object.keys(exports).map((name) => [
            name,
            { enumerable: true, get: () => view(exports[name], name) },
          ]),
        ),
      ),

    /** Provides the right answers. Without them, no call is to blame. */
    compareWith(answers: ReferenceSet) {
      right = answers;
    },

    /** Starts a new test. */
    begin() {
      last = blame = undefined;
      isInside = false;
      steps = [];
    },

    /** Provides the answer as the next process loads it, which is asked from the first restart on. */
    restartWith(exports: Exports) {
      restarted = exports;
    },

    /** Whether functions among the arguments are pure. */
    get mayAskAgain() {
      return right?.mayAskAgain === true;
    },

    get canCompare() {
      return right !== undefined;
    },

    /** From now on, each call is also made to the right answers. @param isBlind see `besideRight` */
    beginComparison(isBlind = false) {
      blame = undefined;
      beside = createOracle(right!, isBlind);
      isRestarted = false;
    },

    get hasBlame() {
      return blame !== undefined;
    },

    /** @returns the first call that was answered wrongly */
    endComparison(): FirstWrongCall | undefined {
      const found = blame;
      blame = undefined;
      beside = undefined;
      return found;
    },

    /**
     * Finds a simpler call that fails in the same way.
     *
     * @param found a result of `endComparison`
     * @param plain present if the call was generated
     */
    *shrink(found: FirstWrongCall, plainNames?: PlainNames): Steps<FirstWrongCall> {
      const { wrong, solution } = sources.get(found)!;
      let simplest = found;
      isInside = true;
      try {
        const onSimpler = (simpler: WrongCall) => void (simplest = report(simpler));
        yield* shrinkWrongCall(wrong, {
          solution,
          references: right!,
          examples,
          guard,
          plainNames,
          onSimpler,
        });
      } finally {
        isInside = false;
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

    /** Notes a step that the test describes itself. */
    note(step: string) {
      steps.push(step);
    },

    /** The steps that the test has noted. */
    get steps(): readonly string[] {
      return steps;
    },

    /** The last call of the test. */
    get last(): Call | undefined {
      return last && callOf(last);
    },

    /** Calls of the suite so far: examples of what can be asked. */
    get examples(): readonly RecordedCall[] {
      return examples;
    },
  };
}

export type Recorder = ReturnType<typeof createRecorder>;

function blameOf(
  { changed, earlier, outcome, received, expected, ...made }: WrongCall,
  callOf: (made: RecordedCall) => Call,
  line?: number,
): FirstWrongCall {
  const copy = (value: unknown) => createCopier().copy(value);
  const asked = callOf(made);
  const isSpoilt = (at: number) => at === changed && 'gave' in received;
  const call: Call = {
    ...asked,
    given: asked.given.map((argument, at) =>
      isSpoilt(at) ? { ...argument, after: copy((received as { gave: unknown }).gave) } : argument,
    ),
    ...('threw' in outcome
      ? { threw: normalizeErrorMessage(showBriefly(outcome.threw)) }
      : outcome.gave !== undefined && { result: copy(outcome.gave) }),
  };
  const shared = { call, ...(line !== undefined && { line }) };
  if (earlier)
    return {
      ...shared,
      earlier: callOf(earlier),
      differences: [],
      more: 0,
      sentence: `Your solution mutated a value that it returned earlier${howItChanged(expected, received)}. Return a new array or object each time.`,
    };
  if ('gave' in received && 'gave' in expected)
    return {
      ...shared,
      ...differencesBetween(copyOf(expected.gave), copyOf(received.gave)),
    };
  const did =
    'threw' in outcome
      ? `threw ${call.threw!.replace(/\.$/, '')}`
      : `returned \`${showBriefly(outcome.gave)}\``;
  const wish = 'gave' in expected ? showBriefly(expected.gave) : '';
  // Nobody reads a whole state in a sentence, and the line that threw says more.
  const should =
    'threw' in expected
      ? `throw ${String(expected.threw)}`
      : wish.length > 80
        ? 'return a value'
        : `return \`${wish}\``;
  const { stack } = ('threw' in outcome && outcome.threw instanceof Error && asError(outcome.threw)) || {};
  return {
    ...shared,
    differences: [],
    more: 0,
    sentence: `Expected it to ${should}, but it ${did}.`,
    ...(typeof stack === 'string' && { stack }),
  };
}

/** The first place in which a result is not what it was. */
function howItChanged(before: Outcome, now: Outcome): string {
  if (!('gave' in before && 'gave' in now)) return '';
  const [first] = differencesBetween(copyOf(before.gave), copyOf(now.gave)).differences;
  if (!first) return '';
  const { at, expected, received } = first;
  const was = expected === undefined ? 'was not there' : `was \`${expected}\``;
  const is = received === undefined ? 'is missing' : `is \`${received}\``;
  return `: ${at === '' ? 'it' : `\`${at}\``} ${was}, and now ${is}`;
}

/** Reads the names of a function's parameters from its source text: `['log', '...entries']`. */
export function parametersIn(text: string): readonly (string | undefined)[] {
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
