/** The parts of the core module's completion page that depend on the learner's progress. */
import { useState, useSyncExternalStore } from 'react';
import Link from '@docusaurus/Link';
import { exercisePath } from '../../../features/course/catalogue-types-and-paths.ts';
import { coreSubjects } from '../../../features/course/core-module.ts';
import { learnerSummary } from '../../../features/course/core-results.ts';
import {
  coreReviewCards,
  describeReviewScore,
  subjectOfCard,
  type FirstAnswers,
} from '../../../features/course/core-review.ts';
import { countSolved, describeSolvedCount } from '../../../features/course/progress-overview.ts';
import { emptyProgress, toProgressFile } from '../../../features/progress/progress-file.ts';
import { progressStore } from '../../../features/progress/progress-store.ts';
import { subscribeToProgress } from '../../../features/progress/subscribe-to-progress.ts';
import { downloadProgress } from '../../progress/History/downloadProgress.ts';
import { NameField } from '../../progress/NameField.tsx';
import { useCoreExercises, useSuggestedCoreStep } from '../../progress/usePath.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { ButtonLink } from '../../ui/ButtonLink.tsx';
import { saveAsFile } from '../../ui/saveAsFile.ts';
import { Table } from '../Table.tsx';
import { LessonsToReread } from './LessonsToReread.tsx';
import { useCoreReviewResult } from '../../progress/useCoreReviewResult.ts';
import styles from './CoreResults.module.css';

/** Says whether the module is complete, and links to what's left if it isn't. */
export function CompletionStatus() {
  const exercises = useCoreExercises();
  const review = useCoreReviewResult();
  const step = useSuggestedCoreStep();
  const isComplete = countSolved(exercises) === exercises.length && review.unanswered.length === 0;
  return (
    <div className={styles.status}>
      <p>
        <b>{isComplete ? 'You’ve completed the core module.' : 'You haven’t finished the module yet.'}</b>
        <br />
        {describeSolvedCount(exercises)}.
        <br />
        {coreReviewCards.length > 0 &&
          `Final review: ${describeReviewScore(review)}${review.unanswered.length === 0 ? ' correct' : ''}.`}
      </p>
      <ButtonLink variant="primary" to={isComplete ? '#share-your-results' : step.path}>
        {isComplete ? 'Share your results' : `Continue: ${step.title}`}
      </ButtonLink>
      <noscript>
        <p>Showing your results requires JavaScript, because they’re stored in this browser.</p>
      </noscript>
    </div>
  );
}

/** How the learner did on a subject's cards. */
function describeAnswers(subject: string, { cards, correct, unanswered }: FirstAnswers): string {
  const count = (some: readonly string[]) => some.filter((card) => subjectOfCard(card) === subject).length;
  if (count(cards) === 0) return 'no card';
  if (count(unanswered) === 0) return `${count(correct)} of ${count(cards)} correct`;
  return count(unanswered) === count(cards) ? 'unanswered' : 'unfinished';
}

export function ResultsBySubject() {
  const exercises = useCoreExercises();
  const review = useCoreReviewResult();
  // On an owner's path, a situation's subject can have no exercise.
  const titles = new Set([...coreSubjects.map(({ title }) => title), ...review.cards.map(subjectOfCard)]);
  return (
    <>
      <Table>
        <thead>
          <tr>
            <th scope="col">Subject</th>
            <th scope="col">Exercises</th>
            <th scope="col">Final review</th>
          </tr>
        </thead>
        <tbody className={styles.subjects}>
          {[...titles].map((title) => {
            const subject = coreSubjects.find((each) => each.title === title);
            const own = exercises.filter(({ id }) => subject?.exercises.includes(id));
            const unsolved = own.find(({ status }) => status.kind !== 'solved');
            const solved = subject ? `${countSolved(own)} of ${own.length} solved` : 'no exercise';
            return (
              <tr key={title}>
                <th scope="row">{title}</th>
                <td>{unsolved ? <Link to={exercisePath(unsolved.id)}>{solved}</Link> : solved}</td>
                <td>{describeAnswers(title, review)}</td>
              </tr>
            );
          })}
        </tbody>
      </Table>
      <LessonsToReread missed={review.missed} />
    </>
  );
}

export function ShareResults() {
  const summary = useSyncExternalStore(
    subscribeToProgress,
    () => learnerSummary(progressStore().exportProgress()),
    () => learnerSummary(toProgressFile(emptyProgress, 0)),
  );
  const [status, setStatus] = useState('');
  const reportSaved = (fileName: string) => setStatus(`Saved as ${fileName}.`);
  async function copy() {
    try {
      await navigator.clipboard.writeText(summary);
      setStatus('Summary copied.');
    } catch {
      setStatus('The browser blocked access to the clipboard. Select the summary and copy it by hand.');
    }
  }
  const download = () =>
    reportSaved(
      saveAsFile({
        name: 'core-module-summary.txt',
        content: `${summary}\n`,
        type: 'text/plain;charset=utf-8',
      }),
    );
  return (
    <div className={styles.share}>
      <NameField />
      <p className={styles.summary}>{summary}</p>
      <ButtonRow>
        <Button onClick={() => void copy()}>Copy summary</Button>
        <Button onClick={download}>Download summary</Button>
        <Button onClick={() => void downloadProgress(progressStore()).then(reportSaved)}>
          Export progress
        </Button>
      </ButtonRow>
      <p role="status">{status}</p>
    </div>
  );
}
