import { expect, it } from 'vitest';
import { ownPages } from '../../../test/course/house-style.ts';
import { lessonPath } from '../../features/course/catalogue-types-and-paths.ts';
import { toPlainLesson, readPlainLessons } from './plain-text-lessons.ts';

const about = () => ({ title: 'Count votes', summary: 'More than half & nothing less.' });
const page = toPlainLesson(
  `---
title: Replicas
description: What a voter learns.
keywords: [voting, majority]
---

<Hook>

A *broken* bank with [two sides](./other.mdx).

</Hook>

## Count \`all\` votes

\`\`\`ts
const hidden = true;
\`\`\`

<Predict id="p" question="Is 2 > 1?">
<Choice answer="Yes" correct>

The answer is given away.

</Choice>
</Predict>

<Exercise id="machines/count-votes" />

<Recap>

- All of it.

</Recap>
`,
  about,
);

it('keeps the front matter, and gives each heading the same anchor as the lesson does', () => {
  expect(page).toEqual({
    title: 'Replicas',
    description: 'What a voter learns.',
    keywords: ['voting', 'majority'],
    parts: [
      { anchor: '', title: 'Replicas', text: 'A broken bank with two sides.\n' },
      { anchor: '#count-all-votes', title: 'Count all votes', text: 'Is 2 > 1?\nYes\n' },
      { anchor: '#recap', title: 'Recap', text: 'All of it.\n' },
      { anchor: '#exercise-count-votes', title: 'Count votes', text: 'More than half & nothing less.' },
    ],
  });
});

it('leaves no MDX syntax in any lesson of the course', () => {
  // A company's page can quote such text as code, for example `Map<K, V>`.
  const own = ownPages.map(lessonPath);
  for (const { path, parts } of readPlainLessons().filter(({ path }) => own.includes(path)))
    for (const { text } of parts) expect(text, path).not.toMatch(/<\/[A-Z]|\*\*|className|^import /m);
});

it('finds the sections that Docusaurus renders', () => {
  const text =
    '# T\n## One\nAt host:port.\n~~~\n## Code\n~~~\n<!--\n## Hidden\n-->\n\nOne\n---\n## A {#x}\n## B {/* #y */}\n';
  expect(toPlainLesson(text, about).parts.map((part) => Object.values(part).join('|'))).toEqual([
    '|T|',
    '#one|One|At host:port.\n',
    '#one-1|One|',
    '#x|A|',
    '#y|B|',
  ]);
});

it('follows the site’s Markdown format, and names a page that it can’t parse', () => {
  const text = '# GET /fees/{id}\n\n    fee = { a: 1 }\n\n<div>Monthly<hr></div>\n';
  const read = (file: string, format: string) => () => toPlainLesson(text, about, file, format).parts;
  expect(read('a.md', 'detect')()).toEqual([{ anchor: '', title: 'GET /fees/{id}', text: 'Monthly\n' }]);
  expect(read('a.md', 'mdx')).toThrow(/^a\.md:3: /);
  expect(read('a.mdx', 'detect')).toThrow(/^a\.mdx:3: /);
});

it('keeps a line of code for each identifier, except from Mermaid and a choice’s explanation', () => {
  const text = [
    '# T',
    '~~~ts\nif (ok) {\n  commitSync(1);\n  commitSync(2);\n  wait(10_000);\n  wait(MAX_WAIT);\n}\n~~~',
    '~~~mermaid\nsequenceDiagram\n~~~',
    '<Choice answer="Yes">\n\n~~~ts\ntheAnswer();\n~~~\n\n</Choice>',
  ].join('\n\n');
  expect(toPlainLesson(text, about).parts[0]!.code).toEqual(['commitSync(1);', 'wait(MAX_WAIT);']);
});
