import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { buildVerdict } from '../verdict/build-verdict.ts';
import type { TestEvent } from '../verdict/test-events.ts';
import { solutionPathInEditor, isScenarioExercise } from '../verdict/solution-paths.ts';
import { loadTypeChecker } from './load-type-checker.ts';
import {
  allowedImportsOf,
  readExerciseMetadata,
  readStub,
  readDependencySources,
} from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { isUtf16File, notUtf8Message, readText } from '../../lib/node/read-text.ts';
import { checkVitestVersion } from '../../lib/node/vitest-version.ts';
import {
  chooseDependencySources,
  unsolvedReason,
  withReferenceFallbacks,
  type ResolvedDependencies,
} from '../verdict/reference-fallback.ts';
import { dependencySourcesByPath, type DependencySources } from '../verdict/exercise-dependencies.ts';
import { withTypeWarnings, type TypeProblem } from '../verdict/type-problems.ts';
import { verdictFromTests, type ExerciseId, type Failure, type Verdict } from '../verdict/verdict.ts';
import { compileSuite } from '../sandbox/compile-job.ts';
import type { CompiledSuite } from '../sandbox/runner-types.ts';
import { readSuite } from './read-suite.ts';
import { cacheVerdict, readCachedVerdict, verdictCacheKey, type GradingInputs } from './verdict-cache.ts';
import { openWorkerPool, type WorkerPool } from '../sandbox/process/worker-pool.ts';

/** A solution to grade, given as a file or as source code. */
export type Submission = {
  readonly exercise: ExerciseId;
  /** Runs randomized tests with only this seed. */
  readonly seed?: number;
  /** Whether to keep all of a failed test's output, as `--full` does. */
  readonly isFull?: boolean;
  /** Whether to add the type errors to the verdict as warnings. The default is true. */
  readonly checkTypes?: boolean;
} & (
  | {
      /** Absolute path of the file to grade. */
      readonly path: string;
      /** The folder that contains its dependencies. The default is the learner's `exercises/`. */
      readonly dependenciesIn?: string;
    }
  | {
      readonly text: string;
      /** The source code of its dependencies. The default is the learner's files. */
      readonly dependencies?: DependencySources;
    }
);

export interface GradedSubmission {
  readonly submission: Submission;
  readonly verdict: Verdict;
}

export interface GradeOptions {
  /** Whether to ignore cached verdicts. */
  readonly fresh?: boolean;
  /** Whether the solutions are trusted, so that they can share processes. See `openWorkerPool`. */
  readonly reuse?: boolean;
  /** Called before a solution is graded, but not for its dependencies. */
  readonly onStart?: (submission: Submission) => void;
}

/**
 * Grades solutions in parallel, each in its own sandbox. The results are in the same order.
 *
 * @param course the root directory of the course
 */
export async function gradeSubmissions(
  submissions: readonly Submission[],
  course = repoRoot,
  { fresh = 'LOCKSTEP_FRESH' in process.env, reuse = false, onStart }: GradeOptions = {},
): Promise<GradedSubmission[]> {
  checkVitestVersion();
  const suites = new Map<ExerciseId, CompiledSuite>();
  /** By cache key, because a solution can also be a dependency of others. */
  const running = new Map<string, Promise<Verdict>>();
  const grade = async (
    submission: Submission,
    onStart?: (submission: Submission) => void,
  ): Promise<Verdict> => {
    const message = 'path' in submission && fileProblem(submission.exercise, submission.path);
    if (message)
      return verdictFromTests(submission.exercise, [], { kind: 'does-not-compile', name: 'Error', message });
    const { request, fallbacks } = await requestFor(submission, course, grade);
    const key = verdictCacheKey(request);
    const cached = fresh || running.has(key) ? undefined : readCachedVerdict(key);
    if (cached) return withReferenceFallbacks(cached, fallbacks);
    onStart?.(submission);
    const run = running.get(key) ?? gradeUncached(request, key);
    running.set(key, run);
    return withReferenceFallbacks(await run, fallbacks);
  };
  const gradeUncached = async (request: GradingInputs, key: string): Promise<Verdict> => {
    const { exercise, suite: suiteFiles, imports } = request;
    const suite = suites.get(exercise) ?? compileSuite(exercise, suiteFiles, imports);
    suites.set(exercise, suite);
    const verdict = await gradeInSandbox(request, suite, await workersFor(reuse));
    cacheVerdict(key, verdict);
    return verdict;
  };
  const graded: GradedSubmission[] = [];
  const left = submissions.entries();
  const runQueue = async () => {
    for (const [index, submission] of left)
      graded[index] = { submission, verdict: await grade(submission, onStart) };
  };
  await Promise.all(Array.from({ length: availableParallelism() }, runQueue));
  return graded;
}

/** Each pool is opened once, and lasts as long as this process. */
const opened = new Map<boolean, Promise<WorkerPool>>();
const workersFor = (reuse: boolean) =>
  opened.get(reuse) ?? opened.set(reuse, openWorkerPool({ reuse })).get(reuse)!;

/**
 * Builds and caches the type checker and the sandbox, which would otherwise add two seconds to the first
 * solution.
 */
export const warmUpGrader = () => Promise.all([loadTypeChecker(), workersFor(false)]);

/** Collects everything that a verdict depends on, apart from the course's code. */
async function requestFor(
  submission: Submission,
  course: string,
  grade: (submission: Submission) => Promise<Verdict>,
): Promise<{ readonly request: GradingInputs; readonly fallbacks: ResolvedDependencies['fallbacks'] }> {
  const { exercise, seed, isFull, checkTypes = true } = submission;
  const text = 'path' in submission ? readOrEmpty(submission.path) : submission.text;
  const own = readDependencies(submission, course);
  const { dependencies, fallbacks } = readExerciseMetadata(exercise, course).fallsBackToReference
    ? await chooseDependencySources(text, {
        own,
        stubs: readDependencySources(exercise, course, readStub),
        references: readDependencySources(exercise, course),
        async findProblem(dependency, text) {
          const dependencies = readDependencySources(dependency, course, (each) => own[each] ?? '');
          return unsolvedReason(await grade({ exercise: dependency, text, dependencies }));
        },
      })
    : { dependencies: own, fallbacks: [] };
  const request: GradingInputs = {
    exercise,
    seed,
    isFull,
    checkTypes,
    solution: text,
    dependencies,
    suite: readSuite(exercise, course),
    imports: allowedImportsOf(exercise, course),
  };
  return { request, fallbacks };
}

function readDependencies(submission: Submission, course: string): DependencySources {
  if ('dependencies' in submission && submission.dependencies) return submission.dependencies;
  const folder = ('dependenciesIn' in submission && submission.dependenciesIn) || `${course}/exercises`;
  return readDependencySources(submission.exercise, course, (id) => readOrEmpty(`${folder}/${id}.ts`));
}

/** Why a solution's file can't be graded at all. */
function fileProblem(exercise: ExerciseId, path: string): string | undefined {
  if (!existsSync(path))
    return `This file does not exist. To restore the starter code, run npm run reset -- ${exercise}`;
  return isUtf16File(path) ? notUtf8Message('This file') : undefined;
}

/** A missing dependency counts as an empty file. */
const readOrEmpty = (path: string): string => (existsSync(path) ? readText(path) : '');

async function gradeInSandbox(
  request: GradingInputs,
  suite: CompiledSuite,
  workers: WorkerPool,
): Promise<Verdict> {
  const { exercise, solution, dependencies, seed, isFull, checkTypes } = request;
  const events: TestEvent[] = [];
  let failure: Failure | undefined;
  const run = workers.work(
    { type: 'grade', exercise, solution, dependencies, suite, seed, isFull },
    (message) => {
      if (message.type === 'test-event') events.push(message.entry);
      if (message.type === 'rejected' || message.type === 'failed') failure = message.failure;
    },
  );
  // The sandbox is a separate process, so the type check runs in parallel with it.
  const problems = failure || !checkTypes ? [] : await typeProblems(request);
  const ending = await run;
  // A type check that timed out has blocked this thread, which can make the watchdog end a healthy run.
  if (!problems && ending !== 'completed')
    return withTypeWarnings(
      await gradeInSandbox({ ...request, checkTypes: false }, suite, workers),
      problems,
    );
  return withTypeWarnings(buildVerdict(exercise, solution, events, failure ?? ending), problems);
}

/** @returns undefined if the check took too long */
async function typeProblems({
  exercise,
  solution,
  dependencies,
}: GradingInputs): Promise<readonly TypeProblem[] | undefined> {
  if (isScenarioExercise(exercise)) return [];
  const path = solutionPathInEditor(exercise);
  const diagnose = await loadTypeChecker();
  return diagnose({ ...dependencySourcesByPath(dependencies), [path]: solution }, path);
}
