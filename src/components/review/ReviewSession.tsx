import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import Link from '@docusaurus/Link';
import { useLocation } from '@docusaurus/router';
import data from '@generated/lockstep-review/default/decks.lazy.json';
import { isCardHash, parseCardHash } from '../../features/course/card-link.ts';
import { exerciseIdOfCard, isGeneratedQuestion, type ReviewDeck } from '../../features/review/card.ts';
import { questionGenerators } from '../../features/review/question-generators.ts';
import { pickSessionCards } from '../../features/review/schedule.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { sharedVersionedStore } from '../../features/progress/read-progress.ts';
import { readReviews, reviewKey, saveReview } from '../../features/progress/review-attempts.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { ButtonLink } from '../ui/ButtonLink.tsx';
import { Notice } from '../ui/Notice.tsx';
import { useFocusRecovery } from '../ui/useFocusRecovery.ts';
import { CodeReviewCard } from './CodeReviewCard.tsx';
import { QuestionCard } from './QuestionCard.tsx';
import styles from './Review.module.css';

const decks = data as readonly ReviewDeck[];
const cardIds = decks.flatMap(({ cards }) => cards.map(({ id }) => id));
const allCardIds = [...cardIds, ...questionGenerators.map(({ id }) => id)];
const session = `review-${Math.random().toString(36).slice(2, 10)}`;

interface ReviewSessionProps {
  /** A code review card reveals an exercise's solution, so it's available only once that is solved. */
  readonly solved: readonly ExerciseId[];
  /**
   * Exercises whose lesson the learner has visited. That's enough for question cards, which reveal no code.
   */
  readonly visited: readonly ExerciseId[];
}

interface Round {
  readonly cards: readonly string[];
  readonly seed: number;
  readonly results: readonly boolean[];
  readonly index: number;
}

const startRound = (cards: readonly string[], seed = Date.now() % 1_000_000): Round => ({
  cards,
  seed,
  results: [],
  index: 0,
});

/** A review session: up to five cards on topics that the learner has visited, or the card in the URL hash. */
export default function ReviewSession({ solved, visited }: ReviewSessionProps) {
  const { hash } = useLocation();
  const availableIds = allCardIds
    .filter(
      (card) =>
        (isGeneratedQuestion(card) ? visited : solved).includes(exerciseIdOfCard(card)) ||
        // A card that was reviewed before stays on its schedule, even if its lesson no longer counts as
        // visited.
        sharedVersionedStore().names(reviewKey(card)).length > 0,
    )
    .join('\n');
  const choose = useCallback(
    () =>
      pickSessionCards(
        availableIds.split('\n').filter(Boolean),
        readReviews(sharedVersionedStore()),
        Date.now(),
      ),
    [availableIds],
  );
  const [round, setRound] = useState<Round>(() => startRound([]));
  const previousHash = useRef(hash);
  useEffect(() => {
    const isSameHash = previousHash.current === hash;
    previousHash.current = hash;
    const linked = parseCardHash(hash, allCardIds);
    if (!linked) {
      const next = startRound(choose());
      // Work in another tab changes `choose`, which must not restart a round that has answers.
      return setRound((round) => (isSameHash && round.results.length > 0 ? round : next));
    }
    // Answering a linked card changes `choose`, which must not restart its round and discard the result.
    setRound((round) =>
      round.cards.join() === linked.card && (linked.seed ?? round.seed) === round.seed
        ? round
        : startRound([linked.card], linked.seed),
    );
  }, [hash, choose]);
  const container = useRef<HTMLDivElement>(null);
  useFocusRecovery(container);

  const { cards, seed, results, index } = round;
  // After a long card, the next one or the score would be above the screen.
  useLayoutEffect(() => void scrollTo(0, 0), [cards, index]);
  const id = cards[index];
  const deck = decks.find(({ exercise }) => id !== undefined && exercise === exerciseIdOfCard(id));
  if (id === undefined || !deck)
    return (
      <div ref={container}>
        <RoundSummary
          results={results}
          hasCards={availableIds !== ''}
          remaining={choose()}
          onMore={(cards) => setRound(startRound(cards))}
        />
      </div>
    );
  const card = deck.cards.find((card) => card.id === id);
  const kind = questionGenerators.find((kind) => kind.id === id);
  const props = {
    deck,
    onAnswered(right: boolean) {
      saveReview(sharedVersionedStore(), session, id, { right, at: Date.now() });
      setRound((round) => ({ ...round, results: [...round.results, right] }));
    },
    onNext: () => setRound((round) => ({ ...round, index: round.index + 1 })),
    nextLabel: index + 1 < cards.length ? 'Next card' : 'Finish',
  };
  return (
    <div ref={container}>
      {isCardHash(hash) && !parseCardHash(hash, allCardIds) && (
        <Notice role="status">
          The linked card isn’t in this version of the course, so you’re seeing other cards instead.
        </Notice>
      )}
      <p className={styles.place}>
        {cards.length > 1 ? `Card ${index + 1} of ${cards.length}` : 'One card'} · {deck.title}
      </p>
      {card && <CodeReviewCard key={id} card={card} {...props} />}
      {kind && <QuestionCard key={id} kind={kind} seed={seed + index} {...props} />}
    </div>
  );
}

interface RoundSummaryProps {
  readonly results: readonly boolean[];
  readonly hasCards: boolean;
  readonly remaining: readonly string[];
  readonly onMore: (cards: readonly string[]) => void;
}

/** Shown when there is no current card: before the first one, and after the last. */
function RoundSummary({ results, hasCards, remaining, onMore }: RoundSummaryProps) {
  const right = results.filter(Boolean).length;
  return (
    <div role="status">
      {results.length > 0 && (
        <p className={styles.verdict}>
          You answered {right} of {results.length} correctly.
          {right < results.length && ' The cards you missed will be due again tomorrow.'}
        </p>
      )}
      {!hasCards ? (
        <>
          <p>
            Review helps you remember what you’ve learned. Each round has up to five cards and takes about
            three minutes. A card shows either a code change to approve or reject, or a short question. Cards
            that you miss are due again the next day, and the others at growing intervals.
          </p>
          <p>
            You don’t have any cards yet. Reading a lesson can add questions, and solving an exercise can add
            code changes. <Link to="/core-module/">Start with the core module</Link>, or{' '}
            <Link to="/progress/">choose an exercise</Link>.
          </p>
        </>
      ) : remaining.length === 0 ? (
        <p>
          No cards are due today. <Link to="/progress/">See your progress</Link>
        </p>
      ) : (
        <ButtonRow>
          <Button variant="primary" data-next onClick={() => onMore(remaining)}>
            {remaining.length === 1 ? 'One more card' : `${remaining.length} more cards`}
          </Button>
          <ButtonLink to="/progress/">See your progress</ButtonLink>
        </ButtonRow>
      )}
    </div>
  );
}
