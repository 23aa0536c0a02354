import { useEffect, useState } from 'react';
import { huntNamed } from '../../systems/raft/hunts/hunts.ts';
import { minimizeSolution, describeMinimization } from '../../systems/raft/hunts/minimize.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import styles from './ShorterScenarioNotice.module.css';

interface ShorterScenarioNoticeProps {
  readonly exercise: ExerciseId;
  /** The scenario that solved the bug hunt. */
  readonly text: string;
}

/**
 * Reports whether a shorter scenario also solves the bug hunt. The search yields after each attempt, so the
 * page stays responsive.
 */
export default function ShorterScenarioNotice({ exercise, text }: ShorterScenarioNoticeProps) {
  const [message, setMessage] = useState<string>();
  useEffect(() => {
    const steps = minimizeSolution(huntNamed(exercise.split('/')[1]!), text);
    let timer: ReturnType<typeof setTimeout>;
    const advance = () => {
      const step = steps.next();
      if (!step.done) timer = setTimeout(advance);
      else setMessage(step.value ? describeMinimization(step.value) : undefined);
    };
    timer = setTimeout(advance);
    return () => clearTimeout(timer);
  }, [exercise, text]);
  return <p className={styles.moves}>{message}</p>;
}
