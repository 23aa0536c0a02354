import {
  chooseDependencySources,
  unsolvedReason,
  withReferenceFallbacks,
  type ResolvedDependencies,
} from '../../grading/verdict/reference-fallback.ts';
import type { DependencySources } from '../../grading/verdict/exercise-dependencies.ts';
import {
  isVerdictReproducible,
  type ExerciseId,
  type ReferenceFallback,
} from '../../grading/verdict/verdict.ts';
import type { GradeHandle, GradeRequest } from '../../grading/sandbox/runner-types.ts';
import { hash32 } from '../../lib/data/fnv1a.ts';
import type { VersionedStore } from '../progress/versioned-store.ts';
import type { LazyExerciseData } from './load-exercise.ts';

/** The services that grading in the browser depends on. */
export interface BrowserGrader {
  /** Runs the tests of one solution with the given dependencies. */
  grade(request: GradeRequest): GradeHandle;
  load(exercise: ExerciseId): Promise<LazyExerciseData>;
  /** Caches the result of grading each dependency, across reloads. */
  readonly cache: Pick<VersionedStore, 'readPlain' | 'writePlain'>;
}

/**
 * Grades a solution that imports other exercises' solutions. If the exercise allows it, a dependency that
 * fails its own tests is replaced by the reference. src/grading/cli/grade.ts does the same in Node.
 *
 * @param own the learner's current solutions to every exercise that this one can import
 * @returns a verdict that rejects if something fails to load
 */
export function gradeWithDependencies(
  request: Omit<GradeRequest, 'suite' | 'dependencies'>,
  files: LazyExerciseData,
  own: DependencySources,
  grader: BrowserGrader,
): GradeHandle {
  const { suite, references } = files;
  if (!references) return grader.grade({ ...request, suite, dependencies: own });
  const sequence = new GradingSequence();
  const started = resolveDependenciesInBrowser(request.solution, files, own, grader, sequence).then(
    ({ dependencies, fallbacks }) => ({
      fallbacks: sequence.isStopped ? [] : fallbacks,
      grading: sequence.start(grader.grade({ ...request, suite, dependencies })),
    }),
  );
  const verdict = started.then(async ({ grading, fallbacks }) =>
    withReferenceFallbacks(await grading.verdict, fallbacks),
  );
  return { verdict, stop: () => sequence.stop() };
}

/**
 * Grades a solution's dependencies, with caching, and chooses the learner's version or the reference for
 * each.
 */
export function resolveDependenciesInBrowser(
  answer: string,
  { stubs, references = {} }: LazyExerciseData,
  own: DependencySources,
  grader: BrowserGrader,
  sequence = new GradingSequence(),
): Promise<ResolvedDependencies> {
  const findProblem = (dependency: ExerciseId, solution: string) =>
    gradeDependency(dependency, solution, own, grader, sequence);
  return chooseDependencySources(answer, { own, stubs, references, findProblem });
}

/**
 * Reports which of the learner's saved solutions to these exercises don't pass their own tests, and why.
 *
 * @param readSaved returns the saved solution, or else the stub, of each exercise in `stubs`
 * @returns a function that stops the grading
 */
export function findUnsolved(
  exercises: readonly ExerciseId[],
  readSaved: (stubs: DependencySources) => Promise<DependencySources>,
  grader: BrowserGrader,
  onResult: (unsolved: readonly ReferenceFallback[]) => void,
): () => void {
  const sequence = new GradingSequence();
  const gradeAll = async () => {
    const unsolved: ReferenceFallback[] = [];
    for (const exercise of exercises) {
      const { stub, stubs } = await grader.load(exercise);
      const own = await readSaved({ ...stubs, [exercise]: stub });
      const reason = await gradeDependency(exercise, own[exercise]!, own, grader, sequence);
      if (sequence.isStopped) return;
      if (reason !== undefined) unsolved.push({ exercise, reason });
    }
    onResult(unsolved);
  };
  gradeAll().catch(() => {}); // An explicit check reports load errors.
  return () => sequence.stop();
}

/** The cached result of `unsolvedReason` for a solution to another exercise. */
async function gradeDependency(
  dependency: ExerciseId,
  solution: string,
  own: DependencySources,
  grader: BrowserGrader,
  sequence: GradingSequence,
): Promise<string | undefined> {
  const files = await grader.load(dependency);
  const dependencies = Object.fromEntries(Object.keys(files.stubs).map((each) => [each, own[each] ?? '']));
  const name = `dependency:${dependency}`;
  const key = `${hash32(JSON.stringify([solution, dependencies, files.suite]))} `;
  const cached = grader.cache.readPlain(name);
  if (cached?.startsWith(key)) return cached.slice(key.length) || undefined;
  const request = { exercise: dependency, solution };
  const grading = sequence.start(gradeWithDependencies(request, files, dependencies, grader));
  const verdict = await grading.verdict;
  const problem = unsolvedReason(verdict);
  if (!sequence.isStopped && isVerdictReproducible(verdict))
    grader.cache.writePlain(name, key + (problem ?? ''));
  return problem;
}

/** Tracks which of a check's sequential gradings is running, so that the whole check can be stopped. */
class GradingSequence {
  private current: GradeHandle | undefined;
  isStopped = false;

  start(grading: GradeHandle): GradeHandle {
    this.current = grading;
    if (this.isStopped) grading.stop();
    return grading;
  }

  stop(): void {
    this.isStopped = true;
    this.current?.stop();
  }
}
