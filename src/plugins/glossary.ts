import { glossary, type Term } from '../../docs/glossary/terms.ts';
import { frontMatterIn, lessonFiles } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { lessonPath } from '../features/course/catalogue.ts';

/** A word of a text that is a term, in whatever form. */
export interface Use {
  readonly term: Term;
  readonly word: string;
  readonly at: number;
}

/** Finds the terms in a text. The longest one counts: “joint consensus” is not “consensus”. */
export function termFinder(terms: readonly Term[]): (text: string) => Use[] {
  const spelled = new Map(
    terms.flatMap((term) =>
      [term.term, `${term.term}s`, ...(term.forms ?? [])].map((form) => [form.toLowerCase(), term] as const),
    ),
  );
  const longestFirst = [...spelled.keys()].sort((a, b) => b.length - a.length);
  // A line may end within a term.
  const any = new RegExp(`(?<![\\w-])(?:${longestFirst.join('|').replaceAll(' ', '\\s+')})(?![\\w-])`, 'gi');
  return (text) =>
    [...text.matchAll(any)].map(({ 0: word, index }) => ({
      term: spelled.get(word.toLowerCase().replace(/\s+/g, ' '))!,
      word,
      at: index,
    }));
}

export interface Lesson {
  /** As a term names it: its address, without the slashes at the ends. */
  readonly name: string;
  /** Below the root of the repository. */
  readonly file: string;
  readonly title: string;
  readonly term?: string;
}

/** The lessons in their order, without the chapters' own pages. */
export const readLessons = (): readonly Lesson[] =>
  lessonFiles(root)
    .filter((file) => file.split('/').length === 4)
    .map((file) => {
      const { title, term } = frontMatterIn(readText(`${root}/${file}`));
      return { name: lessonPath(file).slice(1, -1), file, title, term };
    });

/** What the page of the glossary says: its terms stand for `<Glossary />`. */
export const withGlossary = (text: string): string => text.replace('<Glossary />', glossaryText);

/** In the order of the alphabet, with a heading for each letter and each term. */
function glossaryText(): string {
  const lessons = new Map(readLessons().map((lesson) => [lesson.name, lesson]));
  const letterOf = ({ term }: Term) => term[0]!.toUpperCase();
  const sorted = [...glossary].sort((a, b) => a.term.localeCompare(b.term, 'en'));
  const letters = new Set(sorted.map(letterOf));
  return [...letters]
    .flatMap((letter) => [`## ${letter}`, ...sorted.filter((term) => letterOf(term) === letter).map(entry)])
    .join('\n\n');

  function entry({ term, meaning, lesson }: Term) {
    const { title, file } = lessons.get(lesson)!;
    return `### ${term}\n\n${meaning} [${title}](${file.replace(/^docs/, '..')})`;
  }
}
