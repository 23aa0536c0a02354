import { useId, useState } from 'react';
import type { Decision } from '../../features/exercise/load-exercise.ts';
import { Button } from '../ui/Button.tsx';
import { HuntAnswer, type HuntAnswerProps } from './HuntSolution.tsx';
import styles from './WrongDecision.module.css';

/** Asks which line of the servers of a solved hunt was wrong. The right answer shows the whole bug. */
export function WrongDecision(hunt: HuntAnswerProps) {
  const group = useId();
  const [chosen, setChosen] = useState<Decision>();
  // An arrow key also chooses, so nothing is answered before the learner says so.
  const [answered, setAnswered] = useState<Decision>();
  const isFound = answered !== undefined && answered.because === undefined;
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
      <Button type="submit">Submit</Button>
      <p role="status">
        {isFound ? (
          <>
            Correct. The line should be: <code>{answered.correct}</code>
          </>
        ) : (
          answered && `That line isn’t the bug. ${answered.because}`
        )}
      </p>
      {isFound && <HuntAnswer {...hunt} />}
    </form>
  );
}

const markOf = (decision: Decision, answered: Decision | undefined) =>
  decision === answered ? (decision.because === undefined ? 'found' : 'right line') : undefined;
