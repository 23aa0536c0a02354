import { useState } from 'react';
import Link from '@docusaurus/Link';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { quizHash } from '../../features/team/pre-post-quiz.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { CopyLinkStatus, copyLink, type CopyLinkResult } from '../ui/CopyLinkStatus.tsx';
import styles from './Team.module.css';

/** Links to a ten-question quiz, and to a second version with different numbers for some weeks later. */
export function QuizLinks() {
  const page = useBaseUrl('/review/');
  const [copied, setCopied] = useState<CopyLinkResult>();
  const copy = (time: 'before' | 'after') =>
    void copyLink(() => Promise.resolve(page + quizHash(time)), 'the same quiz').then(setCopied);
  return (
    <section id="before-and-after" className={styles.section}>
      <h2>Before-and-after quiz</h2>
      <p>
        Measure what your team has learned with a ten-question quiz that takes about ten minutes. Everyone
        takes{' '}
        <Link to={`/review/${quizHash('before')}`} data-noBrokenLinkCheck>
          the first quiz
        </Link>{' '}
        before you start, and{' '}
        <Link to={`/review/${quizHash('after')}`} data-noBrokenLinkCheck>
          the second quiz
        </Link>{' '}
        eight weeks later. It asks the same kinds of questions with different numbers. Team files include both
        results, and “Plan a study session” compares them.
      </p>
      <ButtonRow>
        <Button onClick={() => copy('before')}>Copy link to the first quiz</Button>
        <Button onClick={() => copy('after')}>Copy link to the second quiz</Button>
      </ButtonRow>
      <CopyLinkStatus copied={copied} label="Link to the quiz" />
    </section>
  );
}
