import type { PhrasingContent, Text } from 'mdast';
import type { Node, Parent } from 'unist';
import { visit } from 'unist-util-visit';
import type { Term } from '../../../docs/glossary/terms.ts';
import type { FrontMatter } from '../../catalogue/metadata.ts';
import {
  enabledTerms,
  readLessonFiles,
  createTermFinder,
  type LessonFile,
  type TermOccurrence,
} from './glossary.ts';
import { ownComponents } from './own-components.ts';
import { jsxElement } from './jsx-nodes.ts';

interface Options {
  readonly terms: readonly Term[];
  readonly lessons: readonly LessonFile[];
}

interface TermLocation extends TermOccurrence {
  readonly text: Text;
  readonly parent: Parent;
}

/** More would be distracting. */
const maxTermsPerLesson = 12;

/** Terms are marked only in body text, not in the hook, questions, tables, recap or sources. */
const bodyNodeTypes: readonly unknown[] = ['paragraph', 'list', 'listItem', 'blockquote', 'emphasis'];

/**
 * Adds a definition popover to a lesson's first use of each glossary term (docs/glossary/terms.ts) from an
 * earlier lesson. Terms that the lesson defines itself, in bold, are skipped. If there are too many, those
 * taught earliest are preferred. Only pages with `houseStyle` get them, because a company's page can use the
 * same words for other things.
 */
export default function remarkTerms(
  { terms, lessons }: Options = { terms: enabledTerms, lessons: readLessonFiles() },
) {
  const find = createTermFinder(terms);
  const lessonIndexOf = (name: string) => lessons.findIndex((lesson) => lesson.name === name);
  return (tree: Parent, file: { readonly path: string; readonly data: object }) => {
    const { frontMatter } = file.data as { readonly frontMatter?: Partial<FrontMatter> };
    if (!frontMatter?.houseStyle || ownComponents(tree).includes('Term')) return;
    const path = file.path.replaceAll('\\', '/');
    const currentIndex = lessons.findIndex((lesson) => path.endsWith(lesson.file));
    const explained = new Set(boldTexts(tree).flatMap((text) => find(text).map(({ term }) => term)));
    const first = new Map<Term, TermLocation>();
    for (const { text, parent } of bodyTexts(tree)) {
      for (const use of find(text.value)) {
        const isKnown = lessonIndexOf(use.term.lesson) < currentIndex && use.term.used !== 'everywhere';
        if (isKnown && !explained.has(use.term) && !first.has(use.term))
          first.set(use.term, { ...use, text, parent });
      }
    }
    const chosen = [...first.values()]
      .sort((a, b) => lessonIndexOf(a.term.lesson) - lessonIndexOf(b.term.lesson))
      .slice(0, maxTermsPerLesson);
    // Work backward, so that earlier offsets stay valid.
    for (const occurrence of chosen.sort((a, b) => b.index - a.index))
      mark(occurrence, lessons[lessonIndexOf(occurrence.term.lesson)]!.title);
  };
}

function boldTexts(tree: Parent): string[] {
  const texts: string[] = [];
  visit(tree, 'strong', (strong: Parent) =>
    visit(strong, 'text', (text: Text) => void texts.push(text.value)),
  );
  return texts;
}

function* bodyTexts(parent: Parent): Generator<{ readonly text: Text; readonly parent: Parent }> {
  for (const child of parent.children as (Node & { readonly name?: string })[]) {
    if (child.type === 'text') yield { text: child as Text, parent };
    else if (bodyNodeTypes.includes(child.type) || child.name === 'Answer') yield* bodyTexts(child as Parent);
  }
}

/**
 * Splits the text node at the word, and inserts a `<Term>` there. The original node keeps the text before it.
 */
function mark({ text, parent, word, index, term }: TermLocation, lesson: string): void {
  const [head, tail] = [text.value.slice(0, index), text.value.slice(index + word.length)];
  const before = /[([“]*$/.exec(head)![0];
  const after = /^(?:['’]s\b)?[.,:;?!)\]”]*/.exec(tail)![0];
  const rest: Text = { type: 'text', value: tail.slice(after.length) };
  const link = { type: 'link', url: `/${term.lesson}/`, children: [{ type: 'text', value: lesson }] };
  const marked = jsxElement('Text', 'Term', { before, word, after }, [...withCode(`${term.meaning} `), link]);
  text.value = head.slice(0, index - before.length);
  parent.children.splice(parent.children.indexOf(text) + 1, 0, marked, rest);
}

const withCode = (markdown: string): PhrasingContent[] =>
  markdown
    .split('`')
    .map((value, index) => (index % 2 === 0 ? { type: 'text', value } : { type: 'inlineCode', value }));
