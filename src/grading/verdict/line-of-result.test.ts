import { expect, it } from 'vitest';
import { lineOfResult, lineOfField } from './line-of-result.ts';

const code = `function f() {
  return {
    voter: current,
    reply: {
      term,
      voteGranted: true,
    },
  };
}
const term = 5;
`;

it.each([
  ['voter.votedFor', 3],
  ['reply.term', 5],
  ['reply.voteGranted', 6],
  ['reply', 4],
  ['[0].term', 2],
  ['gone', 2],
  [undefined, 2],
])('finds %s on line %i', (at, line) => {
  expect(lineOfField(code, 2, at)).toBe(line);
});

it('does not leave the return, even if it has one line', () => {
  expect(lineOfField('  return f();\n  term,\n', 1, 'term')).toBe(1);
});

it('follows a call whose result is forwarded', () => {
  const code = 'function f() {\n  return g();\n}\nfunction g() {\n  return 1;\n}\n';
  expect(lineOfResult(code, { line: 2, lastReturn: 5 })).toBe(5);
  expect(lineOfResult(code, { line: 5, lastReturn: 2 })).toBe(5);
  expect(lineOfResult(code, {})).toBeUndefined();
});
