import { expect, it } from 'vitest';
import { glossary } from '../../docs/glossary/terms.ts';
import { readLessonFiles, createTermFinder, expandGlossaryTag } from '../../src/plugins/markdown/glossary.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { isRenamed, ownPages } from './house-style.ts';

const find = createTermFinder(glossary);
const lessons = readLessonFiles().map(({ name, file }) => ({ name, file, text: proseOf(file) }));

/** A lesson's text without its `term:` line, sources, link targets and component attributes. */
function proseOf(file: string): string {
  return readText(`${repoRoot}/${file}`)
    .replace(/^term: .*$/m, '')
    .replace(/<Sources>[\s\S]*?<\/Sources>/, '')
    .replace(/\]\([^)]*\)/g, ']')
    .replace(/\b(id|files|scenario|preset|story|faults|hide|find)="[^"]*"/g, '');
}

it('the glossary names each term once, and explains it in a sentence or two', () => {
  const names = glossary.map(({ term }) => term.toLowerCase());
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  for (const { term, meaning } of isRenamed ? [] : glossary) {
    expect(meaning, term).toMatch(/^[A-Z].{14,220}\.$/);
    expect(meaning, term).not.toMatch(/\b(simply|just|easy|easily|obviously|trivial|of course)\b/i);
  }
});

it.each(glossary)('“$term” is taught in a lesson that exists and uses it', ({ term, lesson }) => {
  const definingLesson = lessons.find(({ name }) => name === lesson);
  expect(definingLesson, `There is no lesson ${lesson}. Correct it in docs/glossary/terms.ts`).toBeDefined();
  if (!ownPages.includes(definingLesson!.file)) return;
  const used = find(definingLesson!.text).map((use) => use.term.term);
  expect(used, `${definingLesson!.file} does not use “${term}”`).toContain(term);
});

it('the page has every term, in alphabetical order', () => {
  const file = 'docs/glossary/index.mdx';
  const page = expandGlossaryTag(readText(`${repoRoot}/${file}`), file);
  const headings = [...page.matchAll(/^### (.+)$/gm)].map(([, term]) => term!);
  expect(headings).toEqual(
    glossary.map(({ term }) => term).sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1)),
  );
});
