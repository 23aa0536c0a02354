import {
  resolveDependencies,
  troubleIn,
  withLent,
  type ResolvedDependencies,
} from '../../grading/verdict/reference-fallback.ts';
import type { Parts } from '../../grading/verdict/dependencies.ts';
import type { TypedVerdict } from '../../grading/verdict/type-problems.ts';
import { isFinal, type ExerciseId } from '../../grading/verdict/verdict.ts';
import type { GradeHandle, GradeRequest } from '../../grading/sandbox/runner.ts';
import { hash32 } from '../../lib/data/fnv1a.ts';
import type { VersionedStore } from '../progress/versioned-store.ts';
import type { ExerciseFiles } from './load-exercise.ts';

export type Grading = GradeHandle & TypedVerdict;

/** What a page has for grading. */
export interface Grader {
  /** Grades one answer with these parts, and checks its types. */
  grade(request: GradeRequest): Grading;
  load(exercise: ExerciseId): Promise<ExerciseFiles>;
  /** Remembers what was wrong with a part, even after a reload. */
  readonly memory: Pick<VersionedStore, 'readPlain' | 'writePlain'>;
}

/**
 * Grades an answer with the learner's parts, or with those that the exercise lends. `gradeAnswers` does the same in
 * Node.
 *
 * @param own the learner's current answers to all exercises whose answers this one can import
 * @returns promises that reject if something cannot be loaded
 */
export function gradeWithParts(
  request: Omit<GradeRequest, 'suite' | 'parts'>,
  files: ExerciseFiles,
  own: Parts,
  grader: Grader,
): Grading {
  const { suite, references } = files;
  if (!references) return grader.grade({ ...request, suite, parts: own });
  const running = new Running();
  const begun = lendInPage(request.answer, files, own, grader, running).then(({ parts, lent }) => ({
    lent: running.isStopped ? [] : lent,
    grading: running.start(grader.grade({ ...request, suite, parts })),
  }));
  const verdict = begun.then(async ({ grading, lent }) => withLent(await grading.verdict, lent));
  const typed = begun.then(async ({ grading, lent }) => {
    const found = await grading.typed;
    return found === (await grading.verdict) ? verdict : withLent(found, lent);
  });
  typed.catch(() => {}); // callers that await it get the error
  return { verdict, typed, stop: () => running.stop() };
}

/** Grades the parts of an answer, unless it is known from the last time what is wrong with them. */
export function lendInPage(
  answer: string,
  { parts: stubs, references = {} }: ExerciseFiles,
  own: Parts,
  grader: Grader,
  running = new Running(),
): Promise<ResolvedDependencies> {
  const judge = async (part: ExerciseId, answer: string): Promise<string | undefined> => {
    const files = await grader.load(part);
    const parts = Object.fromEntries(Object.keys(files.parts).map((each) => [each, own[each] ?? '']));
    const name = `part:${part}`;
    const key = `${hash32(JSON.stringify([answer, parts, files.suite]))} `;
    const before = grader.memory.readPlain(name);
    if (before?.startsWith(key)) return before.slice(key.length) || undefined;
    const request = { exercise: part, answer, stub: stubs[part]! };
    const grading = running.start(gradeWithParts(request, files, parts, grader));
    const verdict = await grading.typed.catch(() => grading.verdict);
    const trouble = troubleIn(verdict);
    if (!running.isStopped && isFinal(verdict)) grader.memory.writePlain(name, key + (trouble ?? ''));
    return trouble;
  };
  return resolveDependencies(answer, { own, stubs, references, judge });
}

/** The gradings of one check, one after the other. */
class Running {
  private current: Grading | undefined;
  isStopped = false;

  start(grading: Grading): Grading {
    this.current = grading;
    if (this.isStopped) grading.stop();
    return grading;
  }

  stop(): void {
    this.isStopped = true;
    this.current?.stop();
  }
}
