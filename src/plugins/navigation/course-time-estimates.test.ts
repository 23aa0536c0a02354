import { expect, it } from 'vitest';
import { isStockCourse } from '../../../test/course/house-style.ts';
import { coreHours, readCourseHours, roundMinutes } from './course-time-estimates.ts';

it('gives each chapter a duration, which add up to that of the course', () => {
  const { chapterMinutes, course } = readCourseHours();
  const total = Object.values(chapterMinutes).reduce((sum, minutes) => sum + minutes);
  expect(Math.round(total / 60)).toBe(course);
  if (!isStockCourse) return;
  expect(chapterMinutes['raft']).toBeGreaterThan(chapterMinutes['state-machines']!);
  expect(total).toBe(course * 60);
});

it.each([
  [[30], '1 to 2 hours', [1]],
  [[240, 240], '8 to 10 hours', [4, 4]],
  [[181, 208, 251, 292], '16 to 19 hours', [3, 3.5, 4.5, 5]],
  [[10, 20, 10], '2 to 3 hours', [0.5, 1, 0.5]],
])('describes parts of %j minutes as %s, with parts that add up to the low end', (minutes, core, coreParts) =>
  expect(coreHours(minutes)).toEqual({ core, coreParts }),
);

it.each([
  [4, 5],
  [31, 35],
  [45, 45],
  [46, 60],
  [155, 180],
])('rounds a chapter of %d minutes to %d', (minutes, rounded) => expect(roundMinutes(minutes)).toBe(rounded));
