import { exercisesInPage, isChapterLesson, pageFields } from '../../catalogue/catalogue.ts';
import { enabledLessonFiles } from '../../catalogue/course-settings.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { lessonPath, type CourseHours } from '../../features/course/catalogue-types-and-paths.ts';
import { coreParts } from '../../features/course/core-module.ts';
import { coreModulePath } from '../../features/course/core-module-constants.ts';
import { coreReviewCards } from '../../features/course/core-review.ts';
import {
  coreModuleMinutesByItem,
  minutesOfExercise,
  minutesOfLesson,
  minutesPerCard,
} from './reading-time.ts';

/** The durations that the site shows. The total is the sum of the rounded chapters, so that the syllabus adds up. */
export function readCourseHours(): CourseHours {
  const byChapter = new Map<string, number>();
  for (const file of enabledLessonFiles(repoRoot).filter(isChapterLesson)) {
    if (pageFields(file, repoRoot).optional) continue;
    const chapter = lessonPath(file).split('/')[1]!;
    byChapter.set(chapter, (byChapter.get(chapter) ?? 0) + minutesWithExercises(file));
  }
  const chapterMinutes = Object.fromEntries([...byChapter].map(([id, each]) => [id, roundMinutes(each)]));
  return {
    chapterMinutes,
    course: Math.max(1, Math.round(sum(Object.values(chapterMinutes)) / 60)),
    ...coreHours(corePartMinutes()),
  };
}

/** Rounds to whole hours or, for a short chapter, up to five minutes. */
export const roundMinutes = (minutes: number): number =>
  minutes > 45 ? 60 * Math.round(minutes / 60) : 5 * Math.ceil(minutes / 5);

/** The overview counts toward the first part, and the final review toward the last. */
export function corePartMinutes(): number[] {
  const minutes = coreModuleMinutesByItem();
  return coreParts.map(({ lessons }, index) =>
    sum([
      index === 0 ? (minutes[coreModulePath] ?? 0) : 0,
      ...lessons.flatMap(({ id, exercises }) => [`/${id}/`, ...exercises].map((item) => minutes[item]!)),
      index === coreParts.length - 1 ? coreReviewCards.length * minutesPerCard : 0,
    ]),
  );
}

/**
 * The core module's range, and its parts in half hours, which add up to the low end. A newcomer can need up to a
 * quarter more than the sum of the estimates.
 *
 * @param parts in minutes
 */
export function coreHours(parts: readonly number[]): Pick<CourseHours, 'core' | 'coreParts'> {
  const hours = parts.map((minutes) => Math.max(1, Math.floor(minutes / 30)) / 2);
  while (60 * sum(hours) < sum(parts) || !Number.isInteger(sum(hours))) {
    const shortfalls = parts.map((minutes, index) => minutes - 60 * hours[index]!);
    hours[shortfalls.indexOf(Math.max(...shortfalls))]! += 0.5;
  }
  const most = Math.max(sum(hours) + 1, Math.round((1.25 * sum(parts)) / 60));
  return { core: `${sum(hours)} to ${most} hours`, coreParts: hours };
}

const sum = (values: readonly number[]) => values.reduce((all, each) => all + each, 0);

const minutesWithExercises = (file: string): number =>
  exercisesInPage(readText(`${repoRoot}/${file}`)).reduce(
    (all, id) => all + minutesOfExercise(id),
    minutesOfLesson(file),
  );
