import { describe, expect, it } from 'vitest';
import { createVersionedStore } from '../progress/versioned-store.ts';
import { createProgressStore } from '../progress/progress-store.ts';
import { readReviews, saveReview } from '../progress/review-attempts.ts';
import { memoryStorage } from '../progress/storage.ts';
import { simulateSharedTabStorage } from '../progress/testing.ts';
import { pickSessionCards, memoryOf, recallByTopic, type ReviewHistory } from './schedule.ts';

const day = 86_400_000;
const monday = Date.UTC(2027, 0, 4, 18);
const days = (at: number) => Math.round((at - monday) / day);
const cardDueTimeMs = (...args: Parameters<typeof memoryOf>) => memoryOf(...args)?.due.getTime();
const chapters = ['state-machines', 'raft', 'events', 'capstone'];
const available = chapters.flatMap((chapter) =>
  ['a', 'b', 'c'].flatMap((exercise) => ['x', 'y', 'z'].map((card) => `${chapter}/${exercise}#${card}`)),
);

describe('a card', () => {
  it('that was misjudged comes back tomorrow, and one that was known after weeks', () => {
    expect(days(cardDueTimeMs([{ right: false, at: monday }], monday)!)).toBe(1);
    let at = monday;
    const known = [{ right: true, at }];
    for (let times = 0; times < 2; times++) {
      at = cardDueTimeMs(known, at)!;
      known.push({ right: true, at });
    }
    expect(cardDueTimeMs(known, at)! - at).toBeGreaterThan(14 * day);
  });

  it('that was well known comes back the day after a miss, even right after a correct answer', () => {
    const known = [-60, -50, -30, 0].map((ago) => ({ right: true, at: monday + ago * day }));
    for (const at of [monday + 60_000, monday + 40 * day]) {
      const reviews = { 'raft/a#x': [...known, { right: false, at }] };
      expect(pickSessionCards(['raft/a#x'], reviews, at + day)).toEqual(['raft/a#x']);
    }
  });

  it('that is attempted again immediately counts once: the answer was still on the screen', () => {
    const first = { right: false, at: monday };
    expect(cardDueTimeMs([first, { right: true, at: monday + 60_000 }], monday + 60_000)).toBe(
      cardDueTimeMs([first], monday),
    );
  });

  it('does not vanish for years when a clock was wrong', () => {
    const [future, past] = [Date.UTC(2061, 0, 1), Date.UTC(1970, 0, 2)];
    for (const at of [future, past]) expect(cardDueTimeMs([{ right: true, at }], monday)).toBeUndefined();
    const seen = [{ right: true, at: monday }];
    expect(cardDueTimeMs([{ right: true, at: past }, ...seen, { right: true, at: future }], monday)).toBe(
      cardDueTimeMs(seen, monday),
    );
  });
});

describe('the cards for a session', () => {
  it('are five, from all chapters that the learner has covered', () => {
    const cards = pickSessionCards(available, {}, monday);
    expect(cards).toHaveLength(5);
    expect(new Set(cards.map((card) => card.split('/')[0])).size).toBe(4);
    expect(new Set(cards.map((card) => card.split('#')[0])).size).toBe(5);
    expect(pickSessionCards(available.slice(0, 2), {}, monday)).toHaveLength(2);
  });

  it('are still five after a month away, and begin with what is nearly forgotten', () => {
    const reviews: ReviewHistory = Object.fromEntries(
      available.map((card, index) => [card, [{ right: index % 9 !== 0, at: monday }]]),
    );
    const cards = pickSessionCards(available, reviews, monday + 31 * day);
    expect(cards).toHaveLength(5);
    expect(reviews[cards[0]!]![0]!.right).toBe(false);
    expect(pickSessionCards(available, reviews, monday + day / 4)).toEqual([]);
  });

  it('begin with what was misjudged on the evening before', () => {
    const reviews = { 'raft/a#x': [{ right: false, at: monday }], 'raft/a#y': [{ right: true, at: monday }] };
    const cards = pickSessionCards(available, reviews, monday + 0.6 * day);
    expect(cards[0]).toBe('raft/a#x');
    expect(cards).not.toContain('raft/a#y');
  });

  it('leave out cards that the course no longer has', () => {
    const reviews = { 'raft/gone#x': [{ right: false, at: monday }] };
    expect(pickSessionCards(available, reviews, monday + 2 * day)).toEqual(
      pickSessionCards(available, {}, monday),
    );
  });
});

it('distinguishes remembered topics from fading ones', () => {
  const reviews = {
    'raft/a#x': [{ right: true, at: monday }],
    'raft/b#x': [{ right: false, at: monday }],
  };
  const remembered = (now: number) => recallByTopic(reviews, now).map(({ isRemembered }) => isRemembered);
  expect(remembered(monday + day)).toEqual([true, false]);
  expect(remembered(monday + 200 * day)).toEqual([false, false]);
});

describe('the results', () => {
  it('of two tabs are all kept, even in the same millisecond', () => {
    const { storages, deliver } = simulateSharedTabStorage(2);
    const [one, other] = storages.map((storage) => createVersionedStore(storage));
    saveReview(one!, 'one', 'raft/a#x', { right: true, at: monday });
    saveReview(other!, 'other', 'raft/a#x', { right: false, at: monday });
    saveReview(other!, 'other', 'raft/b#x', { right: true, at: monday });
    deliver();
    expect(readReviews(one!)).toEqual(readReviews(other!));
    expect(readReviews(one!)['raft/a#x']).toHaveLength(2);
  });

  it('travel in the progress file, and a second import adds none', () => {
    const [here, there] = [createVersionedStore(memoryStorage()), createVersionedStore(memoryStorage())];
    saveReview(here, 'one', 'raft/a#x', { right: true, at: monday });
    saveReview(there, 'two', 'raft/a#x', { right: false, at: monday + day });
    const file = JSON.stringify(createProgressStore(here, { now: () => monday }).exportProgress());
    const progress = createProgressStore(there, { now: () => monday + day });
    for (let times = 0; times < 2; times++)
      expect(progress.importProgress(file)).toMatchObject({ kind: 'imported' });
    expect(readReviews(there)).toEqual({
      'raft/a#x': [
        { right: true, at: monday },
        { right: false, at: monday + day },
      ],
    });
  });
});
