import type { FunctionWithChangedLines, AlternativeSolution } from '../../features/exercise/load-exercise.ts';
import { StaticCode } from '../editor/code/StaticCode.tsx';
import { TextWithCode } from '../ui/TextWithCode.tsx';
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
      <ul>
        {others.map(({ does, because, functions }) => (
          <li key={does}>
            <p>
              <strong>It {does}.</strong> This is correct because <TextWithCode text={because} />
            </p>
            {functions.map((each) => (
              <StaticCode
                key={each.name}
                code={each.code}
                label={labelOf(each)}
                marked={each.changed}
                wraps
              />
            ))}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Screen readers don't announce the highlights, so the label lists the lines. */
const labelOf = ({ name, changed }: FunctionWithChangedLines): string =>
  `${name}, which differs from the reference solution on ${changed.length === 1 ? 'line' : 'lines'} ${changed.join(', ')}`;
