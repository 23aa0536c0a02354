import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import {
  guessingRules,
  longestChoiceAccuracy,
  wordOverlapAccuracy,
  guessingRuleAccuracy,
} from './guessing-baselines.ts';
import { guaranteeChoices } from './card.ts';
import chosen from './chosen.json' with { type: 'json' };
import { excludedCards } from './excluded-cards.ts';
import { readCandidateCards, readDecks } from './read-cards.ts';

const decks = readDecks(repoRoot);
const cards = decks.flatMap((deck) => deck.cards);

describe('the cards', () => {
  it('are those that npm run maintain -- generate cards has chosen, and all of them are still fair', () => {
    expect(cards.map(({ id }) => id).toSorted(), 'Run npm run maintain -- generate cards').toEqual(
      chosen.toSorted(),
    );
    expect(cards).toHaveLength(160);
  });

  it('are correct half of the time, and come from every chapter with exercises', () => {
    expect(cards.filter(({ violation }) => violation)).toHaveLength(80);
    expect(new Set(decks.map(({ exercise }) => exercise.split('/')[0]))).toEqual(
      new Set([
        'state-machines',
        'total-ordering',
        'raft',
        'aeron-cluster',
        'events',
        'beyond-the-log',
        'operations',
        'payments',
        'capstone',
      ]),
    );
  });

  it('exclude only changes that still exist', () => {
    const rejected = new Set(readCandidateCards(repoRoot).leftOut.map(({ id }) => id));
    expect([...excludedCards.keys()].filter((id) => !rejected.has(id))).toEqual([]);
  });

  it.each(guessingRules)('cannot be guessed by the rule “$name”', (rule) => {
    expect(guessingRuleAccuracy(rule, cards)).toBeLessThanOrEqual(0.6);
    expect(guessingRuleAccuracy(rule, cards)).toBeGreaterThanOrEqual(0.4);
  });

  it('cannot be guessed by choosing the longest guarantee, or the one most like the code', () => {
    expect(longestChoiceAccuracy(cards)).toBeLessThanOrEqual(0.4);
    expect(wordOverlapAccuracy(cards)).toBeLessThanOrEqual(0.6);
  });

  it('have two or three distractors, and no comment beside a changed line', () => {
    for (const card of cards) {
      const guarantees = guaranteeChoices(card);
      if (card.violation) expect(guarantees.length, card.id).toBeGreaterThanOrEqual(3);
      expect(new Set(guarantees).size, card.id).toBe(guarantees.length);
      const changed = card.lines.filter(({ kind }) => kind !== 'same').map(({ text }) => text);
      expect(changed, card.id).not.toEqual([]);
      expect(changed.join('\n'), card.id).not.toMatch(/^ *(\/\/|\/?\*)/m);
    }
  });
});
