import { glossary, type Term } from '../../../docs/glossary/terms.ts';
import { isChapterLesson, readFrontMatter } from '../../catalogue/catalogue.ts';
import { enabledLessonFiles, isInDisabledChapter } from '../../catalogue/course-settings.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { escapeMarkup } from '../../lib/text/escape-markup.ts';
import { lessonPath } from '../../features/course/catalogue-types-and-paths.ts';
import { replaceElements } from '../../lib/node/parse-markdown.ts';

/** The terms that the enabled chapters teach. */
export const enabledTerms = glossary.filter(({ lesson }) => !isInDisabledChapter(lesson));

/** An occurrence of a glossary term in a text. `word` is its spelling there, and `index` its offset. */
export interface TermOccurrence {
  readonly term: Term;
  readonly word: string;
  readonly index: number;
}

/**
 * Returns a function that finds glossary terms in a text. The longest match wins: “joint consensus” doesn't
 * also match “consensus”.
 */
export function createTermFinder(terms: readonly Term[]): (text: string) => TermOccurrence[] {
  const termsBySpelling = new Map(
    terms.flatMap((term) =>
      [term.term, `${term.term}s`, ...(term.forms ?? [])].map((form) => [form.toLowerCase(), term] as const),
    ),
  );
  const longestFirst = [...termsBySpelling.keys()].sort((a, b) => b.length - a.length);
  // A term can span a line break.
  const pattern = new RegExp(
    `(?<![\\w-])(?:${longestFirst.join('|').replaceAll(' ', '\\s+') || '(?!)'})(?![\\w-])`,
    'gi',
  );
  return (text) =>
    [...text.matchAll(pattern)].map(({ 0: word, index }) => ({
      term: termsBySpelling.get(word.toLowerCase().replace(/\s+/g, ' '))!,
      word,
      index,
    }));
}

export interface LessonFile {
  /** The lesson's URL path without the outer slashes, as glossary entries refer to it. */
  readonly name: string;
  /** Relative to the repository root. */
  readonly file: string;
  readonly title: string;
  readonly term?: string;
}

/** The enabled lessons in their order, without the chapters' own pages. */
export const readLessonFiles = (): readonly LessonFile[] =>
  enabledLessonFiles(repoRoot)
    .filter(isChapterLesson)
    .map((file) => {
      const { title, term } = readFrontMatter(`${repoRoot}/${file}`);
      return { name: lessonPath(file).slice(1, -1), file, title, term };
    });

/** Replaces `<Glossary />` with the glossary's entries, as Markdown. On another page, the tag is the owner's. */
export const expandGlossaryTag = (text: string, path: string): string =>
  /docs[\\/]glossary[\\/]/.test(path) ? replaceElements(text, 'Glossary', glossaryText) : text;

/** The entries in alphabetical order, with a heading for each letter and each term. */
function glossaryText(): string {
  const lessons = new Map(readLessonFiles().map((lesson) => [lesson.name, lesson]));
  const letterOf = ({ term }: Term) => term[0]!.toUpperCase();
  const sorted = [...enabledTerms].sort((a, b) => a.term.localeCompare(b.term, 'en'));
  const letters = new Set(sorted.map(letterOf));
  return [...letters]
    .flatMap((letter) => [`## ${letter}`, ...sorted.filter((term) => letterOf(term) === letter).map(entry)])
    .join('\n\n');

  function entry({ term, meaning, lesson }: Term) {
    const { title, file } = lessons.get(lesson)!;
    return `### ${term}\n\n${meaning} [${escapeMarkup(title)}](${encodeURI(file.replace(/^docs/, '..'))})`;
  }
}
