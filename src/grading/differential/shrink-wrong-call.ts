/** Connects the shrinker (`shrink-call.ts`) to the oracle: decides which calls to shrink, and what counts as the same failure. */
import { deepFreeze } from '../../lib/data/deep-freeze.ts';
import type { Steps } from '../../lib/data/generator-task.ts';
import type { LoopGuard } from '../compiler/loop-guard.ts';
import { deepCopy, mutabilityOf, TooDeepError } from '../verdict/deep-values.ts';
import {
  createOracle,
  getExportedFunction,
  type Callable,
  type CorrectSolutionSet,
  type MismatchedCall,
} from './oracle.ts';
import {
  nestedArraysAndObjects,
  joinedFieldNames,
  shrinkCall,
  type OriginalNameByMutatedName,
} from './shrink-call.ts';

type Example = Pick<MismatchedCall, 'name' | 'given'>;

interface WrongCallContext {
  /** The learner's function. */
  readonly solution: Callable;
  readonly references: CorrectSolutionSet;
  /** The calls that the test suite has made, to any function. */
  readonly examples: readonly Example[];
  readonly guard: Pick<LoopGuard, 'progress' | 'begin' | 'endlessLine'>;
  readonly plainNames: OriginalNameByMutatedName;
  /** Called with each simpler call that fails. */
  readonly onSimpler: (wrong: MismatchedCall) => void;
}

/** How many of the suite's calls to each function are used to infer preconditions. */
const maxExamples = 120;

export function* shrinkWrongCall(
  original: MismatchedCall,
  { solution, references, examples, guard, plainNames, onSimpler }: WrongCallContext,
): Steps<void> {
  const { name, given } = original;
  const isRepeatable = (call: Example) => call.given.every((value) => mutabilityOf(value) === 'fixed');
  // It takes two calls to mutate an earlier result.
  if (original.earlier || !isRepeatable(original)) return;

  const signature = signatureOf(original);
  let isStopped = false;
  const retry = (args: readonly unknown[], isGenerated: boolean): MismatchedCall | undefined => {
    if (isStopped) return undefined;
    guard.progress();
    try {
      const { wrong } = createOracle(references, isGenerated).compare(name, args, solution);
      return wrong && guard.endlessLine === undefined && signatureOf(wrong) === signature ? wrong : undefined;
    } catch (error) {
      if (error instanceof TooDeepError) return undefined;
      throw error;
    } finally {
      // An infinite loop is another bug, and each further one would cost a second.
      if (guard.endlessLine !== undefined) {
        isStopped = true;
        guard.begin();
      }
    }
  };
  // Prefer the oracle for generated calls, which ignores an input on which the correct solutions disagree.
  const isStrict = retry(given, true) !== undefined;
  // If the call passes on its own, the failure depends on what the solution remembers of earlier calls.
  if (!isStrict && !retry(given, false)) return;

  const samples = [...new Set(examples.map((call) => call.name))].flatMap((each) =>
    sample(examples.filter((call) => call.name === each)).filter(isRepeatable),
  );
  yield* shrinkCall(given, {
    validCalls: samples.filter((call) => call.name === name).map((call) => call.given),
    builtShapes: yield* shapesBuiltBy(references, [...samples, original], guard),
    plainNames,
    fails(args) {
      const wrong = retry(args, isStrict);
      if (wrong) onSimpler(wrong);
      return wrong !== undefined;
    },
  });
}

function sample<Item>(items: readonly Item[]): readonly Item[] {
  const stride = Math.ceil(items.length / maxExamples);
  return items.filter((_, index) => index % stride === 0);
}

/** Keeps shrinking from drifting to another kind of failure. */
function signatureOf({ changed, earlier, expected, received }: MismatchedCall): string {
  const errors = [expected, received].map((outcome) => ('threw' in outcome ? String(outcome.threw) : ''));
  return [changed, earlier !== undefined, ...errors].join();
}

/** The shapes of the records that the reference solution creates in these calls, and doesn't only pass through. */
function* shapesBuiltBy(
  { reference }: CorrectSolutionSet,
  calls: readonly Example[],
  guard: Pick<LoopGuard, 'progress'>,
): Steps<ReadonlySet<string>> {
  const shapes = new Set<string>();
  for (const { name, given } of calls) {
    yield;
    guard.progress();
    const args = given.map((value) => deepFreeze(deepCopy(value)));
    const passedIn = nestedArraysAndObjects(args);
    try {
      for (const built of nestedArraysAndObjects(getExportedFunction(reference, name)(...args)))
        if (!passedIn.has(built) && !Array.isArray(built)) shapes.add(joinedFieldNames(built));
    } catch {
      // The suite also makes calls that must throw.
    }
  }
  return shapes;
}
