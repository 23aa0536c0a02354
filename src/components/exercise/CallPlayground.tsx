import { useEffect, useRef, useState } from 'react';
import { runProgram } from '../../grading/sandbox/client.ts';
import { loadExercise } from '../../features/exercise/load-exercise.ts';
import { solutionsForSimulation, startWhenReady } from '../../features/exercise/resolve-solutions.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { evaluateCall } from '../../features/exercise/evaluate-call.ts';
import { Field } from '../ui/Field.tsx';
import { TextWithCode } from '../ui/TextWithCode.tsx';
import styles from './FeedbackPanel.module.css';

interface CallPlaygroundProps {
  readonly exercise: ExercisePageData;
  /** The learner's code as of the last pause in typing. */
  readonly text: string;
  /** Whether a failure is shown above. The example's result would then seem to describe the failing call. */
  readonly isBelowFailure: boolean;
}

/** Lets the learner type a function call, and compares their solution's result with the reference's. */
export default function CallPlayground({
  exercise: { id, example = '' },
  text,
  isBelowFailure,
}: CallPlaygroundProps) {
  const [call, setCall] = useState(example);
  const [result, setResult] = useState<string>();
  const [wasUsed, setWasUsed] = useState(false);
  const message = isBelowFailure && !wasUsed ? 'Edit this field to run a call of your choice.' : result;
  useEffect(() => {
    const all = Promise.all([solutionsForSimulation(id, [], text), loadExercise(id)]);
    return startWhenReady(all, ([{ sources }, { reference }]) =>
      evaluateCall(id, sources, reference, call, runProgram, setResult),
    );
  }, [id, text, call]);
  const input = useRef<HTMLParagraphElement>(null);
  const output = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (!input.current!.matches(':focus-within')) return;
    // The field comes last, so that it stays in view if both don't fit.
    for (const { current } of [output, input]) current!.scrollIntoView({ block: 'nearest' });
  }, [message]);
  return (
    <>
      <p ref={input} className={styles.try}>
        <span aria-hidden="true">Try</span>
        <Field
          aria-label="Function call to try"
          value={call}
          onChange={({ target }) => {
            setCall(target.value);
            setWasUsed(true);
          }}
          onKeyDown={({ key }) => key === 'Enter' && setWasUsed(true)}
        />
      </p>
      <p ref={output} className={styles.whole}>
        {message !== undefined && <TextWithCode text={message} />}
      </p>
    </>
  );
}
