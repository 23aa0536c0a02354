import { expect, it } from 'vitest';
import { createEditedLineMapper } from './line-mapper.ts';

const before = `import { x } from 'y';

function half(all: number) {
  return all / 2;
}
`;
const line = 4;

it.each([
  ['nothing', before, 4],
  ['lines above', `// new\n\n${before}`, 6],
  ['fewer lines above', before.replace(/^import.*\n\n/, ''), 2],
  ['changes above and below', `${before.replace('import', '// a\n// b\nimport')}\nhalf(3);\n`, 6],
  [
    'a comment above, and a correction',
    before.replace('return all / 2', '// rounded up\n  return Math.ceil(all / 2)'),
    5,
  ],
  [
    'a comment above, and another first word',
    before.replace('return all', '// rounded\n  const it = all'),
    5,
  ],
  ['another first word', before.replace('return all', 'const it = all'), 4],
  ['no text at all', '', 1],
])('follows a line after %s', (_edit, after, expected) => {
  expect(createEditedLineMapper(before, after)(line)).toBe(expected);
});
