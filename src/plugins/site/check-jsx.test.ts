import { expect, it } from 'vitest';
import { attributeOf, parseMarkdown } from '../../lib/node/parse-markdown.ts';
import { diagramsInScript, findRenderProblems, readGlobalComponents } from './check-jsx.ts';

const problemsIn = (text: string) =>
  findRenderProblems(parseMarkdown(`# Fees\n\n${text}`), readGlobalComponents());

it.each([
  ['<Recapp>It ends.</Recapp>', 'no component <Recapp>'],
  ['See <Charts.Bar />.', 'no component <Charts>'],
  ['Call /accounts/{id}.', 'id isn’t defined'],
  ['Hello {{ customer }}.', 'customer isn’t defined'],
  ['<p style="color: red">Late</p>', 'must be an object'],
])('reports %s with its line', (text, message) => {
  expect(problemsIn(text)).toEqual([{ line: 3, message: expect.stringContaining(message) }]);
});

it.each([
  '<Recap>It ends.</Recap>',
  "import { Bar as Chart } from './charts';\n\n<Chart />",
  'export const fee = 3, Tag = () => null;\n\n<Tag>{fee}</Tag>',
  '{frontMatter.title} {props.name} {Math.PI} {/* note */} `{id}` <>text</>',
  "<p style={{ color: 'red' }}>Late</p>",
  '## Limits {#limits}',
])('accepts %j', (text) => expect(problemsIn(text)).toEqual([]));

it.each([
  ['"graph TD"', 'graph TD'],
  ["{'graph TD\\nA'}", 'graph TD\nA'],
  ['{`graph TD\nA`}', 'graph TD\nA'],
  ['{`graph ${direction}`}', undefined],
])('reads the diagram value=%j in a page and in a script', (value, source) => {
  const tag = `<Mermaid value=${value} />`;
  expect(attributeOf(parseMarkdown(tag).children![0]!, 'value')).toBe(source);
  expect(diagramsInScript(`export default () =>\n${tag};`)).toEqual(source ? [{ line: 2, source }] : []);
});
