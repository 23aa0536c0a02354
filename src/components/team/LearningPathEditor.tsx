import { useEffect, useState } from 'react';
import Link from '@docusaurus/Link';
import { useHistory, useLocation } from '@docusaurus/router';
import useIsBrowser from '@docusaurus/useIsBrowser';
import type { LessonSummary } from '../../features/course/catalogue-types-and-paths.ts';
import {
  learningPathHash,
  readLearningPathHash,
  paymentsLearningPath,
} from '../../features/team/learning-path.ts';
import { Button, ButtonRow, Select } from '../ui/Button.tsx';
import { CopyLinkStatus, copyLink, type CopyLinkResult } from '../ui/CopyLinkStatus.tsx';
import styles from './Team.module.css';

/** An editable list of lessons to share with a team. The list is stored in the URL hash. */
export function LearningPathEditor({ lessons }: { readonly lessons: readonly LessonSummary[] }) {
  const history = useHistory();
  const { hash, pathname } = useLocation();
  const [copied, setCopied] = useState<CopyLinkResult>();
  // The hash isn't available during server rendering.
  const linked = readLearningPathHash(useIsBrowser() ? hash : '', lessons);
  const { known: names, missing } = linked ?? { known: paymentsLearningPath, missing: 0 };
  useEffect(() => {
    // Only on mount, because every edit of the list changes the hash too.
    if (readLearningPathHash(window.location.hash, lessons))
      document.getElementById('path')!.scrollIntoView();
  }, [lessons]);
  const chosen = names.flatMap((name) => lessons.find(({ path }) => path === `/${name}/`) ?? []);
  const minutes = chosen.reduce((sum, lesson) => sum + lesson.minutes, 0);
  const change = (names: readonly string[]) => {
    history.replace({ pathname, hash: learningPathHash(names) });
    setCopied(undefined);
  };
  return (
    <section id="path" className={styles.section}>
      <h2>Share a learning path</h2>
      <p>
        {chosen.length === 0
          ? 'Add a lesson to start a learning path.'
          : `${chosen.length} ${chosen.length === 1 ? 'lesson' : 'lessons'}, about ${minutes < 90 ? `${minutes} minutes` : `${Math.round(minutes / 60)} hours`} with ${chosen.length === 1 ? 'its' : 'their'} exercises. Add or remove lessons, then send the link to your team.`}
      </p>
      {missing > 0 && (
        <p className={styles.problem}>
          {missing === 1 ? 'One lesson' : `${missing} lessons`} in this link couldn’t be found. The link is
          either incomplete or from another version of the course. Ask the sender for a new one.
        </p>
      )}
      <ol className={styles.path}>
        {chosen.map(({ path, title, minutes }) => (
          <li key={path}>
            <Link to={path}>{title}</Link>
            <span className={styles.soft}>{minutes} min</span>
            <Button
              look="link"
              aria-label={`remove ${title}`}
              onClick={({ currentTarget }) => {
                // This button is about to be removed, so move the focus to a neighbor.
                const { nextElementSibling, previousElementSibling } = currentTarget.closest('li')!;
                (nextElementSibling ?? previousElementSibling)?.querySelector('button')?.focus();
                change(names.filter((name) => path !== `/${name}/`));
              }}
            >
              remove
            </Button>
          </li>
        ))}
      </ol>
      <ButtonRow>
        <Select
          aria-label="Add a lesson"
          value=""
          onChange={({ target }) => target.value && change([...names, target.value.slice(1, -1)])}
        >
          <option value="">Add a lesson</option>
          {lessons
            .filter((lesson) => !chosen.includes(lesson))
            .map(({ path, title }) => (
              <option key={path} value={path}>
                {title}
              </option>
            ))}
        </Select>
        <Button
          look="primary"
          disabled={chosen.length === 0}
          onClick={() =>
            void copyLink(
              () => Promise.resolve(pathname + learningPathHash(names)),
              'this learning path',
            ).then(setCopied)
          }
        >
          Copy the link
        </Button>
      </ButtonRow>
      <CopyLinkStatus copied={copied} label="Link to the learning path" />
    </section>
  );
}
