import { expect, it } from 'vitest';
import { exerciseIds, lessonFiles } from '../../src/grading/cli/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { exercisePath, lessonPath } from '../../src/features/course/catalogue-types-and-paths.ts';
import { movedPageRedirects } from '../../src/features/course/renamed-lessons.ts';
import publishedPages from './published-pages.json' with { type: 'json' };

const pages = [...exerciseIds(repoRoot).map(exercisePath), ...lessonFiles(repoRoot).map(lessonPath)];

it('every page of an earlier version still exists, or redirects', () => {
  const known = new Set([...pages, ...movedPageRedirects().map(({ from }) => from)]);
  expect(
    publishedPages.filter((page) => !known.has(page)),
    'Add these to src/features/course/renamed-lessons.ts',
  ).toEqual([]);
});

it.each(movedPageRedirects())('$from is not reused, and leads to a page', ({ from, to }) => {
  expect(pages).not.toContain(from);
  expect(pages).toContain(to);
});
