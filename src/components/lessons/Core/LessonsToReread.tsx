import Link from '@docusaurus/Link';
import { useDocsVersion } from '@docusaurus/plugin-content-docs/client';
import { exerciseIdOfCard } from '../../../features/review/card.ts';
import { useExercises } from '../../progress/useCourseOverview.ts';

/** Links to the lessons of the review cards that the learner missed. */
export function LessonsToReread({ missed }: { readonly missed: readonly string[] }) {
  const { docs } = useDocsVersion();
  const lessons = useExercises()
    .filter(({ id }) => missed.some((card) => exerciseIdOfCard(card) === id))
    .map(({ lesson }) => lesson);
  if (lessons.length === 0) return null;
  return (
    <>
      <p>These lessons explain the cards that you missed:</p>
      <ul>
        {[...new Set(lessons)].map((path) => (
          <li key={path}>
            <Link to={path}>{docs[`${path.slice(1)}index`]!.title}</Link>
          </li>
        ))}
      </ul>
    </>
  );
}
