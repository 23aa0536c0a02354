import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { lessonFiles } from '../../catalogue/catalogue.ts';
import { lessonPath } from '../course/catalogue-types-and-paths.ts';
import { coreExercises, coreLessons, coreSubjects } from '../course/core-module.ts';
import {
  codeCards,
  coreReviewKey,
  practiceSituations,
  scoredSituations,
  subjectOfCard,
} from '../course/core-review.ts';
import { exerciseIdOfCard } from './card.ts';
import { readDecks } from './read-cards.ts';
import { dueCards, recallByTopic } from './schedule.ts';
import { situations } from './situations.ts';

const cards = readDecks(repoRoot, codeCards).flatMap((deck) => deck.cards);

it('the final review’s cards exist, and come from core exercises', () => {
  expect(cards.map(({ id }) => id).toSorted(), 'Update codeCards').toEqual(codeCards.toSorted());
  expect(coreExercises).toEqual(expect.arrayContaining(codeCards.map(exerciseIdOfCard)));
});

it('each is on a different subject, so that they cover as many as they can', () => {
  const covered = coreSubjects.filter(({ exercises }) =>
    codeCards.some((card) => exercises.includes(exerciseIdOfCard(card))),
  );
  expect(covered).toHaveLength(Math.min(codeCards.length, coreSubjects.length));
});

it('about half of them have a bug', () => {
  expect(Math.abs(cards.filter(({ violation }) => violation).length - cards.length / 2)).toBeLessThanOrEqual(
    1,
  );
});

it('the card that acknowledges in a finally block doesn’t offer the announcement, which it also breaks', () => {
  const { violation } = cards.find(({ id }) => id.endsWith('#acknowledges-in-a-finally-block'))!;
  expect(violation!.distractors.join()).not.toMatch(/announce/);
});

it('their answers aren’t scheduled, because the review page can’t show those cards', () => {
  const card = codeCards[0]!;
  const attempts = [{ right: false, at: Date.UTC(2026, 2, 1) }];
  const reviews = { [card]: attempts, [coreReviewKey(card)]: attempts };
  expect(dueCards(reviews, Date.UTC(2026, 3, 1))).toEqual([card]);
  expect(recallByTopic(reviews, Date.UTC(2026, 3, 1)).map(({ id }) => id)).toEqual([exerciseIdOfCard(card)]);
});

describe('the situations', () => {
  it('are each scored or for practice, and make up at least half of the score', () => {
    expect([...scoredSituations, ...practiceSituations]).toEqual(Object.keys(situations));
    expect(scoredSituations.length).toBeGreaterThanOrEqual(codeCards.length);
  });

  it('are reported under the subject that they are about', () => {
    expect(scoredSituations.map(subjectOfCard)).toEqual([
      'Log replication',
      'Event sourcing',
      'External queues',
      'Event sourcing',
      'The sequencer',
      'CQRS',
    ]);
  });

  it.each(practiceSituations)('%s is shown in its lesson', (id) => {
    const file = lessonFiles(repoRoot).find((each) => lessonPath(each) === `/${id.split('#')[0]}/`)!;
    expect(readText(`${repoRoot}/${file}`)).toContain('<Situations />');
  });

  it.each(Object.entries(situations))(
    '%s has one answer, and links to core lessons of its chapter',
    (id, { choices }) => {
      expect(choices.filter(({ isCorrect }) => isCorrect)).toHaveLength(1);
      const lessons = coreLessons.filter((lesson) => lesson.split('/')[0] === id.split('/')[0]);
      for (const { lesson } of choices) expect(lessons).toContain(lesson);
    },
  );

  it.each([0, 1, 2, 3])('can’t be guessed by taking choice %i, as listed or by length', (index) => {
    const listed = Object.values(situations).map(({ choices }) => choices);
    const byLength = listed.map((choices) => choices.toSorted((a, b) => a.answer.length - b.answer.length));
    for (const all of [listed, byLength])
      expect(all.filter((choices) => choices[index]!.isCorrect).length).toBeLessThanOrEqual(all.length / 3);
  });
});
