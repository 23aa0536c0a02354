import Link from '@docusaurus/Link';
import type { NextStep } from '../../features/course/progress-overview.ts';
import styles from './ContinueLink.module.css';

const verbs = { begin: 'Begin', resume: 'Resume', next: 'Next' } as const;

/**
 * One link to where the learner continues. Whatever its text, it has the size that `Begin` had before the progress
 * was read.
 */
export function GoOn({ step }: { step: Exclude<NextStep, { kind: 'done' }> }) {
  return (
    <Link className={styles.goOn} to={step.path}>
      <span className={styles.verb}>
        {verbs[step.kind]}
        <span className={styles.heard}>:</span>
      </span>
      <span className={styles.title}>{step.title}</span>
    </Link>
  );
}
