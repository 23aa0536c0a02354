/** Leaves the pages that the settings disable out of the site, and turns links to them into plain text. */
import { dirname, relative, resolve } from 'node:path';
import type { Definition, Link, LinkReference } from 'mdast';
import type { Node, Parent } from 'unist';
import { visit } from 'unist-util-visit';
import { exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import { coreReviewPath } from '../../features/course/core-module-constants.ts';
import { coreReviewCards } from '../../features/course/core-review.ts';
import { isOptionalPage } from '../../features/course/course-path.ts';
import { pageUrl, chapterFolders, exerciseIds, lessonFiles } from '../../catalogue/catalogue.ts';
import { enabledLessonFiles, isInDisabledChapter } from '../../catalogue/course-settings.ts';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { scanTags } from '../../lib/text/scan-tags.ts';
import { labPath } from '../../systems/raft/lab-link.ts';
import type { JsxElement } from '../markdown/jsx-nodes.ts';

const hasFinalReview = coreReviewCards.length > 0;

/** Relative to `docs`. */
const disabledFolders = [
  ...chapterFolders(repoRoot).filter(isInDisabledChapter),
  ...(hasFinalReview ? [] : [coreReviewPath.slice(1, -1)]),
];

/** The `exclude` option of the docs plugin. It replaces the default, which excludes names that begin with `_`. */
export const excludedDocs = ['**/_*', '**/_*/**', ...disabledFolders.map((folder) => `${folder}/**`)];

/** The exercises of two chapters link to the cluster lab's page, and so does a lab that's embedded in any page. */
const hasClusterLab =
  !['raft', 'hunts'].every(isInDisabledChapter) ||
  enabledLessonFiles(repoRoot).some((file) => readText(`${repoRoot}/${file}`).includes('<ClusterLab'));

/** The `exclude` option of the pages plugin. It replaces the default, which is the first four patterns. */
export const excludedPages = [
  '**/_*',
  '**/_*/**',
  '**/*.test.{js,jsx,ts,tsx}',
  '**/__tests__/**',
  ...(hasClusterLab ? [] : ['lab.tsx']),
];

/** @param file relative to the repository root */
export const isDisabledPage = (file: string): boolean =>
  disabledFolders.some((folder) => file.startsWith(`docs/${folder}/`));

function isDisabledPart(needed: string): boolean {
  if (needed.startsWith('core:')) return isOptionalPage(`/${needed.slice('core:'.length)}/`);
  return needed === 'final-review' ? !hasFinalReview : isInDisabledChapter(needed);
}

/**
 * Removes each line that has a comment of the form `needs: raft`, if that chapter or `final-review` is disabled. A
 * `##` heading takes its section with it. `<Needs chapter="raft events">` does the same for a part of a line.
 * `core:` before the URL of a chapter, lesson or exercise requires it to be on the core path.
 */
export const omitDisabledLines = (mdx: string, isMissing = isDisabledPart): string =>
  scanTags(mdx, 'Needs')
    .reduceRight((text, { start, end, attributes: { chapter } }) => {
      const close = text.indexOf('</Needs>', end);
      if (!chapter || close < 0) return text;
      const content = chapter.split(' ').some(isMissing) ? '' : text.slice(end, close);
      return text.slice(0, start) + content + text.slice(close + '</Needs>'.length);
    }, mdx)
    .replace(/^## .* \{\/\* needs: ([\w:/-]+) \*\/\}\n(?:(?!## ).*\n)*/gm, (section, needed: string) =>
      isMissing(needed) ? '' : section,
    )
    .replace(
      /^(.*) \{\/\* needs: ([\w:/-]+) \*\/\}(.*\n?)/gm,
      (_, before: string, needed: string, after: string) => (isMissing(needed) ? '' : before + after),
    );

/**
 * Replaces each link to a disabled page with its text. Only a page that exists counts as disabled, so a broken link
 * still fails the build. This must run before Docusaurus resolves links.
 */
export function remarkDisabledLinks() {
  const files = lessonFiles(repoRoot).filter(isDisabledPage);
  const paths = [
    ...files.map((file) => pageUrl(file, repoRoot)),
    ...exerciseIds(repoRoot).filter(isInDisabledChapter).map(exercisePath),
    ...(hasClusterLab ? [] : [labPath]),
  ];
  return (tree: Node, file: { readonly path: string }) => {
    const fromRoot = (path: string) => relative(repoRoot, path).replaceAll('\\', '/');
    function isDisabled(url: unknown): boolean {
      if (typeof url !== 'string' || /^([a-z]+:|\/\/|#)/i.test(url)) return false;
      const target = url.replace(/[?#].*/, '');
      // Docusaurus looks for a file next to the page, then in `docs`, and then in the repository root.
      if (/\.mdx?$/.test(target))
        return [dirname(file.path), `${repoRoot}/docs`, repoRoot].some((folder) =>
          files.includes(fromRoot(resolve(folder, `./${target}`))),
        );
      const { pathname } = new URL(target, `https://site${pageUrl(fromRoot(file.path), repoRoot)}`);
      return paths.includes(pathname.replace(/\/?$/, '/'));
    }
    const definitions = new Map<string, string>();
    visit(tree, 'definition', ({ identifier, url }: Definition) => void definitions.set(identifier, url));
    function urlOf(node: Node): unknown {
      if (node.type === 'link' || node.type === 'definition') return (node as Link).url;
      if (node.type === 'linkReference') return definitions.get((node as LinkReference).identifier);
      const { name, attributes } = node as JsxElement;
      if (name !== 'a' && name !== 'Link') return undefined;
      return attributes.find(({ name }) => name === 'to' || name === 'href')?.value;
    }
    visit(tree, (node: Node, index?: number, parent?: Parent) => {
      if (!isDisabled(urlOf(node))) return undefined;
      parent!.children.splice(index!, 1, ...((node as Partial<Parent>).children ?? []));
      return index;
    });
  };
}
