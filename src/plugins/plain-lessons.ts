import GithubSlugger from 'github-slugger';
import {
  frontMatterIn,
  lessonFiles,
  readAbout,
  type About,
  type FrontMatter,
} from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { anchorOf, lessonPath } from '../features/course/catalogue.ts';
import { withFacts } from './facts.ts';
import { withGlossary } from './glossary.ts';

/** What a reader sees of a lesson, without its code, its figures and the answers to its questions. */
export interface PlainLesson extends FrontMatter {
  /** The text before the first heading, then one part for each heading and exercise. */
  readonly parts: readonly Part[];
}

export interface Part {
  /** Begins with `#`; empty for the text before the first heading. */
  readonly anchor: string;
  readonly title: string;
  readonly text: string;
}

/** Each lesson, chapter and other page of `docs`, with its path below the base path. */
export const plainLessons = (): readonly (PlainLesson & { readonly path: string })[] =>
  lessonFiles(root).map((file) => ({
    path: lessonPath(file),
    ...plainLesson(withFacts(withGlossary(readText(`${root}/${file}`))), (exercise) =>
      readAbout(exercise, root),
    ),
  }));

const inTag = String.raw`(?:"[^"]*"|[^">])*`;

export function plainLesson(
  mdx: string,
  about: (exercise: string) => Pick<About, 'title' | 'summary'>,
): PlainLesson {
  const frontMatter = frontMatterIn(mdx);
  const slugger = new GithubSlugger();
  const parts = [{ anchor: '', title: frontMatter.title, text: '' }];
  const exercises: Part[] = [];
  const begin = (title: string, anchor = slugger.slug(title)) =>
    void parts.push({ anchor: `#${anchor}`, title, text: '' });
  const blocks = mdx
    .replace(/^---[\s\S]*?\n---\n/, '')
    .replace(/^import .*$/gm, '')
    .replace(/^```[\s\S]*?^```/gm, '')
    // The explanation of a choice would reveal the answer.
    .replace(new RegExp(`(<Choice${inTag}>)[\\s\\S]*?</Choice>`, 'g'), '$1')
    .split(/\n\s*\n/)
    .map((block) => block.trim());
  for (const block of blocks) {
    const [, heading] = /^##+ (.+)$/.exec(block) ?? [];
    const [, exercise] = /^<Exercise\s+id="([^"]+)"/.exec(block) ?? [];
    if (heading !== undefined) begin(prose(heading));
    else if (exercise !== undefined) {
      const { title, summary } = about(exercise);
      exercises.push({ anchor: `#${anchorOf(exercise)}`, title, text: summary });
    } else if (block === '<Recap>') begin('Recap', 'recap');
    else if (block === '<Sources>') begin('Sources', 'sources');
    else {
      const text = prose(block);
      if (text) parts.at(-1)!.text += `${text}\n`;
    }
  }
  return { ...frontMatter, parts: [...parts, ...exercises] };
}

/** Text without Markdown syntax; for an element, the text that it shows. */
const prose = (markdown: string) =>
  markdown
    .replace(new RegExp(`<[A-Z]\\w*(${inTag})>`, 'g'), (_, attributes: string) =>
      [...attributes.matchAll(/\b(?:question|answer|claim|title)="([^"]*)"/g)]
        .map(([, words]) => words)
        .join(' '),
    )
    .replace(/<\/[A-Z]\w*>/g, '')
    .replace(/<\/?[a-z]+\b[^>]*>/g, ' ')
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/^\s*(?:[-*]|\d+\.) /gm, '')
    .replace(/^\|[-| :]+\|$/gm, '')
    .replace(/[*`|]/g, '')
    .trim();
