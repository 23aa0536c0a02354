import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import type { BugLineOption } from '../../features/exercise/load-exercise.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { BugExplanation, type BugExplanationProps } from './BugExplanation.tsx';
import styles from './BugLineQuiz.module.css';

/**
 * After a bug hunt is solved, asks which line contains the bug. The correct choice reveals the explanation.
 *
 * @param children goes beside the Submit button
 */
export function BugLineQuiz({ children, ...hunt }: BugExplanationProps & { readonly children: ReactNode }) {
  const group = useId();
  const [chosen, setChosen] = useState<BugLineOption>();
  // Arrow keys change a radio selection, so a choice counts only when it's submitted.
  const [answered, setAnswered] = useState<BugLineOption>();
  const isFound = answered !== undefined && answered.because === undefined;
  const status = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (!answered) return;
    // After a correct answer, the first listing is the buggy line, and the second is its correction.
    status.current!.parentElement!.querySelectorAll('pre')[1]?.scrollIntoView({ block: 'nearest' });
    status.current!.scrollIntoView({ block: 'nearest' });
  }, [answered]);
  return (
    <form
      className={styles.question}
      onSubmit={(event) => {
        event.preventDefault();
        setAnswered(chosen);
      }}
    >
      <fieldset>
        <legend>Which line contains the bug?</legend>
        {hunt.bug.decisions.map((decision) => (
          <label key={decision.code} data-answered={markOf(decision, answered)}>
            <input
              type="radio"
              name={group}
              required
              checked={decision === chosen}
              onChange={() => setChosen(decision)}
            />
            <code>{decision.code}</code>
          </label>
        ))}
      </fieldset>
      <ButtonRow>
        <Button type="submit">Submit</Button>
        {children}
      </ButtonRow>
      <p ref={status} role="status">
        {isFound ? 'Correct.' : answered && `That line isn’t the bug. ${answered.because}`}
      </p>
      {isFound && <BugExplanation {...hunt} />}
    </form>
  );
}

const markOf = (decision: BugLineOption, answered: BugLineOption | undefined) =>
  decision === answered ? (decision.because === undefined ? 'found' : 'right line') : undefined;
