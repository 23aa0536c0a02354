import { describe, expect, it } from 'vitest';
import { isChapterLesson, lessonFiles, pageFields, pageUrl } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readExercisePageData, continuesAfter } from './exercise-sources.ts';

describe('the Next link of an exercise', () => {
  const pages = readExercisePageData();
  /** Without the chapters' overviews and the optional lessons. */
  const lessons = lessonFiles(repoRoot)
    .filter((file) => isChapterLesson(file) && !pageFields(file, repoRoot).optional)
    .map((file) => pageUrl(file, repoRoot));

  it('leads to the next exercise in the same lesson', () => {
    const [first, second] = pages.filter(({ lesson }) => lesson.to === '/raft/leader-election/');
    expect(first!.next).toEqual({ title: second!.title, to: `/exercises/${second!.id}/` });
  });

  it('leads from a lesson’s last exercise to the next lesson, also across chapters', () => {
    const lastInLesson = pages.filter(
      ({ lesson, place: [position, count] }) => position === count && lessons.includes(lesson.to),
    );
    for (const { id, lesson, next } of lastInLesson)
      expect(next?.to, id).toBe(lessons[lessons.indexOf(lesson.to) + 1] ?? '/finish/');
    const chapterOf = (path: string) => path.split('/')[1];
    expect(lastInLesson.some(({ lesson, next }) => next && chapterOf(next.to) !== chapterOf(lesson.to))).toBe(
      true,
    );
  });
});

it('returns to a lesson unless only its sources are left', () => {
  const continues = (after: string) => continuesAfter(`<Exercise id="raft/vote" />\n\n${after}`, 'raft/vote');
  expect(['More text.', '<Recap>', '<Sources>', ''].map(continues)).toEqual([true, true, false, false]);
});
