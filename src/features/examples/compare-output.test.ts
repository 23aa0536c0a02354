import { expect, it } from 'vitest';
import { consoleRowsFromOutFile } from '../bootstrap/console-rows.ts';
import { compareOutput } from './compare-output.ts';

const compare = (original: string[], output: string[], isComplete = true) =>
  compareOutput(consoleRowsFromOutFile(original), consoleRowsFromOutFile(output), isComplete)?.map(
    ({ printed, removed, isChanged }) =>
      [printed && `${isChanged ? '+' : ''}${printed.text}`, removed && `-${removed.text}`].join(''),
  );

it.each([
  ['a replaced line', ['a', 'b', 'c'], ['a', 'x', 'c'], ['a', '+x-b', 'c']],
  ['removed lines', ['a', 'b', 'c'], ['b'], ['-a', 'b', '-c']],
  ['one of two equal lines', ['paid', 'paid'], ['paid'], ['paid', '-paid']],
  ['a repeated line', ['paid'], ['paid', 'paid'], ['paid', '+paid']],
  ['a change of order', ['a', 'b'], ['b', 'a'], ['-a', 'b', '+a']],
  ['one line of a long value', ['{', 'a', '}'], ['{\nb\n}'], ['{', '+b-a', '}']],
  ['nothing for the indentation of a group', ['  a'], ['a'], ['a']],
])('marks %s', (_, original, output, expected) => {
  expect(compare(original, output)).toEqual(expected);
});

it('doesn’t report the lines that an unfinished program didn’t reach', () => {
  expect(compare(['a', 'b', 'c'], ['b'], false)).toEqual(['-a', 'b']);
});

it('gives up on a very different output', () => {
  expect(compare(['a'], ['x\n'.repeat(1_000)])).toBeUndefined();
});
