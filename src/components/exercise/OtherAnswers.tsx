import type { ChangedFunction, OtherAnswer } from '../../features/exercise/load-exercise.ts';
import { StaticCode } from '../editor/code/StaticCode.tsx';
import { WithCode } from '../ui/WithCode.tsx';
import styles from './OtherAnswers.module.css';

interface OtherAnswersProps {
  readonly others: readonly OtherAnswer[];
}

/** Right answers that differ from the reference: why each is right, and then its code. */
export function OtherAnswers({ others }: OtherAnswersProps) {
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
              <strong>It {does}.</strong> This is correct because <WithCode text={because} />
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

/** The marks are only visible, so the name says where they are. */
const labelOf = ({ name, changed }: ChangedFunction): string =>
  `${name}, which differs from the reference solution on ${changed.length === 1 ? 'line' : 'lines'} ${changed.join(', ')}`;
