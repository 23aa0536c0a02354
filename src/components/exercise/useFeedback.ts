import { useEffect, useState } from 'react';
import type { TestVerdict, Verdict } from '../../grading/verdict/verdict.ts';
import { failureFeedback, nextStepFeedback, type Feedback } from '../../features/exercise/feedback.ts';
import { callOf } from '../../features/course/blanks.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';

/** How long the hands rest before a new failure is told, and before a line that is not complete is, in milliseconds. */
const rest = { test: 900, file: 3_000 } as const;

interface Known {
  readonly exercise: ExerciseSource;
  /** The text when the typing paused last. */
  readonly text: string;
  /** The verdict on this text, if it is known. */
  readonly verdict: Verdict | undefined;
  readonly tests: readonly TestVerdict[];
  readonly isChecking: boolean;
  /** Whether the reader has typed since the page was opened. */
  readonly hasTyped: boolean;
  /** Whether the verdict comes from a check, and not from a pause in the typing. */
  readonly isChecked: boolean;
  /** The failed test that the reader wants to see. */
  readonly chosen: string | undefined;
  /** What the run of the code tells. */
  readonly ofRun: Feedback | undefined;
}

/** The one thing that the page tells now. Dots change at once, and words come when the hands rest. */
export function useTold(known: Known): Feedback {
  const { exercise, text, verdict, tests, isChecking, isChecked, hasTyped, chosen, ofRun } = known;
  const next = ((): Feedback => {
    if (isChecking)
      return {
        mood: 'open',
        title: 'Checking…',
        ...(exercise.hasOrders && { why: 'After the tests, the model checker tries every order of events.' }),
      };
    if (ofRun && chosen === undefined) return ofRun;
    const failed = verdict && failureFeedback(verdict, chosen);
    if (failed) return failed;
    if (isChecked && verdict?.outcome === 'solved')
      return { mood: 'holds', title: 'Solved.', why: `All ${verdict.total} tests pass.` };
    const left = exercise.blanks.filter((blank) => text.includes(callOf(blank)));
    return nextStepFeedback(left, exercise.blanks, tests, !hasTyped);
  })();
  const [told, setTold] = useState(next);
  const name = JSON.stringify([next.title, next.why, next.test, next.line, next.note]);
  const isAtOnce = isChecked || isChecking || next.mood !== 'broken' || told.mood === 'broken';
  // The text has changed, and what comes of it is not known yet: what was told turns grey, and stays until it is.
  const isUnknown = verdict === undefined && text !== exercise.stub && !isChecking;
  useEffect(() => {
    if (isUnknown) return;
    if (isAtOnce) return setTold(next);
    const timer = setTimeout(() => setTold(next), next.test === undefined ? rest.file : rest.test);
    return () => clearTimeout(timer);
  }, [name, isAtOnce, isUnknown]); // oxlint-disable-line react-hooks/exhaustive-deps -- `name` says all of it
  return told;
}
