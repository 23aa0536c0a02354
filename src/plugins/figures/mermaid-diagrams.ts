import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { filesUnder } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { slugify } from '../../lib/text/slugify.ts';
import { readText } from '../../lib/node/read-text.ts';
import { isDevServer } from '../bundler/lazy-assets.ts';
import { authoredFiles } from '../markdown/authored-files.ts';
import { nodesIn, parseInPlace } from '../../lib/node/parse-markdown.ts';

/** A Mermaid code block in a lesson, and the location of its rendered SVG. */
export interface MermaidDiagram {
  readonly title: string;
  readonly alt: string;
  readonly source: string;
  /** Path of the SVG from the root of the repository. */
  readonly file: string;
  /** Changes with the Mermaid source and with `rendererVersion`. */
  readonly hash: string;
}

/** Increment this when the output of scripts/diagrams.ts changes. It invalidates all committed SVGs. */
const rendererVersion = 3;

/** A phone shows a diagram at most 358 pixels wide, and its 15-pixel text must not shrink below 12. */
export const maxDiagramWidthPx = Math.floor((358 * 15) / 12);

export const hashMermaidSource = (source: string) =>
  createHash('sha256').update(`${rendererVersion}\n${source.trim()}`).digest('hex').slice(0, 16);

export function parseMermaidTitleAndAlt(meta: string): { title: string; alt: string } {
  const read = (name: string) => new RegExp(`\\b${name}="([^"]*)"`).exec(meta)?.[1] ?? '';
  return { title: read('title'), alt: read('alt') };
}

/** The Mermaid code blocks of these pages that can be prerendered: those with a title and alt text. */
export const readMermaidDiagrams = (pages: readonly string[]): MermaidDiagram[] =>
  pages.flatMap((lesson) => {
    const text = readText(`${repoRoot}/${lesson}`);
    return (text.includes('mermaid') ? nodesIn(parseInPlace(text)) : []).flatMap(({ lang, meta, value }) => {
      const { title, alt } = parseMermaidTitleAndAlt(meta ?? '');
      if (lang !== 'mermaid' || !title || !alt) return [];
      const file = `${dirname(lesson)}/figures/${slugify(title)}.svg`;
      return { title, alt, source: value!.trim(), file, hash: hashMermaidSource(value!) };
    });
  });

/** Whether the browser may have to render a diagram. If not, Mermaid stays out of the build and the offline cache. */
export const needsMermaidTheme = (): boolean =>
  isDevServer ||
  authoredFiles().some((page) => {
    const uses = readText(`${repoRoot}/${page}`).match(/(```|~~~|<|@theme\/|theme-) *mermaid/gi) ?? [];
    return (
      uses.length > readMermaidDiagrams([page]).filter(({ file, hash }) => readRenderedSvg(file, hash)).length
    );
  });

/**
 * The rendered SVGs in `docs` that none of the diagrams uses. An author's own SVG images don't count.
 *
 * @returns their paths from the root
 */
export const findUnusedRenderedSvgs = (
  diagrams: readonly Pick<MermaidDiagram, 'file'>[],
  root = repoRoot,
): string[] =>
  filesUnder(`${root}/docs`, '.svg')
    .map((file) => `docs/${file}`)
    .filter((file) => !diagrams.some((diagram) => diagram.file === file))
    .filter((file) => readText(`${root}/${file}`).includes('<svg data-fence="'));

/** @returns the committed SVG, or undefined if it's missing or was rendered from a different source */
export function readRenderedSvg(file: string, hash: string): string | undefined {
  const path = `${repoRoot}/${file}`;
  const svg = existsSync(path) ? readText(path) : '';
  return svg.includes(`data-fence="${hash}"`) ? svg : undefined;
}
