import { useMemo } from 'react';
import { findDivergence } from '../../features/cluster-lab/compare.ts';
import type { Two } from '../../features/cluster-lab/lab.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { nameOf } from './LabPicture.tsx';
import type { LabController } from './useLab.ts';
import { Button, ButtonPair } from '../ui/Button.tsx';
import styles from './Lab.module.css';

interface FuturesProps {
  readonly futures: Two;
  /** The frames of the future that is shown, and of the other one. */
  readonly frames: IndexedTrace;
  readonly other: IndexedTrace | null;
  readonly goTo: (event: number) => void;
  readonly controller: LabController;
}

/** Shows where two futures differ, and lets the reader switch between them or keep one. */
export function Futures({ futures, frames, other, goTo, controller }: FuturesProps) {
  const { from, shown } = futures;
  const parting = useMemo(() => {
    if (other === null) return null;
    const [first, second] = shown === 'first' ? [frames, other] : [other, frames];
    return findDivergence(first, second, from.event);
  }, [frames, other, shown, from.event]);
  return (
    <div className={styles.futures}>
      <ButtonPair role="group" aria-label="Compared runs">
        {(['first', 'second'] as const).map((which) => (
          <Button key={which} aria-pressed={shown === which} onClick={() => controller.show(which)}>
            {nameOf[which]}
          </Button>
        ))}
      </ButtonPair>
      <Button onClick={controller.keep}>Keep only this run</Button>
      <p>
        {parting ? (
          <>
            {parting.sentence}{' '}
            <Button look="link" onClick={() => goTo(parting.event)}>
              Go to the first difference
            </Button>
          </>
        ) : (
          'The two runs are identical so far.'
        )}
      </p>
    </div>
  );
}
