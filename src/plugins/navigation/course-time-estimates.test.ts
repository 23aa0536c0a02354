import { expect, it } from 'vitest';
import { isStockCourse } from '../../../test/course/house-style.ts';
import { coreHours, readCourseHours } from './course-time-estimates.ts';

it('gives each chapter a duration, which add up to that of the course', () => {
  const { chapters, course } = readCourseHours();
  if (isStockCourse) expect(chapters['raft']).toBeGreaterThan(chapters['state-machines']!);
  expect(Math.min(...Object.values(chapters))).toBeGreaterThanOrEqual(1);
  expect(Object.values(chapters).reduce((sum, hours) => sum + hours)).toBe(course);
});

it.each([
  [[30], '1 to 2 hours', [1]],
  [[240, 240], '8 to 10 hours', [4, 4]],
  [[181, 208, 251, 292], '16 to 19 hours', [3, 3.5, 4.5, 5]],
  [[10, 20, 10], '2 to 3 hours', [0.5, 1, 0.5]],
])('describes parts of %j minutes as %s, with parts that add up to the low end', (minutes, core, coreParts) =>
  expect(coreHours(minutes)).toEqual({ core, coreParts }),
);
