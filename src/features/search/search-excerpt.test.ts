import { expect, it } from 'vitest';
import { excerptAroundMatch, highlightMatches } from './search-excerpt.ts';

const isQuorum = (word: string) => word === 'quorum';

it('marks words, and not the punctuation around them', () => {
  expect(highlightMatches('A quorum.', isQuorum).filter(({ text }) => text)).toEqual([
    { text: 'A', marked: false },
    { text: ' ', marked: false },
    { text: 'quorum', marked: true },
    { text: '.', marked: false },
  ]);
});

it('cuts an excerpt around the first marked word, between words', () => {
  const text = `${'before '.repeat(20)}quorum ${'after '.repeat(40)}`.trim();
  expect(excerptAroundMatch(text, isQuorum)).toMatch(/^… (before ){7}quorum (after )+…$/);
  expect(excerptAroundMatch(text, isQuorum).length).toBeLessThan(170);
});

it('shows a short text completely, and the beginning of one without a marked word', () => {
  expect(excerptAroundMatch('A quorum.', isQuorum)).toBe('A quorum.');
  expect(excerptAroundMatch('word '.repeat(50), isQuorum)).toMatch(/^word .* …$/);
});
