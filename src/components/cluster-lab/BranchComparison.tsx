import { useMemo } from 'react';
import { findDivergence } from '../../features/cluster-lab/run-divergence.ts';
import type { ForkedBranches } from '../../features/cluster-lab/lab-state.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import type { LabController } from './useLabController.ts';
import { Button, ButtonRow, JoinedButtonPair } from '../ui/Button.tsx';
import styles from './Lab.module.css';

const branchLabels = { first: 'Original run', second: 'Changed run' };

interface BranchComparisonProps {
  readonly branches: ForkedBranches;
  /** The traces of the branch that is shown, and of the other one. */
  readonly indexedTrace: IndexedTrace;
  readonly other: IndexedTrace | null;
  readonly goTo: (event: number) => void;
  readonly controller: LabController;
}

/** Shows where two branches of a run diverge, and lets the reader switch between them or keep one. */
export function BranchComparison({ branches, indexedTrace, other, goTo, controller }: BranchComparisonProps) {
  const { from, shown } = branches;
  const divergence = useMemo(() => {
    if (other === null) return null;
    const [first, second] = shown === 'first' ? [indexedTrace, other] : [other, indexedTrace];
    return findDivergence(first, second, from.event);
  }, [indexedTrace, other, shown, from.event]);
  return (
    <ButtonRow className={styles.futures}>
      <JoinedButtonPair role="group" aria-label="Compared runs">
        {(['first', 'second'] as const).map((which) => (
          <Button key={which} aria-pressed={shown === which} onClick={() => controller.show(which)}>
            {branchLabels[which]}
          </Button>
        ))}
      </JoinedButtonPair>
      <Button onClick={controller.keep}>Keep only this run</Button>
      <p>
        {divergence ? (
          <>
            {divergence.description}{' '}
            <Button variant="link" onClick={() => goTo(divergence.event)}>
              Go to the first difference
            </Button>
          </>
        ) : (
          'The two runs are identical so far.'
        )}
      </p>
    </ButtonRow>
  );
}
