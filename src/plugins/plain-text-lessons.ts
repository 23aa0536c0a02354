import GithubSlugger from 'github-slugger';
import {
  exercisesInPage,
  lessonFiles,
  readExerciseMetadata,
  type ExerciseMetadata,
} from '../grading/cli/catalogue.ts';
import { parseFrontMatter, type FrontMatter } from '../grading/cli/metadata.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { exerciseAnchor, lessonPath } from '../features/course/catalogue-types-and-paths.ts';
import { isDisabledPage, omitDisabledLines } from './disabled-pages.ts';
import { expandFactTags } from './engine-facts.ts';
import { expandGlossaryTag } from './glossary.ts';

/** A lesson as plain text, without its code, figures and answers. Used for search and for reading times. */
export interface PlainLesson extends FrontMatter {
  /** The text before the first heading, then one part for each heading and exercise. */
  readonly parts: readonly LessonSection[];
}

export interface LessonSection {
  /** Begins with `#`; empty for the text before the first heading. */
  readonly anchor: string;
  readonly title: string;
  readonly text: string;
}

/** Converts every enabled page in `docs` to plain text. `path` is relative to the site's base path. */
export const readPlainLessons = (): readonly (PlainLesson & { readonly path: string })[] =>
  lessonFiles(repoRoot)
    .filter((file) => !isDisabledPage(file))
    .map((file) => ({
      path: lessonPath(file),
      ...toPlainLesson(
        expandFactTags(expandGlossaryTag(omitDisabledLines(readText(`${repoRoot}/${file}`)))),
        (exercise) => readExerciseMetadata(exercise, repoRoot),
        file,
      ),
    }));

const inTag = String.raw`(?:"[^"]*"|[^">])*`;

export function toPlainLesson(
  mdx: string,
  metadataOf: (exercise: string) => Pick<ExerciseMetadata, 'title' | 'summary'>,
  file = 'The page',
): PlainLesson {
  const frontMatter = parseFrontMatter(mdx, file);
  const slugger = new GithubSlugger();
  const parts = [{ anchor: '', title: frontMatter.title, text: '' }];
  const exercises: LessonSection[] = [];
  const startSection = (title: string, anchor = slugger.slug(title)) =>
    void parts.push({ anchor: `#${anchor}`, title, text: '' });
  const blocks = mdx
    .replace(/^---[\s\S]*?\n---\n/, '')
    .replace(/^(import|#) .*$/gm, '')
    .replace(/^```[\s\S]*?^```/gm, '')
    // The explanation of a choice would reveal the answer.
    .replace(new RegExp(`(<Choice${inTag}>)[\\s\\S]*?</Choice>`, 'g'), '$1')
    .split(/\n\s*\n/)
    .map((block) => block.trim());
  for (const block of blocks) {
    const [, heading] = /^##+ (.+)$/.exec(block) ?? [];
    const [exercise] = exercisesInPage(block);
    if (heading !== undefined) startSection(stripMarkup(heading));
    else if (exercise !== undefined) {
      const { title, summary } = metadataOf(exercise);
      exercises.push({ anchor: `#${exerciseAnchor(exercise)}`, title, text: summary.replaceAll('`', '') });
    } else if (block === '<Recap>') startSection('Recap', 'recap');
    else if (block === '<Sources>') startSection('Sources', 'sources');
    else {
      const text = stripMarkup(block);
      if (text) parts.at(-1)!.text += `${text}\n`;
    }
  }
  return { ...frontMatter, parts: [...parts, ...exercises] };
}

/** Text without Markdown syntax; for an element, the text that it shows. */
const stripMarkup = (markdown: string) =>
  markdown
    .replace(new RegExp(`<[A-Z]\\w*(${inTag})>`, 'g'), (_, attributes: string) =>
      [...attributes.matchAll(/\b(?:question|answer|title)="([^"]*)"/g)].map(([, words]) => words).join(' '),
    )
    .replace(/<\/[A-Z]\w*>/g, '')
    .replace(/<\/?[a-z]+\b[^>]*>/g, ' ')
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/^\s*(?:[-*]|\d+\.) /gm, '')
    .replace(/^\|[-| :]+\|$/gm, '')
    .replace(/[*`|]/g, '')
    .trim();
