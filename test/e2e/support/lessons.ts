import { isChapterLesson, readPageTitle } from '../../../src/catalogue/catalogue.ts';
import { enabledLessonFiles } from '../../../src/catalogue/course-settings.ts';
import { readText } from '../../../src/lib/node/read-text.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import { lessonPath } from './paths.ts';

/** The MDX file of every lesson, in course order and without the chapters' overviews. */
export const lessons = enabledLessonFiles(repoRoot).filter(isChapterLesson);

export const titleOf = (lesson: string) => readPageTitle(`${repoRoot}/${lesson}`);

/** The URL of the lesson that has this live diagram, relative to the base path. */
export function lessonWithDiagram(name: string): string {
  const file = enabledLessonFiles(repoRoot).find((file) =>
    readText(`${repoRoot}/${file}`).includes(`<LiveDiagram name="${name}"`),
  );
  if (!file) throw new Error(`No lesson has <LiveDiagram name="${name}" />.`);
  return lessonPath(file);
}
