import { describe, expect, it } from 'vitest';
import { formatScoreboard, type ScoreboardChapter, type TerminalStyle } from './format-scoreboard.ts';
import { verdictFromTests, markSolved, type Failure, type TestVerdict } from '../verdict/verdict.ts';

const plain = (text: string) => text;
const style: TerminalStyle = { good: plain, bad: plain, pending: plain, quiet: plain, strong: plain };
const row = (id: string, tests: TestVerdict[]) => ({
  verdict: verdictFromTests(`state-machines/${id}`, tests),
  total: tests.length,
});

it('shows every exercise with its state, what is to do, what is wrong, and what comes next', () => {
  const text = formatScoreboard(
    [
      {
        title: 'State machines',
        exercises: [
          row('bank-account', [{ name: 'opens', state: 'passed' }]),
          row('snapshot-restore', [
            { name: 'steps', state: 'passed' },
            { name: 'runs', state: 'todo', todo: 'run the inputs' },
          ]),
          row('majority-vote', [
            {
              name: 'agrees',
              state: 'failed',
              failure: {
                kind: 'wrong',
                name: 'AssertionError',
                message: '',
                differences: [{ at: 'reply.term', expected: '2', received: '1' }],
                line: 4,
                frame: '> 4 | return 1;',
              },
            },
          ]),
        ],
      },
    ],
    style,
  );
  expect(text).toContain('● bank-account             solved\n');
  expect(text).toContain('◐ snapshot-restore         1 of 2 tests pass\n      to do: run the inputs');
  expect(text).toContain(
    '✗ Failed: Agrees.\n        Expected `reply.term` to be `2`, but received `1`.\n\n        exercises/state-machines/majority-vote.ts:4\n        > 4 | return 1;\n\n        field       expected  received\n        reply.term  2         1\n',
  );
  expect(text).toContain('1 of 3 exercises solved. Next: exercises/state-machines/majority-vote.ts');
});

it('summarizes an untouched chapter in one line, and the untouched exercises of a started one', () => {
  const todo: TestVerdict[] = [{ name: 'runs', state: 'todo', todo: 'run' }];
  const chapter = (title: string, ...exercises: ReturnType<typeof row>[]) => ({
    title,
    exercises,
    collapsesUntouched: true,
  });
  const text = formatScoreboard(
    [
      chapter('First', row('a', todo), row('b', todo)),
      chapter('Second', row('c', [{ name: 'runs', state: 'passed' }]), row('d', todo), row('f', todo)),
      chapter('Third', row('e', todo)),
    ],
    style,
  );
  expect(text.replace(/ +/g, ' ').trim().split('\n')).toEqual([
    'First 2 exercises, not started',
    '',
    'Second',
    ' ● c solved',
    ' ○ not started: d, f',
    '',
    'Third 1 exercise, not started',
    '',
    '1 of 6 exercises solved. Next: exercises/state-machines/a.ts',
  ]);
});

const typeWarnings = [4, 5, 6, 7].map((line) => ({ line, column: 7, message: `Wrong type ${line}.` }));

it('prints a few type errors as warnings below a solved exercise, and all of them with --full', () => {
  const { verdict, total } = row('majority-vote', [{ name: 'agrees', state: 'passed' }]);
  const print = (isFull: boolean) =>
    formatScoreboard(
      [{ title: 'State machines', exercises: [{ verdict: { ...verdict, typeWarnings }, total, isFull }] }],
      style,
    );
  expect(print(false)).toContain(
    '● majority-vote            solved\n      type warning: Wrong type 4.\n        exercises/state-machines/majority-vote.ts:4:7\n',
  );
  expect(print(false)).toContain('… and 1 more.');
  expect(print(false)).not.toContain('Wrong type 7.');
  expect(print(true)).toContain('Wrong type 7.');
});

it('counts the tests that pass, and prints type warnings after the failure and its hint', () => {
  const failure = { kind: 'threw', name: 'RangeError', message: 'no majority' } as const;
  const { verdict, total } = row('majority-vote', [
    { name: 'counts', state: 'passed' },
    { name: 'agrees', state: 'failed', failure },
  ]);
  const help = { hints: [{ test: 'agrees', texts: ['Count again.'] }] };
  const exercises = [{ verdict: { ...verdict, typeWarnings }, total, help }];
  expect(formatScoreboard([{ title: 'State machines', exercises }], style)).toMatch(
    /✗ majority-vote +1 of 2 tests pass\n[^]*no majority[^]*hint: Count again\.[^]*type warning: Wrong type 4\./,
  );
});

it('names the dependencies that fell back to the reference solution', () => {
  const solved = row('bank', [{ name: 'adds up', state: 'passed' }]);
  const fallbacks = [{ exercise: 'raft/raft-node', reason: 'is not finished' }];
  const exercises = [{ ...solved, verdict: { ...solved.verdict, fallbacks } }];
  expect(formatScoreboard([{ title: 'Capstone', exercises }], style)).toContain(
    'solved\n      Using the reference solution for raft/raft-node, because yours is not\n        finished.\n',
  );
});

it('prints the link that a failure carries, whole', () => {
  const url = `/lab/#lab=0.${'%7B'.repeat(40)}`;
  const testMessage = `n1 and n2 both lead.\nOpen in the cluster lab: ${url}`;
  const failure = { kind: 'wrong', name: 'AssertionError', message: '', testMessage } as const;
  const tests = [{ name: 'elects one', state: 'failed', failure }] as const;
  const chapters = [{ title: 'Raft', exercises: [row('raft-node', [...tests])] }];
  const before = `
        Test: Elects one.`;
  expect(formatScoreboard(chapters, style)).toContain(`${before}
        Open in the cluster lab (needs npm start):
        http://localhost:3000${url}
`);
  const link = (text: string, url: string) => `[${text}](${url})`;
  expect(formatScoreboard(chapters, { ...style, link }, { columns: 300 })).toContain(`${before}
        [Open in the cluster lab](http://localhost:3000${url}) (needs npm start)
`);
});

it('ends the first failure with a simulated run of the solution', () => {
  const failure = { kind: 'wrong', name: 'AssertionError', message: 'It is wrong.' } as const;
  const tests = ['one', 'two'].map((name): TestVerdict => ({ name, state: 'failed', failure }));
  const run = 'See this run in a diagram: /exercises/x/#simulation=0.7';
  const exercises = [{ ...row('majority-vote', tests), run }];
  expect(formatScoreboard([{ title: 'State machines', exercises }], style)).toContain(`
        It is wrong.

        See this run in a diagram (needs npm start):
        http://localhost:3000/exercises/x/#simulation=0.7

      1 more test fails (npm test lists every failure with --full)
`);
});

it('prints the hints that were asked for, and says how to ask', () => {
  const failure = { kind: 'wrong', name: 'AssertionError', message: 'It is wrong.' } as const;
  const failed = row('majority-vote', [{ name: 'agrees', state: 'failed', failure }]);
  const help = {
    hints: [{ test: 'agrees', texts: ['Count.', 'Twice.'] }],
    unavailableReason: 'There is no other.',
  };
  const text = formatScoreboard([{ title: 'State machines', exercises: [{ ...failed, help }] }], style);
  expect(text).toContain(`
      ? agrees
        hint: Count.
        hint: Twice.

      There is no other.
`);
  expect(text).not.toContain('--hint');
  const withMore = { ...failed, help: { hints: help.hints } };
  expect(formatScoreboard([{ title: 'State machines', exercises: [withMore] }], style)).toMatch(
    /\nFor another hint: npm test -- state-machines\/majority-vote --hint$/,
  );
});

it('offers no hint for a scenario that can’t be parsed', () => {
  const failure = {
    kind: 'wrong',
    name: 'AssertionError',
    message: '“restrt” is no command.',
    line: 3,
  } as const;
  const verdict = verdictFromTests('hunts/sluice', [{ name: 'breaks', state: 'failed', failure }]);
  expect(formatScoreboard([{ title: 'Hunts', exercises: [{ verdict, total: 1 }] }], style)).not.toContain(
    'hint',
  );
});

it('breaks sentences at the width of the terminal, and cuts code off', () => {
  const failure = {
    kind: 'wrong',
    name: 'AssertionError',
    message: 'The follower has to answer with the index of its last entry.',
    line: 1,
    column: 8,
    frame: `> 1 | return ${'x'.repeat(40)};\n    |        ^`,
  } as const;
  const exercises = [row('raft-node', [{ name: 'answers', state: 'failed', failure }])];
  expect(formatScoreboard([{ title: 'Raft', exercises }], style, { columns: 48 })).toContain(`
        The follower has to answer with the
          index of its last entry.

        exercises/state-machines/raft-node.ts:1:8
        > 1 | return xxxxxxxxxxxxxxxxxxxxxxxxxx…
            |        ^
`);
});

it('shows no control characters, which could write to the clipboard of the terminal', () => {
  const failure = { kind: 'threw', name: 'Error', message: '\u001b]52;c;cm0=\u0007a\tb\u009b2J' } as const;
  expect(
    formatScoreboard(
      [{ title: 'Raft', exercises: [row('a', [{ name: 'x', state: 'failed', failure }])] }],
      style,
    ),
  ).toContain('Error: �]52;c;cm0=�a\tb�2J');
});

it('reports new test failures in a solution that stays solved', () => {
  const failure = { kind: 'wrong', name: 'AssertionError', message: 'The vote was lost.' } as const;
  const { verdict, ...more } = row('raft-node', [{ name: 'votes', state: 'failed', failure }]);
  const exercises = [{ verdict: markSolved(verdict), ...more }];
  const text = formatScoreboard([{ title: 'Raft', exercises }], style, { columns: 200 });
  expect(text).toContain('● raft-node                solved\n');
  expect(text).toMatch(
    /so it stays solved\. The current tests are stricter:\n +! Failed: Votes\.\n +The vote was lost\./,
  );
  expect(text).toContain('1 of 1 exercise solved.');
});

it('names the next exercise of the course when these are solved, and praises only at the end', () => {
  const chapters = [{ title: 'Raft', exercises: [row('a', [{ name: 'x', state: 'passed' }])] }];
  expect(
    formatScoreboard(chapters, style, {
      following: { id: 'hunts/crane', lesson: 'docs/10-hunts/03-crane/index.mdx' },
    }),
  ).toMatch(
    /\n1 of 1 exercise solved\. Next: exercises\/hunts\/crane\.scenario \(lesson:\ndocs\/10-hunts\/03-crane\/index\.mdx\)$/,
  );
  expect(formatScoreboard(chapters, style)).toMatch(/ You have solved all of them\. Well done!$/);
});

it('lists the scenario commands', () => {
  const words = [['heal everything', 'All links work again.']] as const;
  const exercises = [row('a', [{ name: 'x', state: 'todo' }])];
  expect(formatScoreboard([{ title: 'Hunts', scenarioCommands: words, exercises }], style)).toContain(
    '\nHunts\n  You can use these commands in a scenario:\n    `heal everything`: All links work again.\n',
  );
});

it('explains the first failure, counts the others, and combines the other tests into a line for each state and reason', () => {
  const failed = (name: string): TestVerdict => ({
    name,
    state: 'failed',
    failure: { kind: 'threw', name: 'RangeError', message: `${name} threw\nand more` },
  });
  const tests: TestVerdict[] = [
    { name: 'opens', state: 'passed' },
    ...['a', 'b', 'c', 'd'].map(failed),
    { name: 'closes', state: 'passed', printed: ['seen'] },
    { name: 'elects', state: 'not-run', reason: 'Steps come first.' },
    { name: 'commits', state: 'not-run', reason: 'Steps come first.' },
  ];
  const text = formatScoreboard([{ title: 'Raft', exercises: [row('raft-node', tests)] }], style);
  expect(text.slice(text.indexOf('✗ The test'))).toBe(`✗ The test stopped with RangeError: a threw
        Test: A.
        and more.

      3 more tests fail (npm test lists every failure with --full)

      – not run: 2 tests. Steps come first.
      ✓ passed: 2 tests

0 of 1 exercise solved. Next: exercises/state-machines/raft-node.ts
For a hint: npm test -- state-machines/raft-node --hint`);
});

describe('the end of the output', () => {
  const failed = (id: string, editedAt: number, more: Partial<Failure> = {}) => ({
    ...row(id, [
      {
        name: 'first',
        state: 'failed',
        failure: {
          kind: 'wrong',
          name: 'AssertionError',
          message: '',
          testMessage: `Ana lost money in ${id}.`,
          ...more,
        },
      },
      {
        name: 'second',
        state: 'failed',
        failure: { kind: 'threw', name: 'Error', message: 'A later failure' },
      },
    ]),
    editedAt,
  });
  const solved = Array.from({ length: 30 }, (_, at) => row(`solved-${at}`, [{ name: 'x', state: 'passed' }]));
  const print = (...exercises: ScoreboardChapter['exercises']) =>
    formatScoreboard([{ title: 'State machines', exercises }], style, { notes: ['A note.'] });
  /** What a terminal of 24 rows and 80 columns shows above its prompt. */
  const screen = (text: string) =>
    text
      .match(/.{1,80}|^$/gm)!
      .slice(-23)
      .join('\n');

  it('has the failure of the exercise that was edited last, and then only the footer', () => {
    const text = print(failed('newer', 2), failed('older', 1), ...solved);
    expect(text).toMatch(/A note\.[^]*✗ Ana lost money in older\.[^]*✗ Ana lost money in newer\./);
    expect(screen(text).match(/Ana lost money in newer/g)).toHaveLength(1);
    expect(text).toMatch(/Next: exercises\/state-machines\/newer\.ts\nFor a hint: .*newer --hint$/);
  });

  it('has the headline, however long the steps or the link are', () => {
    for (let length = 0; length < 30; length++) {
      const steps = Array.from({ length }, (_, at) => `Step ${at}`);
      const testMessage = `Ana lost money in bank.\nOpen it: /lab/#${'x'.repeat(80 * length + 1)}`;
      for (const more of [{ steps, keySteps: [...steps.keys()] }, { testMessage }])
        for (const others of [[], solved])
          expect(screen(print(failed('bank', 1, more), ...others))).toContain('✗ Ana lost money in bank.');
    }
  });

  it('names a later failure only with --full', () => {
    expect(print(failed('bank', 1))).not.toMatch(/second|later failure/i);
    expect(print({ ...failed('bank', 1), isFull: true })).toContain('A later failure');
  });
});
