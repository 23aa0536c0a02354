import { relative } from 'node:path';
import type { ParseFrontMatter } from '@docusaurus/types';
import { lessonPath } from '../../features/course/catalogue-types-and-paths.ts';
import {
  exercisesInPage,
  isChapterLesson,
  lessonFiles,
  pageUrl,
  readPageTitle,
} from '../../catalogue/catalogue.ts';
import { parsePageFields } from '../../catalogue/metadata.ts';
import { ContentError, reportedPages } from '../../lib/node/content-error.ts';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';

/**
 * Gives each page the title and the URL that the rest of the course uses. By default, a page that's a single file has
 * no final slash, so its exercises and progress wouldn't be found.
 */
export const completeFrontMatter: ParseFrontMatter = async (params) => {
  const file = relative(repoRoot, params.filePath).replaceAll('\\', '/');
  const readable = reportedPages()?.includes(file) ? { ...params, fileContent: '' } : params;
  const { frontMatter, content } = await params.defaultParseFrontMatter(readable);
  if (!file.startsWith('docs/') || file.includes('/_')) return { frontMatter, content };
  return {
    frontMatter: {
      title: readPageTitle(`${repoRoot}/${file}`),
      ...frontMatter,
      slug: pageUrl(file, repoRoot),
    },
    content,
  };
};

/** @throws ContentError with a line for each mistake in the front matter of any page */
export function checkPages(root = repoRoot): void {
  const problems = reportedPages() ? [] : findFrontMatterProblems(root);
  if (problems.length > 0) throw new ContentError(problems.join('\n'));
}

/** Each message starts with the page's file and a colon. */
export function findFrontMatterProblems(root: string): string[] {
  const urlOwners = new Map(
    ['/', '/lab/', '/progress/', '/review/'].map((url) => [url, 'a page in src/pages']),
  );
  return lessonFiles(root).flatMap((file) => {
    const url = pageUrl(file, root);
    if (urlOwners.has(url))
      return `${file}: its URL ${url} belongs to ${urlOwners.get(url)}. Change its name or its "slug".`;
    urlOwners.set(url, file);
    // The router takes them for a pattern, so the page would be published as “Page not found”.
    if (/\(.+\)/.test(url))
      return `${file}: Docusaurus can’t serve its URL ${url}, which has parentheses. Change its name or its "slug".`;
    try {
      return unsupportedFields(file, root).map((problem) => `${file}: ${problem}`);
    } catch (error) {
      if (error instanceof ContentError) return error.message;
      throw error;
    }
  });
}

function unsupportedFields(file: string, root: string): string[] {
  const text = readText(`${root}/${file}`);
  const fields = parsePageFields(text, file);
  const hiding = (['draft', 'unlisted'] as const).filter((name) => fields[name]);
  if (fields.houseStyle || (/^docs\/\d+-[^/]+\//.test(file) && !isChapterLesson(file)))
    return [...hiding, ...(pageUrl(file, root) === lessonPath(file) ? [] : ['slug'])].map(
      (name) =>
        `"${name}" can’t be used here, because the course links to this page as ${lessonPath(file)}. Remove the field. To hide a chapter, disable it in docs/course.json.`,
    );
  if (exercisesInPage(text).length === 0) return [];
  return hiding.map(
    (name) =>
      `"${name}" can’t hide a page with an exercise, because Progress and npm test would still list it. Remove the field or the <Exercise> tag.`,
  );
}
