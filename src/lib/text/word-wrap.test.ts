import { expect, it } from 'vitest';
import { formatColumns, wordWrap } from './word-wrap.ts';

it('breaks a long line between words, and indents its rest further', () => {
  expect(wordWrap('  wrong: it answered 4\n  hint: add 1', 16)).toBe(
    '  wrong: it\n    answered 4\n  hint: add 1',
  );
  expect(wordWrap('Nothing was changed.', 12)).toBe('Nothing was\nchanged.');
});

it('keeps a link whole, and a command that one may copy', () => {
  expect(wordWrap('  See it: http://127.0.0.1:3000/lab/#x', 20)).toBe(
    '  See it:\n    http://127.0.0.1:3000/lab/#x',
  );
  expect(wordWrap('To run it alone: npm test -- raft/raft-node --seed 7', 40)).toBe(
    'To run it alone:\nnpm test -- raft/raft-node --seed 7',
  );
});

it('does not count what a terminal hides', () => {
  const line = '\u001b[31mwrong\u001b[39m: \u001b]8;;http://127.0.0.1/a(b)\u0007the run\u001b]8;;\u0007';
  expect(wordWrap(line, 'wrong: the run'.length)).toBe(line);
  expect(wordWrap(line, 'wrong: the run'.length - 1)).toContain('\n');
});

it('aligns the second of two columns', () => {
  expect(
    formatColumns(
      [
        ['--seed 7', 'uses this seed only'],
        ['', ''],
        ['--fresh', 'again'],
      ],
      22,
    ),
  ).toBe('--seed 7  uses this\n          seed only\n\n--fresh   again');
});
