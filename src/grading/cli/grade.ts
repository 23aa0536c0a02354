import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { buildVerdict } from '../verdict/build-verdict.ts';
import { printedEntry, type TestEvent } from '../verdict/test-events.ts';
import { editorPath, isScenario } from '../verdict/answer-file.ts';
import { openTypeCheck } from './checker.ts';
import { filesOf, importsOf, partsOf, readAbout, readSolution, readStub } from './catalogue.ts';
import { root } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import {
  resolveDependencies,
  troubleIn,
  withLent,
  type Lender,
  type ResolvedDependencies,
} from '../verdict/reference-fallback.ts';
import { partFiles, type Parts } from '../verdict/dependencies.ts';
import { withTypeProblems, type TypeProblem } from '../verdict/type-problems.ts';
import { concludeVerdict, type ExerciseId, type Failure, type Verdict } from '../verdict/verdict.ts';
import { compileSuite } from '../sandbox/prepare.ts';
import type { CompiledSuite } from '../sandbox/runner.ts';
import { compileTimedOut } from '../sandbox/slow-compile.ts';
import { readSuite } from './suite.ts';
import { verdictStore, type JudgeRequest } from './verdict-store.ts';
import { openWorkers, type Workers } from '../sandbox/process/workers.ts';

/** An answer in a file, or as a text. */
export type Answer = {
  readonly exercise: ExerciseId;
  /** The only seed to use where a suite tries many. */
  readonly seed?: number;
  /** By default, a type error fails an exercise. */
  readonly checkTypes?: boolean;
} & (
  | {
      /** Absolute path of the file to grade. */
      readonly path: string;
      /** The folder with the answers to other exercises that it can import; by default, the learner's. */
      readonly partsIn?: string;
    }
  | {
      readonly text: string;
      /** The answers to other exercises that it can import; by default, the learner's. */
      readonly parts?: Parts;
    }
);

export interface Graded {
  readonly answer: Answer;
  readonly verdict: Verdict;
}

export interface GradeOptions {
  /** Whether to grade again what has not changed. */
  readonly fresh?: boolean;
  /** Whether the answers are the course's own, and can share threads: see `openWorkers`. */
  readonly reuse?: boolean;
  /** Called before an answer is graded, but not for its parts. */
  readonly onStart?: (answer: Answer) => void;
}

/** Grades every answer, each in its own worker. The results are in the order of the answers. */
export async function gradeAnswers(
  answers: readonly Answer[],
  course = root,
  { fresh = 'LOCKSTEP_FRESH' in process.env, reuse = false, onStart }: GradeOptions = {},
): Promise<Graded[]> {
  const store = verdictStore();
  const suites = new Map<ExerciseId, CompiledSuite>();
  /** By key, because an answer can also be a part of others. */
  const running = new Map<string, Promise<Verdict>>();
  const judge = async (answer: Answer, onStart?: (answer: Answer) => void): Promise<Verdict> => {
    if ('path' in answer && !existsSync(answer.path))
      return concludeVerdict(answer.exercise, [], missingFile(answer.exercise));
    const { request, lent } = await requestFor(answer, course, judge);
    const key = store.keyOf(request);
    const before = fresh || running.has(key) ? undefined : store.read(key);
    if (before) return withLent(before, lent);
    onStart?.(answer);
    const run = running.get(key) ?? judgeNow(request, key);
    running.set(key, run);
    return withLent(await run, lent);
  };
  const judgeNow = async (request: JudgeRequest, key: string): Promise<Verdict> => {
    const { exercise, suite: files, imports } = request;
    const suite = suites.get(exercise) ?? compileSuite(exercise, files, imports);
    suites.set(exercise, suite);
    const verdict = await judgeAnswer(request, suite, await workersFor(reuse));
    store.write(key, verdict);
    return verdict;
  };
  const graded: Graded[] = [];
  const left = answers.entries();
  const lane = async () => {
    for (const [index, answer] of left) graded[index] = { answer, verdict: await judge(answer, onStart) };
  };
  await Promise.all(Array.from({ length: availableParallelism() }, lane));
  return graded;
}

/** The parts with which an answer is graded, if its exercise lends: the learner's files, or the reference solutions. */
export const lendFromDisk = (
  exercise: ExerciseId,
  text: string,
  course = root,
): Promise<ResolvedDependencies> =>
  resolveDependencies(
    text,
    lenderOf(exercise, readParts({ exercise, text }, course), course, async (answer) => {
      const [graded] = await gradeAnswers([answer], course);
      return graded!.verdict;
    }),
  );

/** They are opened once, and end with this process. */
const opened = new Map<boolean, Promise<Workers>>();
const workersFor = (reuse: boolean) =>
  opened.get(reuse) ?? opened.set(reuse, openWorkers({ reuse })).get(reuse)!;

/** Builds and stores what grades an answer. Otherwise the first answer would take two seconds longer than the next. */
export const prepareGrading = () => Promise.all([openTypeCheck(), workersFor(false)]);

/** Everything that a verdict depends on, apart from the code of the course. */
async function requestFor(
  answer: Answer,
  course: string,
  judge: (answer: Answer) => Promise<Verdict>,
): Promise<{ readonly request: JudgeRequest; readonly lent: ResolvedDependencies['lent'] }> {
  const { exercise, seed, checkTypes = true } = answer;
  const text = 'path' in answer ? readOrNothing(answer.path) : answer.text;
  const own = ('parts' in answer && answer.parts) || readParts(answer, course);
  const { parts, lent } = readAbout(exercise, course).lends
    ? await resolveDependencies(text, lenderOf(exercise, own, course, judge))
    : { parts: own, lent: [] };
  const request: JudgeRequest = {
    exercise,
    seed,
    checkTypes,
    stub: existsSync(filesOf(exercise, course).solution) ? readStub(exercise, course) : '',
    answer: text,
    parts,
    suite: readSuite(exercise, course),
    imports: importsOf(exercise, course),
  };
  return { request, lent };
}

function lenderOf(
  exercise: ExerciseId,
  own: Parts,
  course: string,
  judge: (answer: Answer) => Promise<Verdict>,
): Lender {
  const partsOfIt = (id: ExerciseId, textOf: (part: ExerciseId) => string): Parts =>
    Object.fromEntries(partsOf(id, course).map((part) => [part, textOf(part)]));
  return {
    own,
    stubs: partsOfIt(exercise, (part) => readStub(part, course)),
    references: partsOfIt(exercise, (part) => readSolution(part, course)),
    judge: async (part, text) =>
      troubleIn(await judge({ exercise: part, text, parts: partsOfIt(part, (each) => own[each] ?? '') })),
  };
}

function readParts(answer: Answer, course: string): Parts {
  const folder = ('partsIn' in answer && answer.partsIn) || `${course}/exercises`;
  return Object.fromEntries(
    partsOf(answer.exercise, course).map((part) => [part, readOrNothing(`${folder}/${part}.ts`)]),
  );
}

const missingFile = (exercise: ExerciseId): Failure => ({
  kind: 'does-not-compile',
  name: 'Error',
  message: `This file does not exist. To restore the starter code, run npm run reset -- ${exercise}`,
});

/** A missing part counts as an empty one. */
const readOrNothing = (path: string): string => (existsSync(path) ? readText(path) : '');

async function judgeAnswer(request: JudgeRequest, suite: CompiledSuite, workers: Workers): Promise<Verdict> {
  const { exercise, answer, stub, parts, seed, checkTypes } = request;
  const journal: TestEvent[] = [];
  let refused: Verdict | undefined;
  const run = workers.work({ do: 'grade', exercise, answer, stub, parts, suite, seed }, (message) => {
    if (message.say === 'journal') journal.push(message.entry);
    if (message.say === 'console') journal.push(printedEntry(message));
    if (message.say === 'refused' || message.say === 'failed')
      refused = concludeVerdict(exercise, [], message.failure);
  });
  // The worker uses another processor, so the types are checked while it runs.
  const problems = refused || !checkTypes ? [] : await typeProblems(request);
  const ending = await run;
  const verdict = refused ?? buildVerdict(exercise, answer, journal, ending);
  if (!problems) return concludeVerdict(exercise, verdict.tests, compileTimedOut);
  return withTypeProblems(verdict, problems, answer);
}

/** @returns undefined if the check took too long */
async function typeProblems({
  exercise,
  answer,
  parts,
}: JudgeRequest): Promise<readonly TypeProblem[] | undefined> {
  if (isScenario(exercise)) return [];
  const path = editorPath(exercise);
  const diagnose = await openTypeCheck();
  return diagnose({ ...partFiles(parts), [path]: answer }, path);
}
