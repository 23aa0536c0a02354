import { beforeAll, describe, expect, it } from 'vitest';
import { glossary } from '../../docs/glossary/terms.ts';
import { readLessonFiles } from '../../src/plugins/markdown/glossary.ts';
import { readSearchEntries } from '../../src/plugins/search/search-index.ts';
import { excerptAroundMatch } from '../../src/features/search/search-excerpt.ts';
import { createSearch, identifiersIn } from '../../src/features/search/search.ts';
import { isStockCourse, ownPages } from './house-style.ts';
import searches from './searches.json' with { type: 'json' };

const lessons = readLessonFiles().filter(
  ({ name, file }) => ownPages.includes(file) && !name.startsWith('hunts/'),
);

describe('the terms of the lessons', () => {
  it.each(lessons)('$name has one', ({ term = '' }) => {
    expect(term, 'Write `term:` below the title (AUTHORING.md, “Lessons”)').toMatch(/^\S/);
  });

  it('are all different', () => {
    const terms = lessons.map(({ term }) => term);
    expect(terms.filter((term, index) => terms.indexOf(term) !== index)).toEqual([]);
  });
});

/**
 * `searches.json` maps realistic queries to the lessons that answer them. They were chosen without looking at
 * the search results. A glossary entry for a term from one of those lessons also counts as correct.
 */
describe.runIf(isStockCourse)('a search', () => {
  const { add, find } = createSearch();
  beforeAll(() => add(readSearchEntries()));

  const lessonOf = (path: string, title: string) =>
    path.startsWith('/glossary/#')
      ? glossary.find(({ term }) => term === title)!.lesson
      : path.replace(/#.*/, '').slice(1, -1);

  it.each(Object.values(searches).flatMap((group) => Object.entries(group)))(
    '“%s” leads to %s',
    (query, expected) => {
      const [first] = find(query).hits;
      expect([expected].flat()).toContain(first && lessonOf(first.path, first.title));
    },
  );

  it.each([
    ['commitSync', 'total-ordering/external-ordered-queues'],
    ['lastLogIndex', 'raft/leader-election'],
    ['structuredClone', 'raft/log-compaction'],
    // Only in a file that the lesson quotes.
    ['getOrDefault', 'total-ordering/external-ordered-queues'],
  ])('the identifier %s finds %s', (query, lesson) => {
    expect(
      find(query)
        .hits.slice(0, 3)
        .map(({ path, title }) => lessonOf(path, title)),
    ).toContain(lesson);
  });

  it('shows every identifier of the code blocks in one of the first three excerpts', () => {
    const names = new Set(readSearchEntries().flatMap(({ code = [] }) => code.flatMap(identifiersIn)));
    expect(names.size).toBeGreaterThan(100);
    for (const name of names) {
      const excerpts = find(name).hits.map(({ text, isMatch }) => excerptAroundMatch(text, isMatch));
      expect(excerpts.slice(0, 3).join('\n')).toContain(name);
    }
  });

  it.each(['DDD', 'gossip protocol', 'service mesh', 'OAuth', 'css grid', 'pagination'])(
    '“%s” finds nothing, rather than nonsense',
    (query) => {
      expect(find(query).hits.map(({ path }) => path)).toEqual([]);
    },
  );
});
