import type { DependencySources } from './exercise-dependencies.ts';
import type { ExerciseId, Failure, ReferenceFallback, Verdict } from './verdict.ts';

/**
 * The dependencies with which a solution is graded. `fallbacks` lists those that fell back to the reference
 * solution.
 */
export interface ResolvedDependencies {
  /** Only those that the solution imports, directly or indirectly. */
  readonly dependencies: DependencySources;
  readonly fallbacks: readonly ReferenceFallback[];
}

export interface DependencyCandidates {
  /** The learner's current solutions. */
  readonly own: DependencySources;
  readonly stubs: DependencySources;
  readonly references: DependencySources;
  /**
   * Grades the learner's solution to a dependency with that exercise's own suite.
   *
   * @returns the result of `unsolvedReason` for the verdict
   */
  findProblem(dependency: ExerciseId, solution: string): Promise<string | undefined>;
}

/**
 * Chooses the source code for each dependency: the learner's if it solves its own exercise, and otherwise the
 * reference solution, so that an earlier exercise can't block this one.
 */
export async function chooseDependencySources(
  solution: string,
  { own, stubs, references, findProblem }: DependencyCandidates,
): Promise<ResolvedDependencies> {
  const dependencies: Record<ExerciseId, string> = {};
  const fallbacks: ReferenceFallback[] = [];
  const missing = (dependency: ExerciseId) =>
    !Object.hasOwn(dependencies, dependency) && Object.hasOwn(references, dependency);
  const fallbackReason = (dependency: ExerciseId, text: string) => {
    if (text === references[dependency]) return undefined;
    return text === stubs[dependency] || text.trim() === '' ? notFinished : findProblem(dependency, text);
  };
  const add = async (importer: string): Promise<void> => {
    for (const { dependency, runs } of importedBy(importer)) {
      if (!runs || !missing(dependency)) continue;
      const reason = await fallbackReason(dependency, own[dependency] ?? '');
      dependencies[dependency] = reason === undefined ? own[dependency]! : references[dependency]!;
      if (reason !== undefined) fallbacks.push({ exercise: dependency, reason });
      await add(dependencies[dependency]);
    }
  };
  /** Adds type-only dependencies, which the type checker needs but which never run. */
  const addTypes = (importer: string): void => {
    for (const { dependency } of importedBy(importer)) {
      if (!missing(dependency)) continue;
      dependencies[dependency] = references[dependency]!;
      addTypes(dependencies[dependency]);
    }
  };
  await add(solution);
  [solution, ...Object.values(dependencies)].forEach(addTypes);
  return { dependencies, fallbacks };
}

/** Tells the learner that a dependency fell back to the reference solution, and why. */
export const formatReferenceFallback = ({ exercise, reason }: ReferenceFallback): string =>
  `Using the reference solution for ${exercise}, because yours ${reason}.`;

/** Adds the list of reference fallbacks to a verdict, if there are any. */
export const withReferenceFallbacks = (verdict: Verdict, fallbacks: readonly ReferenceFallback[]): Verdict =>
  fallbacks.length === 0 ? verdict : { ...verdict, fallbacks };

/** The exercises that a file imports. `runs` is false for type-only imports. */
const importedBy = (text: string): readonly { readonly dependency: ExerciseId; readonly runs: boolean }[] =>
  [...withoutComments(text).matchAll(importPattern)].map(([, names = '', dependency]) => ({
    dependency: dependency!,
    runs: !onlyTypes.test(names),
  }));

export const withoutComments = (text: string): string =>
  text.replace(/(?<=^|\s)(\/\/.*|\/\*[\s\S]*?\*\/)/gm, '');

const importPattern =
  /(?:^|;)\s*(?:import|export)\b([^'"();=]*?)(?:\bfrom)?\s*['"]#exercise\/([\w-]+\/[\w-]+)['"]/gm;
const onlyTypes = /^\s*(type\b|\{(\s*type\s[^,}]*,?)+\s*\})/;

const notFinished = 'is not finished';

/**
 * Why a solution doesn't solve its exercise, as the end of a sentence that starts with “yours”. Undefined if
 * it does.
 */
export function unsolvedReason({
  outcome,
  tests,
  passed,
  total,
  failure,
  interruption,
}: Verdict): string | undefined {
  if (outcome === 'solved') return undefined;
  if (interruption && outcome !== 'failed') return 'couldn’t be fully checked';
  const timeout = tests.find(({ state }) => state === 'timed-out')?.failure;
  if (failure ?? timeout) return describeFailure((failure ?? timeout)!);
  return tests.some(({ state }) => state === 'failed')
    ? `passes ${passed} of its ${total} tests`
    : notFinished;
}

function describeFailure({ kind, name, line }: Failure): string {
  const where = line === undefined ? '' : ` (line ${line})`;
  switch (kind) {
    case 'does-not-compile':
      return `does not compile${where}`;
    case 'timed-out':
      return name === 'EndlessLoopError' ? `has an infinite loop${where}` : 'times out';
    case 'out-of-memory':
      return 'runs out of memory';
    case 'tampered':
      return 'changes a built-in';
    case 'nondeterministic':
      return 'isn’t deterministic';
    case 'threw':
    case 'wrong':
      return `throws while loading${where}`;
  }
}
