import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { ownPages } from './house-style.ts';

/** Words that the style guide bans from lessons, and what to write instead. */
const bannedWords: readonly (readonly [words: string, instead: string])[] = [
  ['simply|just|obviously|trivially|basically|of course', 'Leave it out'],
  ['hourglass(es)?|patience', 'Write “election timer”, “timeout” or “deadline”'],
  ['missing line', 'Write “the fix”'],
  ['other nights|tonight', 'Write “run”'],
  ['deeds?', 'Write “action”'],
  ['mend(s|ed|ing)?', 'Write “fix”'],
  ['carr(y|ies|ied) out', 'Write “execute” or “apply”'],
  ['for ever', 'Write “forever”'],
];

/** Blanks out front matter, code and sources, preserving line numbers. */
const proseOf = (page: string): string =>
  page.replace(/^---[\s\S]*?\n---|```[\s\S]*?```|`[^`\n]*`|\bid="[^"]*"|<Sources>[\s\S]*/g, (skipped) =>
    skipped.replace(/[^\n]/g, ' '),
  );

function findings(file: string, page: string): string[] {
  const prose = proseOf(page);
  return bannedWords.flatMap(([words, instead]) =>
    [...prose.matchAll(new RegExp(`(?<![\\w-])(?:${words.replaceAll(' ', '\\s+')})(?![\\w-])`, 'gi'))].map(
      ({ 0: found, index }) =>
        `${file}:${prose.slice(0, index).split('\n').length} says “${found}”. ${instead}.`,
    ),
  );
}

it.each(ownPages.filter((file) => /^docs\/0[1-9]-/.test(file)))('%s uses standard words', (file) => {
  expect(findings(file, readText(`${repoRoot}/${file}`))).toEqual([]);
});

describe('the check', () => {
  it('names the line, and skips front matter and code', () => {
    expect(findings('a.mdx', '---\ntitle: Just\n---\n`just`\nIts hourglass runs out.\n')).toEqual([
      'a.mdx:5 says “hourglass”. Write “election timer”, “timeout” or “deadline”.',
    ]);
  });

  it('accepts words that only contain a replaced one', () => {
    expect(findings('a.mdx', 'We recommend an adjusted, just-in-time snapshot.')).toEqual([]);
  });
});
