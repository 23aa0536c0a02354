import { useId } from 'react';
import { SeedInput } from '../figures/inspector/SeedInput.tsx';
import { Button } from '../ui/Button.tsx';
import type { LabController } from './useLabController.ts';

/** A labeled field for the seed. Changing it reruns the same script. */
export function SeedField({ seed, retry }: { seed: number } & Pick<LabController, 'retry'>) {
  const id = useId();
  return (
    <>
      <label htmlFor={id}>Seed</label>
      <span>
        <SeedInput id={id} seed={seed} onSeed={(seed) => retry({ seed })}>
          <Button onClick={() => retry({ seed: seed + 1 })}>Next</Button>
        </SeedInput>
      </span>
    </>
  );
}
