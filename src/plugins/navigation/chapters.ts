import type { SyllabusChapter } from '../../features/course/catalogue-types-and-paths.ts';
import { coreLessons } from '../../features/course/core-module.ts';
import { readChapterFrontMatter, chapterFolders, withoutNumber } from '../../catalogue/catalogue.ts';
import { isInDisabledChapter } from '../../catalogue/course-settings.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { escapeMarkup } from '../../lib/text/escape-markup.ts';

/**
 * The enabled chapters, in order. A chapter keeps its number if an earlier one is disabled, because lessons refer to it.
 */
export const readChapters = (): readonly SyllabusChapter[] =>
  chapterFolders(repoRoot)
    .filter((folder) => !isInDisabledChapter(folder))
    .map((folder) => {
      const {
        title,
        description,
        goal = description,
        topics,
        chapter_number,
      } = readChapterFrontMatter(folder, repoRoot);
      return { id: withoutNumber(folder), number: chapter_number ?? parseInt(folder), title, goal, topics };
    });

/** Replaces `<OtherCoreLessons />` in the overview with a section for each chapter on the core path that has none yet. */
export const expandOtherCoreLessonsTag = (text: string): string =>
  text.replace(/^<OtherCoreLessons \/>$/m, () =>
    readChapters()
      .filter(({ id }) => coreLessons.some((lesson) => lesson.startsWith(`${id}/`)))
      .filter(({ id }) => !text.includes(`<CoreLessons section="${id}"`))
      .map(({ id, title }) => `## ${escapeMarkup(title)}\n\n<CoreLessons section="${id}" />`)
      .join('\n\n'),
  );
