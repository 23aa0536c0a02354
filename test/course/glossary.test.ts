import { expect, it } from 'vitest';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';

const contributing = readText(`${root}/CONTRIBUTING.md`);
const words = [...contributing.matchAll(/^\| \[`(\w+)`\]\((.+?)\)/gm)].map(([, word, path]) => ({
  word,
  path,
}));

it('explains about thirty terms of the code', () => {
  expect(words.length).toBeGreaterThan(20);
  expect(words.length).toBeLessThan(40);
});

it.each(words)('$word is defined in $path, as CONTRIBUTING says', ({ word, path }) => {
  expect(readText(`${root}/${path}`)).toMatch(
    new RegExp(`^export (interface|type|class|const|function) ${word}\\b`, 'm'),
  );
});
