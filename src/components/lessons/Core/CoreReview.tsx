import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import { parseCardHash } from '../../../features/course/card-link.ts';
import { coreReviewPath } from '../../../features/course/core-module-constants.ts';
import { nextStep } from '../../../features/course/course-path.ts';
import { coreReviewCards, scoredSituations } from '../../../features/course/core-review.ts';
import type { CoreReviewCard } from '../../review/CoreReviewCard.tsx';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { ButtonLink } from '../../ui/ButtonLink.tsx';
import { useFocusRecovery } from '../../ui/useFocusRecovery.ts';
import { LessonsToReread } from './LessonsToReread.tsx';
import { saveCoreReviewAnswer, useCoreReviewResult } from '../../progress/useCoreReviewResult.ts';
import { coreSteps } from '../../progress/course-data.ts';
import styles from './CoreResults.module.css';

interface Round {
  readonly Card: typeof CoreReviewCard;
  /** The current card, and those after it. */
  readonly cards: readonly string[];
  /** Whether a link from a team's results opened the card. */
  readonly isLinked: boolean;
}

/** The core module's final review. Every answer is stored, so the learner can leave to reread a lesson and resume. */
export function CoreReview() {
  const { cards, correct, missed, unanswered } = useCoreReviewResult();
  // The score from version 1.1 doesn't include the situations.
  const added = scoredSituations.filter((card) => !cards.includes(card));
  const total = cards.length;
  const next = nextStep(coreSteps, coreReviewPath)!;
  const [round, setRound] = useState<Round>();
  const id = round?.cards[0];
  const container = useRef<HTMLDivElement>(null);
  useFocusRecovery(container);
  // After a long card, the top of the next one would be above the screen.
  useLayoutEffect(() => {
    if (round) container.current!.scrollIntoView();
  }, [round]);

  const start = (cards: readonly string[], isLinked = false) =>
    import(/* webpackChunkName: "lockstep-core-review" */ '../../review/CoreReviewCard.tsx').then(
      ({ CoreReviewCard }) => setRound({ Card: CoreReviewCard, cards, isLinked }),
      // chunk-load-recovery.ts offers a reload.
      () => {},
    );
  const linked = parseCardHash(useLocation().hash, coreReviewCards)?.card;
  useEffect(() => {
    if (linked) void start([linked], true);
  }, [linked]);

  return (
    <div ref={container} className={styles.review}>
      {round && id !== undefined ? (
        <round.Card
          key={id}
          id={id}
          position={
            cards.includes(id)
              ? `Card ${cards.indexOf(id) + 1} of ${total}`
              : `New card ${added.indexOf(id) + 1} of ${added.length}`
          }
          nextLabel={round.cards.length > 1 ? 'Next card' : 'See your score'}
          onAnswered={(right) => saveCoreReviewAnswer(id, right)}
          onNext={() => setRound({ ...round, cards: round.cards.slice(1) })}
          {...(round.isLinked && {
            position: `Card ${coreReviewCards.indexOf(id) + 1} of ${coreReviewCards.length}, not scored`,
            nextLabel: 'Close the card',
            onAnswered: () => {},
          })}
        />
      ) : (
        <>
          <div className={styles.status}>
            <p id="review-status">
              {unanswered.length === 0 ? (
                <>
                  <b>
                    Your score is {correct.length} of {total}.
                  </b>{' '}
                  It counts your first answer to each card, so trying again doesn’t change it.
                </>
              ) : (
                <>
                  <b>
                    {unanswered.length === total
                      ? `There are ${total} cards.`
                      : `You’ve answered ${total - unanswered.length} of ${total} cards.`}
                  </b>{' '}
                  Your score counts your first answer to each. The cards reveal solutions, so finish the
                  exercises first.
                </>
              )}
            </p>
            {unanswered.length > 0 ? (
              <Button variant="primary" data-next onClick={() => void start(unanswered)}>
                {unanswered.length === total ? 'Start the review' : 'Continue the review'}
              </Button>
            ) : (
              <ButtonRow>
                <ButtonLink variant="primary" data-next aria-describedby="review-status" to={next.path}>
                  Next: {next.title}
                </ButtonLink>
                {missed.length > 0 && (
                  <Button onClick={() => void start(missed)}>Try the missed cards again</Button>
                )}
                {added.length > 0 && (
                  <Button onClick={() => void start(added)}>Try the new cards, unscored</Button>
                )}
              </ButtonRow>
            )}
            <noscript>
              <p>The review needs JavaScript.</p>
            </noscript>
          </div>
          <LessonsToReread missed={missed} />
        </>
      )}
    </div>
  );
}
