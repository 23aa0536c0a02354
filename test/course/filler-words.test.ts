import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { ownPages } from './house-style.ts';

const fillerWords = /(?<![\w-])(?:simply|just|obviously|trivially|basically|of\s+course)(?![\w-])/gi;

/** Blanks out front matter, code and sources, preserving line numbers. */
const proseOf = (page: string): string =>
  page.replace(/^---[\s\S]*?\n---|```[\s\S]*?```|`[^`\n]*`|\bid="[^"]*"|<Sources>[\s\S]*/g, (skipped) =>
    skipped.replace(/[^\n]/g, ' '),
  );

function findings(file: string, page: string): string[] {
  const prose = proseOf(page);
  return [...prose.matchAll(fillerWords)].map(
    ({ 0: found, index }) =>
      `${file}:${prose.slice(0, index).split('\n').length} says “${found}”. Leave it out.`,
  );
}

it.each(ownPages.filter((file) => /^docs\/0[1-9]-/.test(file)))('%s has no filler words', (file) => {
  expect(findings(file, readText(`${repoRoot}/${file}`))).toEqual([]);
});

describe('the check', () => {
  it('names the line, and skips front matter and code', () => {
    expect(findings('a.mdx', '---\ntitle: Just\n---\n`just`\nIt simply expires.\n')).toEqual([
      'a.mdx:5 says “simply”. Leave it out.',
    ]);
  });

  it('accepts words that only contain a filler word', () => {
    expect(findings('a.mdx', 'We recommend an adjusted, just-in-time snapshot.')).toEqual([]);
  });
});
