import { useState } from 'react';
import { exerciseSystemOf, scenarioOf } from '../../systems/harness/index.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { Button } from '../ui/Button.tsx';
import { Checkbox } from '../ui/Checkbox.tsx';
import styles from './SolutionSimulation.module.css';

interface ExtraFaultsPickerProps {
  readonly exercise: ExerciseId;
  readonly onChange: (scenario: string) => void;
}

/** Lets the learner turn on more faults, or change the seed, after solving an exercise. */
export default function ExtraFaultsPicker({ exercise, onChange }: ExtraFaultsPickerProps) {
  const system = exerciseSystemOf(exercise);
  const [on, setEnabled] = useState(() => system.faults.map(({ on }) => on === true));
  const [seed, setSeed] = useState(0);
  const change = (on: readonly boolean[], seed: number) => {
    setEnabled([...on]);
    setSeed(seed);
    const scenario = scenarioOf(system, on);
    // At first, the scenario keeps its own seed.
    onChange(seed === 0 ? scenario : scenario.replace(/^seed \d+/m, `seed ${seed}`));
  };
  return (
    <details className={styles.harder}>
      <summary>Inject more faults</summary>
      <fieldset>
        <legend>Faults</legend>
        {system.faults.map(({ name }, index) => (
          <Checkbox
            key={name}
            checked={on[index]!}
            onChange={(checked) => change(on.with(index, checked), seed)}
          >
            {name}
          </Checkbox>
        ))}
      </fieldset>
      <Button onClick={() => change(on, seed + 1)}>Try another seed</Button>
    </details>
  );
}
