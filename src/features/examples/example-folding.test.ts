import { expect, it } from 'vitest';
import { foldedLineRange, visibleLineCount } from './example-folding.ts';

const part = (lines: number) => `const part = [\n${'  1,\n'.repeat(lines - 2)}];\n`;

it('shows a short program whole', () => {
  expect(visibleLineCount(`${part(10)}\n${part(15)}`)).toBe(26);
  expect(foldedLineRange(part(70))).toBeUndefined();
});

it('folds a long one between two parts', () => {
  const code = [part(5), part(14), part(20), part(9)].join('\n');
  expect(visibleLineCount(code)).toBe(20);
  expect(foldedLineRange(code)).toEqual({ from: 22, to: 51 });
  expect(code.split('\n')[21]).toBe('const part = [');
});

it('does not cut a part at an empty line within it', () => {
  expect(foldedLineRange(`${part(5)}\nconst story = \`\n${'  a\n\n'.repeat(20)}\`;\n`)).toEqual({
    from: 7,
    to: 48,
  });
});
