import Link from '@docusaurus/Link';
import type { SuggestedCourseStep } from '../../features/course/progress-overview.ts';
import styles from './ContinueLink.module.css';

const verbs = { begin: 'Begin', resume: 'Resume', next: 'Next' } as const;

/**
 * A link to the learner's next step. Its size doesn't depend on its text, so the layout doesn't shift when
 * progress loads.
 */
export function ContinueLink({
  step,
  onClick,
}: {
  step: Exclude<SuggestedCourseStep, { kind: 'done' }>;
  onClick?: () => void;
}) {
  return (
    <Link className={styles.goOn} to={step.path} onClick={onClick}>
      <span className={styles.verb}>
        {verbs[step.kind]}
        <span className={styles.screenReaderOnly}>:</span>
      </span>
      <span className={styles.title}>{step.title}</span>
    </Link>
  );
}
