import { relative } from 'node:path';
import type { ParseFrontMatter } from '@docusaurus/types';
import { lessonPath } from '../features/course/catalogue-types-and-paths.ts';
import { repoRoot } from '../lib/node/repo-root.ts';

/**
 * Gives each page the URL that the rest of the course derives from its path. By default, a page that's a single
 * file has no final slash, so its exercises and progress wouldn't be found.
 */
export const addSlugToFrontMatter: ParseFrontMatter = async (params) => {
  const { frontMatter, content } = await params.defaultParseFrontMatter(params);
  const file = relative(repoRoot, params.filePath).replaceAll('\\', '/');
  const isPage = file.startsWith('docs/') && !file.includes('/_');
  return { frontMatter: isPage ? { ...frontMatter, slug: lessonPath(file) } : frontMatter, content };
};
