import { describe, expect, it } from 'vitest';
import { readCatalogue } from '../../grading/cli/catalogue.ts';
import { root } from '../../lib/node/repo-root.ts';
import { blindRules, shareLongest, shareMostLikeCode, shareRight } from './guessing-baselines.ts';
import { tooWide } from './candidates.ts';
import { promisesOf } from './card.ts';
import chosen from './chosen.json' with { type: 'json' };
import { readDecks } from './read-cards.ts';

const decks = readDecks(root);
const cards = decks.flatMap((deck) => deck.cards);

describe('the cards', () => {
  it('are those that npm run maintain -- cards has chosen, and all of them are still fair', () => {
    expect(cards.map(({ id }) => id).toSorted(), 'Run npm run maintain -- cards').toEqual(chosen.toSorted());
    expect(cards).toHaveLength(330);
  });

  it('are right half of the time, and come from every chapter with exercises', () => {
    expect(cards.filter(({ breaks }) => breaks)).toHaveLength(165);
    expect(new Set(decks.map(({ exercise }) => exercise.split('/')[0]))).toEqual(
      new Set([
        'state-machines',
        'total-ordering',
        'raft',
        'aeron-cluster',
        'events',
        'in-production',
        'payments',
        'capstone',
      ]),
    );
  });

  // Under a new name, such a test would make unfair cards, and nobody would notice.
  it.each(tooWide)('break no promise that begins with “%s”, and there is one', (beginning) => {
    const tests = readCatalogue(root).flatMap(({ exercises }) =>
      exercises.flatMap(({ hints }) => Object.keys(hints)),
    );
    expect(tests.filter((test) => test.startsWith(beginning))).not.toEqual([]);
  });

  it.each(blindRules)('do not follow the rule “$name”', (rule) => {
    expect(shareRight(rule, cards)).toBeLessThanOrEqual(0.6);
    expect(shareRight(rule, cards)).toBeGreaterThanOrEqual(0.4);
  });

  it('do not have the longest promise as the broken one, nor the one that sounds most like the code', () => {
    expect(shareLongest(cards)).toBeLessThanOrEqual(0.4);
    expect(shareMostLikeCode(cards)).toBeLessThanOrEqual(0.6);
  });

  it('have two or three other promises, and no comment beside a changed line', () => {
    for (const card of cards) {
      const promises = promisesOf(card);
      if (card.breaks) expect(promises.length, card.id).toBeGreaterThanOrEqual(3);
      expect(new Set(promises).size, card.id).toBe(promises.length);
      const changed = card.lines.filter(({ kind }) => kind !== 'same').map(({ text }) => text);
      expect(changed, card.id).not.toEqual([]);
      expect(changed.join('\n'), card.id).not.toMatch(/^ *(\/\/|\/?\*)/m);
    }
  });
});
