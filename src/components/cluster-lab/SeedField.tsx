import { useEffect, useId, useState } from 'react';
import { Button } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import type { LabController } from './useLabController.ts';
import styles from './Lab.module.css';

/** A labeled field for the seed. A valid seed reruns the same script. Until there is one, the run keeps the last. */
export function SeedField({ seed, retry }: { seed: number } & Pick<LabController, 'retry'>) {
  const [typed, setTyped] = useState(String(seed));
  const [id, problem] = [useId(), useId()];
  const isSeed = parseSeed(typed) !== undefined;
  useEffect(() => setTyped((typed) => (parseSeed(typed) === seed ? typed : String(seed))), [seed]);
  return (
    <>
      <label htmlFor={id}>Seed</label>
      <span>
        <Field
          id={id}
          type="number"
          min={0}
          step={1}
          value={typed}
          aria-invalid={!isSeed}
          aria-describedby={isSeed ? undefined : problem}
          onChange={({ currentTarget: { value } }) => {
            setTyped(value);
            const next = parseSeed(value);
            if (next !== undefined) retry({ seed: next });
          }}
        />{' '}
        <Button onClick={() => retry({ seed: seed + 1 })}>Next</Button>
        {!isSeed && (
          <span id={problem} role="alert" className={styles.problem}>
            The seed must be a whole number, 0 or more. Until you enter one, the run keeps seed {seed}.
          </span>
        )}
      </span>
    </>
  );
}

const parseSeed = (text: string): number | undefined => {
  const seed = /^\d+$/.test(text) ? Number(text) : NaN;
  return Number.isSafeInteger(seed) ? seed : undefined;
};
