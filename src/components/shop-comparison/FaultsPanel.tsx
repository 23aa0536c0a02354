import { useId } from 'react';
import { faultIds, initialFault, type FaultId } from '../../features/shop-comparison/settings.ts';
import { Button } from '../ui/Button.tsx';
import { SeedInput } from '../figures/inspector/SeedInput.tsx';
import { Panel } from '../ui/Panel.tsx';
import { FaultSwitch } from './FaultSwitch.tsx';
import styles from './ArchitectureComparison.module.css';

interface FaultsPanelProps {
  readonly faults: readonly FaultId[];
  readonly seed: number;
  readonly onToggle: (fault: FaultId) => void;
  readonly onSeed: (seed: number) => void;
}

/** The seed, and switches for the remaining faults. They apply to every architecture. */
export function FaultsPanel({ faults, seed, onToggle, onSeed }: FaultsPanelProps) {
  const id = useId();
  return (
    <Panel className={styles.settings} aria-label="Faults and seed">
      <fieldset>
        <legend>Faults to inject into all five architectures</legend>
        <div className={styles.faults}>
          {faultIds
            .filter((fault) => fault !== initialFault)
            .map((fault) => (
              <FaultSwitch key={fault} {...{ fault, faults, onToggle }} />
            ))}
        </div>
      </fieldset>
      <p className={styles.seed}>
        <label htmlFor={id}>Seed</label>
        <SeedInput id={id} seed={seed} onSeed={onSeed}>
          <Button onClick={() => onSeed(seed + 1)}>Next seed</Button>
        </SeedInput>
        <span>The seed determines the latencies, and which messages are lost, duplicated or delayed.</span>
      </p>
    </Panel>
  );
}
