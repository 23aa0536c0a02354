import { basename, dirname } from 'node:path';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { escapeMarkup } from '../../lib/text/escape-markup.ts';
import { omitDisabledLines } from '../navigation/disabled-pages.ts';
import { readLessonFiles } from './glossary.ts';
import { findElements, rangeOf, replaceElements } from '../../lib/node/parse-markdown.ts';

/**
 * Replaces `<ChapterSummary />` on a chapter's page with the recaps of its lessons, as Markdown.
 *
 * @param path the page's file, such as `docs/03-raft/index.mdx`
 */
export function expandChapterSummaryTag(text: string, path: string): string {
  return replaceElements(text, 'ChapterSummary', () => {
    const recaps = readLessonFiles()
      .filter(({ file }) => file.startsWith(`docs/${basename(dirname(path))}/`))
      .flatMap(({ file, title }) => {
        const lesson = omitDisabledLines(readText(`${repoRoot}/${file}`));
        const recap = findElements(lesson, 'Recap')[0]?.children?.flatMap(rangeOf);
        if (!recap?.length) return [];
        const link = `[${escapeMarkup(title)}](./${encodeURI(file.split('/').slice(2).join('/'))})`;
        return [`### ${link}`, lesson.slice(recap[0], recap.at(-1)).trim()];
      });
    return [
      '## Chapter summary',
      'These are the recaps of all lessons in this chapter. Print this page to keep them for review.',
      ...recaps,
    ].join('\n\n');
  });
}
