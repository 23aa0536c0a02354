import { useCallback, useEffect, useRef, useState } from 'react';
import Link from '@docusaurus/Link';
import { useLocation } from '@docusaurus/router';
import data from '@generated/lockstep-review/default/decks.lazy.json';
import { cardIn, exerciseOf, isCardHash, isQuestion, type ReviewDeck } from '../../features/review/card.ts';
import { questionGenerators } from '../../features/review/questions.ts';
import { pickSessionCards } from '../../features/review/schedule.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { pageStore, progressReader } from '../../features/progress/read-progress.ts';
import { loadProgress } from '../../features/progress/load-progress.ts';
import { readReviews, reviewName, saveReview } from '../../features/progress/reviews.ts';
import { isQuizHash, predictionKeyOf, tenQuestions, readQuizHash, type QuizRound } from '../../features/team/ten-questions.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { ButtonLink } from '../ui/ButtonLink.tsx';
import { Notice } from '../ui/Notice.tsx';
import { useNextFocus } from '../ui/useNextFocus.ts';
import { CardView } from './CardView.tsx';
import { QuestionView } from './QuestionView.tsx';
import styles from './Review.module.css';

const decks = data as readonly ReviewDeck[];
const cardIds = decks.flatMap(({ cards }) => cards.map(({ id }) => id));
const all = [...cardIds, ...questionGenerators.map(({ id }) => id)];
const session = `review-${Math.random().toString(36).slice(2, 10)}`;

interface ReviewsProps {
  /** A card shows the code of an exercise, so it waits until that is solved. */
  readonly solved: readonly ExerciseId[];
  /** Exercises whose lesson the learner has met. A question gives no code away. */
  readonly met: readonly ExerciseId[];
}

interface Round {
  readonly cards: readonly string[];
  readonly seed: number;
  readonly results: readonly boolean[];
  readonly at: number;
  /** If a team answers the same ten questions: before it begins, or after some weeks. */
  readonly time?: QuizRound;
}

const begin = (cards: readonly string[], seed = Date.now() % 1_000_000): Round => ({
  cards,
  seed,
  results: [],
  at: 0,
});

/** The ten questions of a team, after those that the reader has answered: the first answer counts. */
function goOn(time: QuizRound, seed: number): Round {
  const given = tenQuestions.map((question) => progressReader().readPrediction(...predictionKeyOf(time, question)));
  const open = given.indexOf(undefined);
  const at = open < 0 ? given.length : open;
  return { cards: tenQuestions, seed, time, at, results: given.slice(0, at).map((each) => each === 'right') };
}

/** Five cards about what the learner has met, or the one that a link names. */
export function Reviews({ solved, met }: ReviewsProps) {
  const { hash } = useLocation();
  const known = all
    .filter(
      (card) =>
        (isQuestion(card) ? met : solved).includes(exerciseOf(card)) ||
        // It was promised to come back, wherever the learner has been since.
        pageStore().names(reviewName(card)).length > 0,
    )
    .join('\n');
  const choose = useCallback(
    () => pickSessionCards(known.split('\n').filter(Boolean), readReviews(pageStore()), Date.now()),
    [known],
  );
  const [round, setRound] = useState<Round>(() => begin([]));
  useEffect(() => {
    const team = readQuizHash(hash);
    // An answer is also a card that was met, and this must not begin anew.
    if (team) return setRound((round) => (round.time === team.time ? round : goOn(team.time, team.seed)));
    const linked = cardIn(hash, all);
    if (!linked) return setRound(begin(choose()));
    // Answering a linked card changes `choose`, which must not restart its round and discard the result.
    setRound((round) =>
      round.cards.join() === linked.card && (linked.seed ?? round.seed) === round.seed
        ? round
        : begin([linked.card], linked.seed),
    );
  }, [hash, choose]);
  const place = useRef<HTMLDivElement>(null);
  useNextFocus(place);

  const { cards, seed, results, at, time } = round;
  const id = cards[at];
  const deck = decks.find(({ exercise }) => id !== undefined && exercise === exerciseOf(id));
  if (isQuizHash(hash) && !readQuizHash(hash))
    return <Notice role="alert">This quiz link is incomplete. Ask the sender for the full link.</Notice>;
  if (id === undefined || !deck)
    return (
      <div ref={place}>
        <Between
          results={results}
          time={time}
          hasMet={known !== ''}
          more={choose()}
          onMore={(cards) => setRound(begin(cards))}
        />
      </div>
    );
  const card = deck.cards.find((card) => card.id === id);
  const kind = questionGenerators.find((kind) => kind.id === id);
  const props = {
    deck,
    onJudged(right: boolean) {
      saveReview(pageStore(), session, id, { right, at: Date.now() });
      if (time) void saveAnswer(time, id, right);
      setRound((round) => ({ ...round, results: [...round.results, right] }));
    },
    onNext: () => setRound((round) => ({ ...round, at: round.at + 1 })),
    next: at + 1 < cards.length ? 'Next card' : 'Finish',
  };
  return (
    <div ref={place}>
      {isCardHash(hash) && !cardIn(hash, all) && (
        <Notice role="status">
          The linked card isn’t in this version of the course, so you’re seeing other cards instead.
        </Notice>
      )}
      <p className={styles.place}>
        {cards.length > 1 ? `Card ${at + 1} of ${cards.length}` : 'One card'} · {deck.title}
      </p>
      {card && <CardView key={id} card={card} {...props} />}
      {kind && <QuestionView key={id} kind={kind} seed={seed + at} {...props} />}
    </div>
  );
}

/** The questions of a team are predictions, too, so that their results are in every progress file. */
const saveAnswer = (time: QuizRound, question: string, right: boolean) =>
  loadProgress().then(
    (progress) => progress.savePrediction(...predictionKeyOf(time, question), right ? 'right' : 'wrong'),
    () => {},
  );

interface BetweenProps {
  readonly results: readonly boolean[];
  readonly time: QuizRound | undefined;
  readonly hasMet: boolean;
  readonly more: readonly string[];
  readonly onMore: (cards: readonly string[]) => void;
}

/** Before the first card, and after the last one. */
function Between({ results, time, hasMet, more, onMore }: BetweenProps) {
  const right = results.filter(Boolean).length;
  return (
    <div role="status">
      {results.length > 0 && (
        <p className={styles.verdict}>
          You answered {right} of {results.length} correctly.
          {right < results.length && ' The cards you missed will be due again tomorrow.'}
          {time && (
            <>
              {' '}
              To share your result, <Link to="/progress/#team">export a team file</Link>.
            </>
          )}
        </p>
      )}
      {!hasMet ? (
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
      ) : more.length === 0 ? (
        <p>
          No cards are due today. <Link to="/progress/">See your progress</Link>
        </p>
      ) : (
        <ButtonRow>
          <Button look="primary" data-next onClick={() => onMore(more)}>
            {more.length === 1 ? 'One more card' : `${more.length} more cards`}
          </Button>
          <ButtonLink to="/progress/">See your progress</ButtonLink>
        </ButtonRow>
      )}
    </div>
  );
}
