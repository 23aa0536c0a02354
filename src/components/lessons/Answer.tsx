import { useCallback, useEffect, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useLocation } from '@docusaurus/router';
import { isVoting, namesIn } from '../../features/team/vote.ts';
import { lessonOf, reading } from '../../features/progress/read-progress.ts';
import { Button } from '../ui/Button.tsx';
import styles from './Answer.module.css';

/** Whether the reader may see the answer to a prediction in this lesson. */
export function useAnswer(prediction: string | undefined) {
  const { pathname, hash } = useLocation();
  const lesson = lessonOf(pathname);
  const chosen = useSyncExternalStore(
    subscribe,
    () => prediction !== undefined && reading().readPrediction(lesson, prediction) !== undefined,
    () => false,
  );
  const [asked, setAsked] = useState(false);
  const open = useCallback(() => setAsked(true), []);
  const name = prediction && `${lesson}#${prediction}`;
  // A reader who opens a link to a run wants to see it. A team sees only the answer on which it has voted.
  const [asks] = namesIn(hash);
  const isLinked = asks === undefined ? hash.includes('=') : asks === name && !isVoting(hash);
  useEffect(() => {
    if (isLinked) open();
  }, [isLinked, open]);
  return {
    name,
    isOpen: prediction === undefined || chosen || asked,
    open,
  };
}

const subscribe = (listener: () => void) => reading().subscribe(listener);

interface CoverProps {
  readonly answer: ReturnType<typeof useAnswer>;
  /** The label of the button that shows the answer without a choice, if there is one. */
  readonly instead?: string;
  readonly onInstead?: () => void;
  readonly children: ReactNode;
}

/**
 * Replaces the answer to a prediction with a short note. The style sheet alone decides what is visible and what is read
 * aloud, so it works before any script has run.
 */
export function Cover({ answer, instead, onInstead = answer.open, children }: CoverProps) {
  const content = useRef<HTMLDivElement>(null);
  function uncover() {
    flushSync(onInstead);
    content.current?.focus({ preventScroll: true });
  }
  return (
    <div className={styles.answer} data-answer={answer.name} data-open={answer.isOpen || undefined}>
      <div ref={content} className={styles.content} tabIndex={-1}>
        {children}
      </div>
      {!answer.isOpen && instead && (
        <p className={styles.cover}>
          This part is hidden until you make your prediction above.{' '}
          <Button look="link" onClick={uncover}>
            {instead}
          </Button>
        </p>
      )}
    </div>
  );
}

interface PausedProps {
  readonly answer: ReturnType<typeof useAnswer>;
  readonly children: ReactNode;
}

/** A run that stands still where the prediction asks, with its future hidden. It goes on when the reader has chosen. */
export function Paused({ answer, children }: PausedProps) {
  const content = useRef<HTMLDivElement>(null);
  if (answer.name === undefined) return children;
  return (
    <div className={styles.answer} data-answer={answer.name} data-open={answer.isOpen || undefined}>
      <div ref={content} inert={!answer.isOpen} tabIndex={-1}>
        {children}
      </div>
      {!answer.isOpen && (
        <p className={styles.paused}>
          What happens next? Choose an answer above to see it.{' '}
          <Button
            look="link"
            onClick={() => {
              flushSync(answer.open);
              content.current?.focus({ preventScroll: true });
            }}
          >
            Show the answer
          </Button>
        </p>
      )}
    </div>
  );
}

/** A figure or a paragraph that answers a prediction. From src/plugins/remark-answers.ts. */
export function Answer({ answers, children }: { answers: string; children: ReactNode }) {
  return (
    <Cover answer={useAnswer(answers)} instead="Show the answer">
      {children}
    </Cover>
  );
}
