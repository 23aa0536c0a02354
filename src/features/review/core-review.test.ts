import { expect, it } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { coreExercises, coreSubjects } from '../course/core-module.ts';
import { coreReviewCards, coreReviewKey } from '../course/core-review.ts';
import { exerciseIdOfCard } from './card.ts';
import { readDecks } from './read-cards.ts';
import { dueCards, recallByTopic } from './schedule.ts';

const cards = readDecks(repoRoot, coreReviewCards).flatMap((deck) => deck.cards);

it('the final review’s cards exist, and come from core exercises', () => {
  expect(cards.map(({ id }) => id).toSorted(), 'Update coreReviewCards').toEqual(coreReviewCards.toSorted());
  expect(coreExercises).toEqual(expect.arrayContaining(coreReviewCards.map(exerciseIdOfCard)));
});

it('each is on a different subject, so that they cover as many as they can', () => {
  const covered = coreSubjects.filter(({ exercises }) =>
    coreReviewCards.some((card) => exercises.includes(exerciseIdOfCard(card))),
  );
  expect(covered).toHaveLength(Math.min(coreReviewCards.length, coreSubjects.length));
});

it('about half of them have a bug', () => {
  expect(Math.abs(cards.filter(({ violation }) => violation).length - cards.length / 2)).toBeLessThanOrEqual(
    1,
  );
});

it('their answers aren’t scheduled, because the review page can’t show those cards', () => {
  const card = coreReviewCards[0]!;
  const attempts = [{ right: false, at: Date.UTC(2026, 2, 1) }];
  const reviews = { [card]: attempts, [coreReviewKey(card)]: attempts };
  expect(dueCards(reviews, Date.UTC(2026, 3, 1))).toEqual([card]);
  expect(recallByTopic(reviews, Date.UTC(2026, 3, 1)).map(({ id }) => id)).toEqual([exerciseIdOfCard(card)]);
});
