import { exercisesInPage, isChapterLesson, pageFields } from '../../catalogue/catalogue.ts';
import { enabledLessonFiles } from '../../catalogue/course-settings.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { lessonPath, type CourseHours } from '../../features/course/catalogue-types-and-paths.ts';
import { coreParts } from '../../features/course/core-module.ts';
import { coreModulePath } from '../../features/course/core-module-constants.ts';
import { coreReviewCards } from '../../features/course/core-review.ts';
import { coreModuleMinutesByItem, minutesOfExercise, minutesOfLesson } from './reading-time.ts';

/** The durations that the site shows. The total is the sum of the rounded chapters, so that the syllabus adds up. */
export function readCourseHours(): CourseHours {
  const byChapter = new Map<string, number>();
  for (const file of enabledLessonFiles(repoRoot).filter(isChapterLesson)) {
    if (pageFields(file, repoRoot).optional) continue;
    const chapter = lessonPath(file).split('/')[1]!;
    byChapter.set(chapter, (byChapter.get(chapter) ?? 0) + minutesWithExercises(file));
  }
  const chapters = Object.fromEntries(
    [...byChapter].map(([id, each]) => [id, Math.max(1, Math.round(each / 60))]),
  );
  const parts = corePartMinutes();
  return {
    chapters,
    course: sum(Object.values(chapters)),
    core: describeHours(sum(parts)),
    coreParts: parts.map((minutes) => Math.max(1, Math.round(minutes / 30)) / 2),
  };
}

/** The time to read a review card, answer it and read the explanation. */
const minutesPerReviewCard = 3;

/** The overview counts toward the first part, and the final review toward the last. */
export function corePartMinutes(): number[] {
  const minutes = coreModuleMinutesByItem();
  return coreParts.map(({ lessons }, index) =>
    sum([
      index === 0 ? minutes[coreModulePath]! : 0,
      ...lessons.flatMap(({ id, exercises }) => [`/${id}/`, ...exercises].map((item) => minutes[item]!)),
      index === coreParts.length - 1 ? coreReviewCards.length * minutesPerReviewCard : 0,
    ]),
  );
}

/** A range, such as `16 to 19 hours`. A newcomer can need up to a quarter more than the sum of the estimates. */
export function describeHours(minutes: number): string {
  const least = Math.ceil(minutes / 60);
  return `${least} to ${Math.max(least + 1, Math.round((1.25 * minutes) / 60))} hours`;
}

const sum = (values: readonly number[]) => values.reduce((all, each) => all + each, 0);

const minutesWithExercises = (file: string): number =>
  exercisesInPage(readText(`${repoRoot}/${file}`)).reduce(
    (all, id) => all + minutesOfExercise(id),
    minutesOfLesson(file),
  );
