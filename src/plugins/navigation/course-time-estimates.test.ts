import { expect, it } from 'vitest';
import { isStockCourse } from '../../../test/course/house-style.ts';
import { describeHours, readCourseHours } from './course-time-estimates.ts';

it('gives each chapter a duration, which add up to that of the course', () => {
  const { chapters, course } = readCourseHours();
  if (isStockCourse) expect(chapters['raft']).toBeGreaterThan(chapters['state-machines']!);
  expect(Math.min(...Object.values(chapters))).toBeGreaterThanOrEqual(1);
  expect(Object.values(chapters).reduce((sum, hours) => sum + hours)).toBe(course);
});

it.each([
  [0.5, '1 to 2 hours'],
  [8, '8 to 10 hours'],
  [15.2, '16 to 19 hours'],
])('describes %d hours as %s', (hours, words) => expect(describeHours(hours * 60)).toBe(words));
