import { expect, it } from 'vitest';
import { isUnadapted } from '../../../test/course/house-style.ts';
import { describeDays, readCourseHours } from './course-time-estimates.ts';

it('gives each chapter a duration, which add up to that of the course', () => {
  const { chapters, course } = readCourseHours();
  if (isUnadapted) expect(chapters['raft']).toBeGreaterThan(chapters['state-machines']!);
  expect(Math.min(...Object.values(chapters))).toBeGreaterThanOrEqual(1);
  expect(Object.values(chapters).reduce((sum, hours) => sum + hours)).toBe(course);
});

it.each([
  [3, 'half a day'],
  [8, 'one day'],
  [8.5, 'one and a half days'],
  [15, 'two days'],
  [17, 'two and a half days'],
])('describes %d hours as %s', (hours, words) => expect(describeDays(hours * 60)).toBe(words));
