import { expect, it } from 'vitest';
import { scanTags } from '../text/scan-tags.ts';
import { attributeOf, importsInPage, parseMarkdown, replaceElements } from './parse-markdown.ts';

it.each([
  '~~~\n<A id="no" />\n~~~',
  '````\n```\n<A id="no" />\n```\n````',
  '## Title {#id}\n\n``a ` <A id="no" />`` and \\<A id="no" />',
  '{ /* <A id="no" /> */ }\n\n<!-- <A id="no" /> -->',
])('the parser and the scanner find only the tag after %j', (before) => {
  const page = `${before}\n\n<A title="a > b, id='no'"\n  id = 'yes'/>`;
  expect(replaceElements(page, 'A', (tag) => attributeOf(tag, 'id'))).toBe(`${before}\n\nyes`);
  expect(scanTags(page, 'A').map(({ attributes }) => attributes['id'])).toEqual(['yes']);
});

it('finds an import on several lines, but not one in a comment', () => {
  const tree = parseMarkdown('import {\n  default as A,\n} from "./a.md";\n/*\nimport B from "./b.md";\n*/');
  expect(importsInPage(tree)).toEqual([{ name: 'A', from: './a.md' }]);
});
