import type { SyllabusChapter } from '../../features/course/catalogue-types-and-paths.ts';
import { coreLessons } from '../../features/course/core-module.ts';
import { readChapterFrontMatter, chapterFolders, withoutNumber } from '../../catalogue/catalogue.ts';
import { isInDisabledChapter } from '../../catalogue/course-settings.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { escapeMarkup } from '../../lib/text/escape-markup.ts';
import {
  attributeOf,
  nodesIn,
  parseInPlace,
  rangeOf,
  type MarkdownNode,
} from '../../lib/node/parse-markdown.ts';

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

/**
 * If a page has `<OtherCoreLessons />`, adds a section for each chapter on the core path that has none yet. It goes
 * before the next chapter's section, and the last one before the section with that tag.
 */
export function expandOtherCoreLessonsTag(text: string): string {
  const nodes = text.includes('<OtherCoreLessons') ? nodesIn(parseInPlace(text)) : [];
  const tag = nodes.find(({ name }) => name === 'OtherCoreLessons');
  if (!tag) return text;
  const starts = [0, ...nodes.filter(({ depth }) => depth === 2).map((heading) => rangeOf(heading)[0])];
  const sections = starts.map((start, index) => text.slice(start, starts[index + 1]));
  const sectionOf = (node: MarkdownNode) => starts.findLastIndex((start) => start <= rangeOf(node)[0]);
  let next = sectionOf(tag);
  const [tagStart, tagEnd] = rangeOf(tag);
  sections[next] = text.slice(starts[next], tagStart) + text.slice(tagEnd, starts[next + 1]);
  for (const { id, title } of readChapters().toReversed()) {
    const own = nodes.find((node) => node.name === 'CoreLessons' && attributeOf(node, 'section') === id);
    if (own) next = sectionOf(own);
    else if (coreLessons.some((lesson) => lesson.startsWith(`${id}/`)))
      sections[next || 1] =
        `## ${escapeMarkup(title)}\n\n<CoreLessons section="${id}" />\n\n${sections[next || 1] ?? ''}`;
  }
  return sections.join('');
}
