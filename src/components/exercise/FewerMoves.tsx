import { useEffect, useState } from 'react';
import { huntNamed } from '../../systems/raft/hunts/hunts.ts';
import { minimizeSolution, describeMinimization } from '../../systems/raft/hunts/minimize.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import styles from './FewerMoves.module.css';

interface FewerMovesProps {
  readonly exercise: ExerciseId;
  /** The scenario that solved the hunt. */
  readonly text: string;
}

/** Says whether fewer moves would have solved a hunt. The search pauses after each attempt, so the page stays responsive. */
export function FewerMoves({ exercise, text }: FewerMovesProps) {
  const [told, setTold] = useState<string>();
  useEffect(() => {
    const steps = minimizeSolution(huntNamed(exercise.split('/')[1]!), text);
    let timer: ReturnType<typeof setTimeout>;
    const goOn = () => {
      const step = steps.next();
      if (!step.done) timer = setTimeout(goOn);
      else setTold(step.value ? describeMinimization(step.value) : undefined);
    };
    timer = setTimeout(goOn);
    return () => clearTimeout(timer);
  }, [exercise, text]);
  return <p className={styles.moves}>{told}</p>;
}
