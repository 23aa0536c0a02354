import { useEffect, useId, useState, type ReactNode } from 'react';
import { Field } from '../../ui/Field.tsx';
import styles from './SeedInput.module.css';

interface SeedInputProps {
  readonly id: string;
  readonly seed: number;
  readonly onSeed: (seed: number) => void;
  /** Shown beside the field, even while the text is not a seed. */
  readonly children: ReactNode;
}

/** A field for a run's seed. It only calls `onSeed` with valid seeds, so the run keeps the last valid one. */
export function SeedInput({ id, seed, onSeed, children }: SeedInputProps) {
  const [typed, setTyped] = useState(String(seed));
  const problem = useId();
  const isSeed = parseSeed(typed) !== undefined;
  useEffect(() => setTyped((typed) => (parseSeed(typed) === seed ? typed : String(seed))), [seed]);
  return (
    <>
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
          if (next !== undefined) onSeed(next);
        }}
      />{' '}
      {children}
      {!isSeed && (
        <span id={problem} role="alert" className={styles.problem}>
          The seed must be a whole number, 0 or more. Until you enter one, the run keeps seed {seed}.
        </span>
      )}
    </>
  );
}

const parseSeed = (text: string): number | undefined => {
  const seed = /^\d+$/.test(text) ? Number(text) : NaN;
  return Number.isSafeInteger(seed) ? seed : undefined;
};
