import { useId, useState } from 'react';
import { testSentence } from '../../grading/verdict/explain-failure.ts';
import { Button } from '../ui/Button.tsx';
import styles from './FeedbackPanel.module.css';

/** A longer list would push the explanation out of view. */
const maxNames = 5;

interface OtherFailuresProps {
  /** The names of all failed tests. */
  readonly failed: readonly string[];
  /** The one that the result pane shows. */
  readonly test: string;
  readonly onSelect: (test: string) => void;
}

/** Names the other failed tests, because the first one isn't always about the rule that the code breaks. */
export function OtherFailures({ failed, test, onSelect }: OtherFailuresProps) {
  const label = useId();
  const [showsAll, setShowsAll] = useState(false);
  const others = failed.filter((name) => name !== test);
  if (others.length === 0) return null;
  const isLong = others.length > maxNames;
  return (
    <div className={styles.others} data-fit>
      <p>
        <span id={label}>Also failing</span>
        {isLong && (
          <Button variant="link" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? 'Show fewer' : `Show all ${others.length}`}
          </Button>
        )}
      </p>
      <ul className="clean-list" aria-labelledby={label}>
        {(showsAll ? others : others.slice(0, maxNames)).map((name) => (
          <li key={name}>
            <Button variant="link" onClick={() => onSelect(name)}>
              {testSentence(name)}
            </Button>
          </li>
        ))}
      </ul>
    </div>
  );
}
