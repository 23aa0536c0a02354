import { micromark } from 'micromark';
import { expect, it } from 'vitest';
import type { TestVerdict } from '../../grading/verdict/verdict.ts';
import { markRequirements, splitTaskAtRequirements, testsByRequirement } from './task-requirements.ts';

const pointsOf = (markdown: string) => splitTaskAtRequirements(micromark(markdown)).points;

it('splits a task at its first list', () => {
  const task = 'Write a *vote*.\n\n1. One\n2. Two\n\nLater:\n\n- more';
  expect(splitTaskAtRequirements(micromark(task))).toEqual({
    before: '<p>Write a <em>vote</em>.</p>',
    points: ['<strong>One</strong>', '<strong>Two</strong>'],
    after: '<p>Later:</p>\n<ul>\n<li>more</li>\n</ul>',
  });
});

it('finds no requirements in a task without a list', () => {
  expect(splitTaskAtRequirements('<p>Write a vote.</p>')).toEqual({
    before: '<p>Write a vote.</p>',
    points: [],
    after: '',
  });
});

it('leaves a list inside a requirement where it is', () => {
  expect(pointsOf('- Two kinds:\n  - a\n  - b\n- Last. One')).toEqual([
    '<strong>Two kinds:\n</strong><ul>\n<li>a</li>\n<li>b</li>\n</ul>',
    '<strong>Last.</strong> One',
  ]);
});

it('prints the first sentence of a requirement in bold, and no part of an element', () => {
  expect(
    pointsOf(
      '- `a. b` is 1.5, *so. So*. Next.\n- `a. b`\n- Ends in `code.` Next.\n- **The vote.** Next.\n- A\n  line. B',
    ),
  ).toEqual([
    '<strong><code>a. b</code> is 1.5, <em>so. So</em>.</strong> Next.',
    '<strong><code>a. b</code></strong>',
    '<strong>Ends in <code>code.</code> Next.</strong>',
    '<strong>The vote.</strong> Next.',
    '<strong>A\nline.</strong> B',
  ]);
});

it('prints it in bold inside the first paragraph of a requirement with several', () => {
  expect(pointsOf('- One. Two.\n\n  Three.\n- Four.')[0]).toBe(
    '<p><strong>One.</strong> Two.</p>\n<p>Three.</p>',
  );
});

it('finds the tests of each requirement', () => {
  const tests = [1, 3, 1, undefined].map((requirement) => ({ name: 'a test', meta: { requirement } }));
  expect(testsByRequirement(tests)).toEqual([[0, 2], [], [1]]);
});

/** The marks of four tests: two for requirement 1, one for requirement 2, and one for none. All but the first fail. */
function marksWith(requirement?: number) {
  const failure = { kind: 'wrong', name: 'AssertionError', message: '', requirement } as const;
  const tests: TestVerdict[] = [
    { name: 'a', state: 'passed' },
    ...['b', 'c', 'd'].map((name) => ({ name, state: 'failed', failure }) as const),
  ];
  return markRequirements(tests, [[0, 1], [2]], 2).map((marks) =>
    marks.map(({ name, state }) => `${name} ${state}`),
  );
}

it.each([undefined, 1, 3])(
  'marks only the first failure, beside its test’s requirement, if it names %s',
  (named) => {
    expect(marksWith(named)).toEqual([['a passed', 'b first-failure'], ['c not-passed'], ['d not-passed']]);
  },
);

it('moves the mark to another requirement that the failure names', () => {
  expect(marksWith(2)).toEqual([
    ['a passed', 'b not-passed'],
    ['c not-passed', 'b first-failure'],
    ['d not-passed'],
  ]);
});
