import { describe, expect, it } from 'vitest';
import { lessonsInSidebar, findLessonWithNeighbors } from './sidebar-lessons.ts';

const link = (label: string) =>
  ({ type: 'link', label, href: `/base/${label}/`, docId: `${label}/index` }) as const;
const lessons = lessonsInSidebar([
  { type: 'html' },
  { type: 'link', label: 'Elsewhere', href: 'https://raft.example' },
  { type: 'category', label: 'One', items: [link('a'), link('b')] },
  { type: 'category', label: 'Two', items: [link('c')] },
]);

describe('the course', () => {
  it('lists the lessons of all chapters in order', () => {
    expect(lessons).toEqual([
      { title: 'a', href: '/base/a/' },
      { title: 'b', href: '/base/b/' },
      { title: 'c', href: '/base/c/' },
    ]);
  });

  it('leads from a chapter’s last lesson to the next chapter’s first, and back', () => {
    expect(findLessonWithNeighbors(lessons, '/base/b/').next?.title).toBe('c');
    expect(findLessonWithNeighbors(lessons, '/base/c/').previous?.title).toBe('b');
  });

  it('has no lesson after the last one', () => {
    expect(findLessonWithNeighbors(lessons, '/base/c/').next).toBeUndefined();
    expect(findLessonWithNeighbors(lessons, '/base/a/').previous).toBeUndefined();
  });

  it('finds a lesson with or without the final slash, and nothing at other URLs', () => {
    expect(findLessonWithNeighbors(lessons, '/base/a').lesson?.title).toBe('a');
    expect(findLessonWithNeighbors(lessons, '/base/elsewhere/')).toEqual({});
  });
});
