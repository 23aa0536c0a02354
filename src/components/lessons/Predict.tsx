import { createContext, useContext, useEffect, useId, useRef, type ReactNode } from 'react';
import { useLocation } from '@docusaurus/router';
import { lessonKeyFromPath } from '../../features/progress/read-progress.ts';
import { preloadProgressStore, usePrediction } from './usePrediction.tsx';
import styles from './lesson.module.css';

interface ChoiceProps {
  /** Stored in the learner's progress, so it never changes. The wording can. */
  readonly id: string;
  readonly answer: string;
  readonly correct?: boolean;
  readonly children: ReactNode;
}

const ChoiceContext = createContext<{
  group: string;
  chosen: string | undefined;
  choose: (answer: string) => void;
}>({
  group: '',
  chosen: undefined,
  choose: () => {},
});

/**
 * A multiple-choice prediction, placed before the run that answers it. Selecting a choice shows its
 * explanation.
 */
export function Predict({ id, question, children }: { id: string; question: string; children: ReactNode }) {
  const group = useId();
  const { pathname } = useLocation();
  const { chosen, choose, storageWarning } = usePrediction(lessonKeyFromPath(pathname), id);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- it only loads what the answer needs
    <fieldset
      className={styles.predict}
      aria-label={`Predict: ${question}`}
      onFocus={preloadProgressStore}
      onPointerEnter={preloadProgressStore}
    >
      <legend className={styles.label}>Make a prediction</legend>
      <p className={styles.question}>{question}</p>
      <ChoiceContext value={{ group, chosen, choose }}>{children}</ChoiceContext>
      {storageWarning}
    </fieldset>
  );
}

export function Choice({ id, answer, correct = false, children }: ChoiceProps) {
  const { group, chosen, choose } = useContext(ChoiceContext);
  const isChosen = chosen === id;
  const radio = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (radio.current!.checked) choose(id);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- only a choice made before hydration
  }, []);
  return (
    <div className={styles.choice} data-chosen={isChosen ? (correct ? 'right' : 'wrong') : undefined}>
      <label>
        <input ref={radio} type="radio" name={group} checked={isChosen} onChange={() => choose(id)} />{' '}
        {answer}
      </label>
      <div role="status" className={styles.explanation} hidden={!isChosen}>
        <p className={styles.checkResult}>{correct ? '✓ Correct.' : '✗ Not quite.'}</p>
        {children}
      </div>
    </div>
  );
}
