import { compile } from '@mdx-js/mdx';
import type { Parent } from 'unist';
import { visit } from 'unist-util-visit';
import { expect, it } from 'vitest';
import type { Term } from '../../../docs/glossary/terms.ts';
import remarkTerms from './remark-terms.ts';

const lessons = ['voting', 'clocks', 'elections'].map((name, index) => ({
  name: `course/${name}`,
  file: `docs/01-course/0${index + 1}-${name}/index.mdx`,
  title: `On ${name}`,
}));
const terms: readonly Term[] = [
  { term: 'quorum', meaning: 'Enough `votes` to decide.', lesson: 'course/voting' },
  { term: 'joint quorum', meaning: 'Two at once.', lesson: 'course/elections' },
  { term: 'tick', forms: ['ticking'], meaning: 'A step of a clock.', lesson: 'course/clocks' },
  { term: 'vote', meaning: 'A yes or a no.', lesson: 'course/voting', used: 'everywhere' },
];

interface Element extends Parent {
  readonly name?: string;
  readonly value?: string;
  readonly url?: string;
  readonly attributes?: readonly { readonly value: string }[];
}

/**
 * Compiles a lesson, and returns its text with the marked terms in square brackets, and their `Term` nodes.
 */
async function marked(
  text: string,
  lesson = 'elections',
  options = { terms, lessons },
  frontMatter: object = { houseStyle: true },
) {
  const marks: Element[] = [];
  let read = '';
  const collect = () => (tree: Parent) =>
    visit(tree, (node) => {
      const element = node as Element;
      if (element.name === 'Term') {
        marks.push(element);
        const [before, word, after] = element.attributes!.map(({ value }) => value);
        read += `${before}[${word}]${after}`;
        return 'skip';
      }
      read += element.value ?? '';
      return undefined;
    });
  const { file } = options.lessons.find(({ name }) => name.endsWith(lesson))!;
  await compile(
    { value: text, path: `/home/anybody/${file}`, data: { frontMatter } },
    { remarkPlugins: [[remarkTerms, options], collect] },
  );
  return { read, marks };
}
const read = async (text: string, lesson?: string) => (await marked(text, lesson)).read;

it('marks a term where a later lesson first uses it, and there only', async () => {
  expect(await read('A quorum. One more quorum.\n\nA third quorum.')).toBe(
    'A [quorum]. One more quorum.A third quorum.',
  );
});

it.each([{}, { houseStyle: false }])('marks nothing on a page with the front matter %j', async (fields) => {
  expect((await marked('A quorum.', 'elections', { terms, lessons }, fields)).marks).toEqual([]);
});

it('marks several terms of one sentence, in any of their forms', async () => {
  expect(await read('While *ticking*, two quorums tick; then all is quiet.')).toBe(
    'While [ticking], two [quorums] tick; then all is quiet.',
  );
});

it('passes the adjacent punctuation to the term, which keeps it on the same line', async () => {
  const { read, marks } = await marked('Wait (tick). The quorum’s size grows.');
  expect(read).toBe('Wait ([tick]). The [quorum]’s size grows.');
  expect(marks.map(({ attributes }) => attributes!.map(({ value }) => value))).toEqual([
    ['(', 'tick', ').'],
    ['', 'quorum', '’s'],
  ]);
});

it('does not mark a term in its own lesson, nor before it', async () => {
  expect(await read('A quorum at each tick.', 'voting')).toBe('A quorum at each tick.');
  expect(await read('A quorum at each tick.', 'clocks')).toBe('A [quorum] at each tick.');
});

it('does not mark a term that the lesson explains itself, in bold', async () => {
  expect(await read('A quorum decides.\n\n- A **quorum** is enough.')).toBe(
    'A quorum decides.A quorum is enough.',
  );
});

it('leaves common words alone, and longer terms that contain one', async () => {
  expect(await read('A vote in a joint quorum.')).toBe('A vote in a joint quorum.');
  expect(await read('A quorum-like subquorum.')).toBe('A quorum-like subquorum.');
});

it.each([
  ['a heading', '## The quorum'],
  ['code', 'The `quorum`.'],
  ['a link', 'The [quorum](#quorum).'],
  ['a question', '<Predict>\n\nWhich quorum?\n\n</Predict>'],
  ['the story', '<Hook>\n\nA quorum fell.\n\n</Hook>'],
  ['the summary', '<Recap>\n\n- A quorum.\n\n</Recap>'],
])('marks nothing in %s, and waits for running text', async (_where, text) => {
  const all = await read(`${text}\n\nHere is a quorum.`);
  expect(all.match(/\[quorum\]/g)).toHaveLength(1);
  expect(all).toMatch(/Here is a \[quorum\]\.$/);
});

it('marks terms in lists, quotations and answers', async () => {
  expect(await read('- a quorum\n\n> a tick')).toBe('a [quorum]a [tick]');
  expect(await read('<Answer>\n\nA quorum.\n\n</Answer>')).toBe('A [quorum].');
});

it('gives the meaning and a link to the lesson that teaches the term', async () => {
  const { marks } = await marked('A quorum.');
  const children = marks[0]!.children as Element[];
  expect(children.map(({ type, value, url }) => [type, value ?? url])).toEqual([
    ['text', 'Enough '],
    ['inlineCode', 'votes'],
    ['text', ' to decide. '],
    ['link', '/course/voting/'],
  ]);
  expect((children[3]!.children[0] as Element).value).toBe('On voting');
});

it('marks at most 12 terms, preferring those taught earliest', async () => {
  const letters = [...'abcdefghijklmnop'];
  const many = letters.map((letter, index) => ({
    term: `term-${letter}`,
    meaning: 'A letter.',
    lesson: index < 2 ? 'course/clocks' : 'course/voting',
  }));
  const { read } = await marked(letters.map((letter) => `term-${letter}`).join(' '), 'elections', {
    terms: many,
    lessons,
  });
  expect(read).toBe(
    letters
      .map((letter, index) => (index >= 2 && index < 14 ? `[term-${letter}]` : `term-${letter}`))
      .join(' '),
  );
});
