import { useCallback, useEffect, useRef, useState } from 'react';
import type { Verdict } from '../../grading/verdict/verdict.ts';
import type { GradeHandle } from '../../grading/sandbox/runner.ts';
import { gradeWithParts } from '../../features/exercise/grade-with-parts.ts';
import { nameOfText } from '../../features/progress/graded.ts';
import { loadExercise, type ExerciseFiles } from '../../features/exercise/load-exercise.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import type { Mark } from '../../features/progress/versions.ts';
import { pageGrader } from '../../features/exercise/grade-with-types.ts';
import type { Answer } from './useAnswer.ts';
import { notLoaded, type Load } from './useFiles.ts';
import { useGraded } from './useGraded.ts';
import { storedParts } from '../../features/exercise/stored.ts';

/** Grades the answer on request, and keeps the verdict. @param say hears what went wrong with the check itself */
export function useCheck(
  exercise: ExerciseSource,
  { file, saved, code, settle }: Answer,
  near: boolean,
  load: Load,
  say: (notice: string | undefined) => void,
) {
  const { id, stub, suite } = exercise;
  const { open, save } = saved;
  const handle = useRef<GradeHandle>(undefined);
  const last = useGraded(exercise, file, code);
  const { setGraded, isOfEarlierSuite } = last;
  const [isChecking, setIsChecking] = useState(false);
  useEffect(() => () => handle.current?.stop(), [id]);

  const keep = useCallback(
    async (result: Verdict, answer: string, askedAt: number) => {
      setGraded({ verdict: result, at: askedAt, suite, text: nameOfText(answer) });
      const { outcome, passed, total } = result;
      // Firefox asks the learner, who now has something to lose.
      if (outcome === 'solved') navigator.storage?.persist?.().catch(() => {});
      const mark: Mark = outcome === 'solved' ? { what: 'solved' } : { what: 'checked', passed, total };
      const draft = await open().catch(() => undefined);
      if (!draft)
        return say(
          'The result wasn’t saved because part of this page failed to load. Reload the page and check again.',
        );
      draft.saveVerdict(result, { suite, answer });
      draft.mark({ [file]: answer }, askedAt, mark);
    },
    [file, open, suite, setGraded, say],
  );

  const grade = useCallback(
    async (files: ExerciseFiles) => {
      handle.current?.stop();
      save(); // so that the text is in the history
      const answer = code();
      const askedAt = Date.now();
      const request = { exercise: id, answer, stub };
      const grading = gradeWithParts(request, files, storedParts(files.parts), pageGrader());
      handle.current = grading;
      const result = await grading.verdict.catch(() => undefined);
      if (handle.current !== grading) return;
      setIsChecking(false);
      if (!result) return say(notLoaded);
      await keep(result, answer, askedAt);
      try {
        const typed = await grading.typed;
        if (handle.current === grading && typed !== result) await keep(typed, answer, askedAt);
      } catch (error) {
        say(`The tests ran, but the types weren’t checked. ${(error as Error).message}`);
      }
    },
    [id, stub, save, code, keep, say],
  );

  // The tests may have changed since, so the same text is graded again, without a word if nothing else changes.
  useEffect(() => {
    if (near && isOfEarlierSuite) loadExercise(id).then(grade, () => undefined);
  }, [near, isOfEarlierSuite, id, grade]);

  return {
    /** What gave the verdict, and what has changed since. */
    last,
    verdict: last.graded?.verdict,
    /** Whether the verdict is about the text as it is now. */
    isJudged: last.graded !== undefined && !last.isOfEarlierText,
    isChecking,
    check: useCallback(async () => {
      handle.current?.stop();
      settle();
      setIsChecking(true);
      say(undefined);
      const files = await load();
      if (!files) return setIsChecking(false);
      await grade(files);
    }, [settle, load, grade, say]),
    stop: useCallback(() => handle.current?.stop(), []),
  };
}

export type Check = ReturnType<typeof useCheck>;
