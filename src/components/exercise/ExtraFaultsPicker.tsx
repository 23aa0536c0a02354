import type { SimulationRequest } from '../../features/exercise/simulate.ts';
import { scenarioOf, type RegisteredSystem } from '../../systems/harness/index.ts';
import { Button } from '../ui/Button.tsx';
import { Checkbox } from '../ui/Checkbox.tsx';
import styles from './SolutionSimulation.module.css';

interface ExtraFaultsPickerProps {
  readonly system: RegisteredSystem;
  readonly request: SimulationRequest;
  readonly onChange: (request: SimulationRequest) => void;
}

const seedLine = /^seed (\d+)/m;

/** Lets the learner select the simulation's faults, or change its seed, after solving an exercise. */
export function ExtraFaultsPicker({
  system,
  request: { kind, selection },
  onChange,
}: ExtraFaultsPickerProps) {
  const { faults, seed } = selection ?? {
    faults: system.faults.map(({ on }) => kind !== 'fault-free' && on === true),
    seed: Number(seedLine.exec(system.scenario)?.[1] ?? 1),
  };
  const change = (faults: readonly boolean[], seed: number) =>
    onChange({
      kind: 'harder',
      scenario: `seed ${seed}\n${scenarioOf(system, faults).replace(seedLine, '')}`,
      selection: { faults, seed },
    });
  // These runs have faults of their own, which the checkboxes can't describe.
  const isReplay = kind === 'counterexample' || kind === 'shared';
  return (
    <fieldset className={styles.faults}>
      <legend>{isReplay ? 'Faults for a new run' : 'Faults in this run'}</legend>
      {system.faults.map(({ name }, index) => (
        <Checkbox
          key={name}
          checked={faults[index]!}
          onChange={(checked) => change(faults.with(index, checked), seed)}
        >
          {name}
        </Checkbox>
      ))}
      <Button onClick={() => change(faults, seed + 1)}>Try another seed</Button>
    </fieldset>
  );
}
