import { useState } from 'react';
import { answerSystemOf, scenarioOf } from '../../systems/harness/index.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { Button } from '../ui/Button.tsx';
import { Checkbox } from '../ui/Checkbox.tsx';
import styles from './AnswerRun.module.css';
import { withSeed } from './useSharedRun.ts';

interface HarderProps {
  readonly exercise: ExerciseId;
  readonly onChange: (scenario: string) => void;
}

/** The faults of a system, for code that has survived the usual ones. */
export function Harder({ exercise, onChange }: HarderProps) {
  const system = answerSystemOf(exercise);
  const [on, setOn] = useState(() => system.faults.map(({ on }) => on === true));
  const [seed, setSeed] = useState(0);
  const change = (on: readonly boolean[], seed: number) => {
    setOn([...on]);
    setSeed(seed);
    onChange(withSeed(scenarioOf(system, on), seed));
  };
  return (
    <details className={styles.harder}>
      <summary>Inject more faults</summary>
      <fieldset>
        <legend>Faults</legend>
        {system.faults.map(({ name }, nth) => (
          <Checkbox key={name} checked={on[nth]!} onChange={(checked) => change(on.with(nth, checked), seed)}>
            {name}
          </Checkbox>
        ))}
      </fieldset>
      <Button onClick={() => change(on, seed + 1)}>Try another seed</Button>
    </details>
  );
}
