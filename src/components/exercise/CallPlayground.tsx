import { useEffect, useState } from 'react';
import { run } from '../../grading/sandbox/client.ts';
import type { DrawnCall } from '../../figures/failed-call.ts';
import { loadExercise } from '../../features/exercise/load-exercise.ts';
import { answersNow, startWith } from '../../features/exercise/current-solutions.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import { tryCall } from '../../features/exercise/evaluate-call.ts';
import { Field } from '../ui/Field.tsx';
import { CallPicture } from './CallPicture.tsx';
import styles from './FeedbackPanel.module.css';

interface TryProps {
  readonly exercise: ExerciseSource;
  /** The learner's text when the typing paused last. */
  readonly text: string;
}

/** A question to the learner's code, and what it answers now. */
export function Try({ exercise: { id, example = '' }, text }: TryProps) {
  const [question, setQuestion] = useState(example);
  const [drawn, setDrawn] = useState<DrawnCall | string>();
  useEffect(() => {
    const all = Promise.all([answersNow(id, [], text), loadExercise(id)]);
    return startWith(all, ([answers, { reference = '' }]) =>
      tryCall(id, answers, reference, question, run, setDrawn),
    );
  }, [id, text, question]);
  return (
    <>
      {typeof drawn === 'object' ? <CallPicture drawn={drawn} /> : <p className={styles.whole}>{drawn}</p>}
      <p className={styles.try}>
        <span aria-hidden="true">Try</span>
        <Field
          aria-label="Function call to try"
          value={question}
          onChange={({ target }) => setQuestion(target.value)}
        />
      </p>
    </>
  );
}
