import { useEffect, useState } from 'react';
import * as client from '../../grading/sandbox/client.ts';
import type { Verdict } from '../../grading/verdict/verdict.ts';
import type { GradeRequest } from '../../grading/sandbox/runner.ts';
import { gradeWithParts } from '../../features/exercise/grade-with-parts.ts';
import { loadExercise } from '../../features/exercise/load-exercise.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import { pageGrader } from '../../features/exercise/grade-with-types.ts';
import { storedParts } from '../../features/exercise/stored.ts';

/** Whole clusters take longer, in milliseconds, and wait for a check. */
const longest = 8_000;

export interface LiveVerdict {
  readonly text: string;
  readonly verdict: Verdict;
}

/**
 * The tests answer by themselves whenever the typing pauses. Nothing is stored.
 *
 * @param isWanted false while there is nothing to find out, or while a check runs
 */
export function useLive(
  { id, stub }: ExerciseSource,
  text: string,
  isWanted: boolean,
): LiveVerdict | undefined {
  const [live, setLive] = useState<LiveVerdict>();
  useEffect(() => {
    if (!isWanted) return;
    let end = () => {};
    let isOver = false;
    const run = async () => {
      const files = await loadExercise(id);
      if (isOver) return;
      const { verdict, stop } = gradeWithParts(
        { exercise: id, answer: text, stub },
        files,
        storedParts(files.parts),
        pageGrader(withoutTypes),
      );
      const timer = setTimeout(stop, longest);
      end = () => {
        clearTimeout(timer);
        stop();
      };
      const found = await verdict;
      clearTimeout(timer);
      if (!isOver) setLive({ text, verdict: found });
    };
    // A check will say what could not be loaded.
    run().catch(() => {});
    return () => {
      isOver = true;
      end();
    };
  }, [id, stub, text, isWanted]);
  return live;
}

/** The editor underlines type errors already. */
function withoutTypes(request: GradeRequest) {
  const grading = client.grade(request);
  return { ...grading, typed: grading.verdict };
}
