import { useEffect, useState } from 'react';
import Link from '@docusaurus/Link';
import { countSolved, type ChapterOverview } from '../../features/course/progress-overview.ts';
import { pageStore } from '../../features/progress/read-progress.ts';
import { readReviews } from '../../features/progress/reviews.ts';

/** Offers the cards of `/review/` once there are some, and says how many have come back. */
export function FiveCards({ map }: { readonly map: readonly ChapterOverview[] }) {
  const [back, setBack] = useState(0);
  useEffect(() => {
    const reviews = readReviews(pageStore());
    if (Object.keys(reviews).length === 0) return;
    // The schedule is only for those who have one.
    import(/* webpackChunkName: "lockstep-schedule" */ '../../features/review/schedule.ts').then(
      ({ dueCards: cameBack }) => setBack(cameBack(reviews, Date.now()).length),
      () => {},
    );
  }, []);
  const hasSolved = map.some(({ exercises }) => countSolved(exercises) > 0);
  if (back === 0 && !hasSolved) return null;
  return (
    <p>
      <Link to="/review/">
        {back === 0
          ? 'Review what you’ve learned (about 3 minutes)'
          : `${back === 1 ? '1 review card is' : `${back} review cards are`} due`}
      </Link>
    </p>
  );
}
