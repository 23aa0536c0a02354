import { expect, it } from 'vitest';
import { consoleRowsFromOutFile } from '../bootstrap/console-rows.ts';
import { compareOutput } from './compare-output.ts';

const compare = (original: string[], output: string[], isComplete = true) =>
  compareOutput(consoleRowsFromOutFile(original), consoleRowsFromOutFile(output), isComplete).rows.map(
    ({ entry, change }) => (change ? { added: '+', removed: '-' }[change] : '') + entry.text,
  );

it.each([
  ['a replaced line', ['a', 'b', 'c'], ['a', 'x', 'c'], ['a', '-b', '+x', 'c']],
  ['a replaced block', ['a', 'b', 'c', 'd'], ['a', 'x', 'y', 'd'], ['a', '-b', '-c', '+x', '+y', 'd']],
  ['removed lines, even if they are most', ['a', 'b', 'c'], ['b'], ['-a', 'b', '-c']],
  ['an output that is gone', ['a'], [], ['-a']],
  ['a removed line beside many new ones', ['a', 'b'], ['a', 'x', 'y', 'z'], ['a', '-b', '+x', '+y', '+z']],
  ['only the new lines if most changed', ['a', 'b', 'c'], ['a', 'x', 'y'], ['a', '+x', '+y']],
  ['one of two equal lines', ['paid', 'paid'], ['paid'], ['paid', '-paid']],
  ['a repeated line', ['paid'], ['paid', 'paid'], ['paid', '+paid']],
  ['a change of order', ['a', 'b'], ['b', 'a'], ['-a', 'b', '+a']],
  ['one line of a long value', ['{', 'a', '}'], ['{\nb\n}'], ['{', '-a', '+b', '}']],
  ['nothing for the indentation of a group', ['  a'], ['a'], ['a']],
])('marks %s', (_, original, output, expected) => {
  expect(compare(original, output)).toEqual(expected);
});

it('doesn’t report the lines that an unfinished program didn’t reach', () => {
  expect(compare(['a', 'b', 'c'], ['b'], false)).toEqual(['-a', 'b']);
  expect(compare(['a', 'b', 'c'], ['a', 'x'], false)).toEqual(['a', '+x']);
});

it('marks nothing in a very different output', () => {
  const output = 'x\n'.repeat(1_000);
  expect(compare(['a'], [output])).toEqual([output]);
});
