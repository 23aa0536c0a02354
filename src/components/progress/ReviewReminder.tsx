import { useEffect, useState } from 'react';
import Link from '@docusaurus/Link';
import { countSolved, type ChapterOverview } from '../../features/course/progress-overview.ts';
import { sharedVersionedStore } from '../../features/progress/read-progress.ts';
import { readReviews } from '../../features/progress/review-attempts.ts';

/** A link to `/review/`, with the number of cards that are due. Hidden until there is something to review. */
export function ReviewReminder({ map }: { readonly map: readonly ChapterOverview[] }) {
  const [due, setDue] = useState<readonly string[]>([]);
  useEffect(() => {
    const reviews = readReviews(sharedVersionedStore());
    if (Object.keys(reviews).length === 0) return;
    // Load the scheduler only for learners who have reviewed a card.
    Promise.all([
      import(/* webpackChunkName: "lockstep-schedule" */ '../../features/review/schedule.ts'),
      import(
        /* webpackChunkName: "lockstep-card-ids" */ '@generated/lockstep-review/default/card-ids.lazy.json'
      ),
    ]).then(
      // A card that a release has retired can't be reviewed, so it would stay due forever.
      ([{ dueCards }, { default: ids }]) =>
        setDue(dueCards(reviews, Date.now()).filter((card) => (ids as string[]).includes(card))),
      () => {},
    );
  }, []);
  // The learner can have reviewed cards of a chapter that has since been disabled.
  const exercises = map.flatMap((chapter) => chapter.exercises).filter(({ isOptional }) => !isOptional);
  const dueCount = due.filter((card) => exercises.some(({ id }) => card.startsWith(`${id}#`))).length;
  const hasSolved = countSolved(exercises) > 0;
  if (dueCount === 0 && !hasSolved) return null;
  return (
    <p>
      <Link to="/review/">
        {dueCount === 0
          ? 'Review what you’ve learned (about 3 minutes)'
          : `${dueCount === 1 ? '1 review card is' : `${dueCount} review cards are`} due`}
      </Link>
    </p>
  );
}
