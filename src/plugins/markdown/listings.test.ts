import { expect, it } from 'vitest';
import { expandListingTags, extractListing } from './listings.ts';

const source = [
  'class A {',
  '  void a() {',
  '    if (x) {',
  '      y();',
  '    }',
  '  }',
  '',
  '  void b() {}',
  '}',
].join('\n');

it('ends a listing with the brace that closes its first line', () => {
  expect(extractListing(source, 'void a(')).toBe('void a() {\n  if (x) {\n    y();\n  }\n}');
});

it('ends a listing at the first line that has the given text', () => {
  expect(extractListing(source, 'if (x)', 'y()')).toBe('if (x) {\n  y();');
  expect(extractListing(source, 'void b')).toBe('void b() {}');
});

it.each([
  ['void c', undefined, '0 lines contain “void c”'],
  ['void', undefined, '2 lines contain “void”'],
  ['void b', 'y()', 'No later line contains “y()”'],
])('rejects a listing from “%s” to “%s”', (from, to, problem) => {
  expect(() => extractListing(source, from, to)).toThrow(problem);
});

it('quotes a file beside the page', () => {
  expect(
    expandListingTags(
      'A\n\n<Listing file="listings.ts" from="node:fs" to="node:fs" />\n',
      'src/plugins/markdown/a.mdx',
    ),
  ).toBe('A\n\n```ts title="listings.ts"\nimport { existsSync } from \'node:fs\';\n```\n');
});

it('quotes a whole file, indented like the tag', () => {
  expect(
    expandListingTags('1. A\n\n   <Listing file="../../labs/package.json" />', 'src/plugins/markdown/a.mdx'),
  ).toMatch(/^1\. A\n\n {3}```json title="package.json"\n {3}\{\n( {5}.+\n)+ {3}\}\n {3}```$/);
});

it('rejects a tag without a file', () => {
  expect(() => expandListingTags('<Listing from="a" />', 'docs/a.mdx')).toThrow('Give it file');
});

it('rejects an end without a start', () => {
  expect(() =>
    expandListingTags('<Listing file="listings.ts" to="a" />', 'src/plugins/markdown/a.mdx'),
  ).toThrow('Give it from');
});

it('names the page and the tag in an error', () => {
  expect(() => expandListingTags('<Listing file="Gone.java" from="a" />', 'docs/a/index.mdx')).toThrow(
    'docs/a/index.mdx: <Listing file="Gone.java" from="a" />: Gone.java doesn’t exist.',
  );
});

it('leaves a tag in a code block alone', () => {
  const page = '```xml\n<Listing id="1" />\n```\n';
  expect(expandListingTags(page, 'docs/x.md')).toBe(page);
});
