import { expect, it } from 'vitest';
import { grammarsFor, languagesIn } from './code-languages.ts';

it('loads the grammars that a page needs, after those that they extend', () => {
  const page = '```Scala\n```\n~~~sh\n~~~\n```ts\n```\n```unknown\n```\n<Listing file="a.rb" />';
  expect(grammarsFor(languagesIn(page))).toEqual(['java', 'scala', 'bash', 'ruby']);
});
