import { beforeAll, describe, expect, it } from 'vitest';
import { glossary } from '../../docs/glossary/terms.ts';
import { readLessonFiles } from '../../src/plugins/glossary.ts';
import { readSearchEntries } from '../../src/plugins/search.ts';
import { createSearch } from '../../src/features/course/search.ts';
import searches from './searches.json' with { type: 'json' };

const lessons = readLessonFiles().filter(({ name }) => !name.startsWith('hunts/'));

describe('the terms of the lessons', () => {
  it.each(lessons)('$name has one', ({ term = '' }) => {
    expect(term, 'Write `term:` below the title (CONTRIBUTING.md, “A lesson”)').toMatch(/^\S/);
  });

  it('are all different', () => {
    const terms = lessons.map(({ term }) => term);
    expect(terms.filter((term, nth) => terms.indexOf(term) !== nth)).toEqual([]);
  });
});

/**
 * `searches.json` has what engineers type, and the lessons that answer it. They were chosen before anybody looked at what
 * the search finds. The definition of a term that one of these lessons teaches is right, too.
 */
describe('a search', () => {
  const { add, find } = createSearch();
  beforeAll(() => add(readSearchEntries()));

  const lessonOf = (path: string, title: string) =>
    path.startsWith('/glossary/#')
      ? glossary.find(({ term }) => term === title)!.lesson
      : path.replace(/#.*/, '').slice(1, -1);

  it.each(Object.values(searches).flatMap((group) => Object.entries(group)))(
    '“%s” leads to %s',
    (query, right) => {
      const [first] = find(query).hits;
      expect([right].flat()).toContain(first && lessonOf(first.path, first.title));
    },
  );

  it.each(['DDD', 'gossip protocol', 'service mesh', 'OAuth', 'css grid', 'pagination'])(
    '“%s” finds nothing, rather than nonsense',
    (query) => {
      expect(find(query).hits.map(({ path }) => path)).toEqual([]);
    },
  );
});
