import { isChapterLesson, lessonFiles } from '../grading/cli/catalogue.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { lessonPath, type CourseHours } from '../features/course/catalogue-types-and-paths.ts';
import { coreModuleMinutesByItem, minutesOfExercise, minutesOfLesson } from './reading-time.ts';

/** The durations that the site shows. The total is the sum of the rounded chapters, so that the syllabus adds up. */
export function readCourseHours(): CourseHours {
  const byChapter = new Map<string, number>();
  for (const file of lessonFiles(repoRoot).filter(isChapterLesson)) {
    const chapter = lessonPath(file).split('/')[1]!;
    byChapter.set(chapter, (byChapter.get(chapter) ?? 0) + minutesWithExercises(file));
  }
  const chapters = Object.fromEntries([...byChapter].map(([id, each]) => [id, Math.round(each / 60)]));
  return { chapters, course: sum(chapters), core: Math.round(sum(coreModuleMinutesByItem()) / 60) };
}

const sum = (values: Readonly<Record<string, number>>) =>
  Object.values(values).reduce((all, each) => all + each, 0);

const minutesWithExercises = (file: string): number =>
  [...readText(`${repoRoot}/${file}`).matchAll(/^<Exercise\s+id="([^"]+)"/gm)].reduce(
    (all, [, id]) => all + minutesOfExercise(id!),
    minutesOfLesson(file),
  );
