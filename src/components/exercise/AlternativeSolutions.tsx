import type { AlternativeSolution } from '../../features/exercise/load-exercise.ts';
import { TextWithCode } from '../ui/TextWithCode.tsx';
import { MarkedSolution } from './SolutionPanel.tsx';
import styles from './AlternativeSolutions.module.css';

interface AlternativeSolutionsProps {
  readonly others: readonly AlternativeSolution[];
}

/** Lists correct solutions that differ from the reference, each with an explanation and its code. */
export function AlternativeSolutions({ others }: AlternativeSolutionsProps) {
  if (others.length === 0) return null;
  return (
    <details className={styles.others}>
      <summary>
        {others.length === 1 ? 'Another correct solution' : `${others.length} other correct solutions`}
      </summary>
      <ul className="clean-list">
        {others.map(({ behavior, reason, ...listing }) => (
          <li key={behavior}>
            <p>
              <strong>It {behavior}.</strong> This is correct because <TextWithCode text={reason} />
            </p>
            <MarkedSolution {...listing} />
          </li>
        ))}
      </ul>
    </details>
  );
}
