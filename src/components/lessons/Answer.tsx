import { useCallback, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useLocation } from '@docusaurus/router';
import { lessonKeyFromPath, progressReader } from '../../features/progress/read-progress.ts';
import { Button } from '../ui/Button.tsx';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';
import styles from './Answer.module.css';

/** Whether the reader may see the answer to a prediction in this lesson. */
export function useAnswerVisibility(prediction: string | undefined) {
  const { pathname } = useLocation();
  const lesson = lessonKeyFromPath(pathname);
  const chosen = useSyncExternalStore(
    subscribeToProgress,
    () => prediction !== undefined && progressReader().readPrediction(lesson, prediction) !== undefined,
    () => false,
  );
  const [isRevealed, setRevealed] = useState(false);
  const reveal = useCallback(() => setRevealed(true), []);
  const name = prediction && `${lesson}#${prediction}`;
  return {
    name,
    isOpen: prediction === undefined || chosen || isRevealed,
    reveal,
  };
}

interface AnswerCoverProps {
  readonly answer: ReturnType<typeof useAnswerVisibility>;
  /** The label of the button that shows the answer without a choice, if there is one. */
  readonly revealLabel?: string;
  readonly onReveal?: () => void;
  readonly children: ReactNode;
}

/**
 * Replaces the answer to a prediction with a short note. The style sheet alone decides what is visible and what is read
 * aloud, so it works before any script has run.
 */
export function AnswerCover({ answer, revealLabel, onReveal = answer.reveal, children }: AnswerCoverProps) {
  const content = useRef<HTMLDivElement>(null);
  function uncover() {
    flushSync(onReveal);
    content.current?.focus({ preventScroll: true });
  }
  return (
    <div className={styles.answer} data-answer={answer.name} data-open={answer.isOpen || undefined}>
      <div ref={content} className={styles.content} tabIndex={-1}>
        {children}
      </div>
      {!answer.isOpen && revealLabel && (
        <p className={styles.cover}>
          This part is hidden until you make your prediction above.{' '}
          <Button variant="link" onClick={uncover}>
            {revealLabel}
          </Button>
        </p>
      )}
    </div>
  );
}

/**
 * A figure or a paragraph that answers a prediction. src/plugins/markdown/remark-answers.ts sets `answers` to the
 * prediction's ID.
 */
export function Answer({ answers, children }: { answers: string; children: ReactNode }) {
  return (
    <AnswerCover answer={useAnswerVisibility(answers)} revealLabel="Show the answer">
      {children}
    </AnswerCover>
  );
}
