import { describe, expect, it } from 'vitest';
import { failureFromTestResult } from './build-verdict.ts';
import { explainFailure } from './explain-failure.ts';
import type { RawTestResult } from './test-events.ts';

const call = { name: 'commit', given: [{ name: 'position', value: 3 }], result: 2 };
const observed = {
  last: call,
  compared: { differences: [{ at: '', expected: '1', received: '2' }], omittedCount: 0 },
};

/** Explains a test named “an entry › is committed” that failed with this assertion message. */
function explain(message: string, result: Partial<RawTestResult> = {}, name = 'AssertionError') {
  const failure = failureFromTestResult({ name, message, stack: '' }, { state: 'fail', ...result }, '');
  return { ...explainFailure('an entry › is committed', failure), line: failure.line };
}

describe('a test’s own message', () => {
  it('is the title, and its further lines follow the recorded steps', () => {
    expect(
      explain('Bob was charged twice.\nThe process restarts.', { steps: ['charge(Bob)'] }),
    ).toMatchObject({
      title: 'Bob was charged twice.',
      detail: 'Test: An entry is committed.',
      history: ['charge(Bob)', 'The process restarts.'],
    });
  });

  it.each(['The entry was lost.', 'Entry 2 was committed too early'])(
    '“%s” isn’t replaced by the compared values',
    (own) => {
      expect(explain(`${own}: expected 2 to be 1 // Object.is equality`, observed)).toMatchObject({
        title: own.replace(/\.?$/, '.'),
        calls: [{ name: 'commit' }],
        differences: [{ at: 'result', expected: '1', received: '2' }],
      });
    },
  );

  it('follows the exception that the test caught', () => {
    const cause = { name: 'TypeError', message: 'no total', stack: 'at /exercises/a/b.answer.js:4:1' };
    expect(explain('Ana’s order can’t be loaded.', { cause })).toMatchObject({
      title: 'Line 4 threw TypeError: no total.',
      notes: ['Ana’s order can’t be loaded.'],
      line: 4,
    });
  });

  it('doesn’t count the line that introduces its steps as a step', () => {
    expect(explain('A write was lost.\nMinimal reproduction:\n  n1 crashes')).toMatchObject({
      notes: ['Minimal reproduction:'],
      history: ['n1 crashes'],
    });
  });

  it('keeps the command for its seed and its link out of the history', () => {
    const seed = 'To run only this seed: npm test -- raft/raft-node --seed 3';
    expect(explain(`A write was lost.\n${seed}\nOpen the run: /lab/#abc`)).toMatchObject({
      notes: [seed],
      history: [],
      link: { label: 'Open the run', to: '/lab/#abc' },
    });
  });
});

describe('a test without a message', () => {
  it('leads with its name and the first difference, and marks no line', () => {
    expect(explain('expected 2 to be 1', observed)).toMatchObject({
      title: 'Failed: An entry is committed.',
      detail: 'Expected the result of `commit` to be `1`, but received `2`.',
      line: undefined,
    });
  });

  it('keeps the assertion’s label', () => {
    expect(explain('in term 2: expected 2 to be 1', observed).notes).toEqual(['Failed check: “in term 2”.']);
  });

  it('leaves a long value to the table, where it’s complete', () => {
    const received = `{ kind: 'send', to: '${'n'.repeat(300)}' }`;
    const compared = { differences: [{ at: 'effects[0]', received }], omittedCount: 0 };
    expect(explain('expected [] to deeply equal []', { compared })).toMatchObject({
      detail: "Expected no `effects[0]`, but received an object of kind `'send'`.",
      differences: [{ received }],
    });
  });

  it('doesn’t capitalize an identifier at the start of its name', () => {
    const failure = { kind: 'wrong', name: 'AssertionError', message: '' } as const;
    expect(explainFailure('commitIndex › never decreases', failure).title).toBe(
      'Failed: commitIndex never decreases.',
    );
  });

  it('says what was thrown', () => {
    expect(explain('too far', {}, 'RangeError').title).toBe('The test stopped with RangeError: too far.');
  });

  it('names the imported exercise that threw, and marks the line that called it', () => {
    const stack = 'at /exercises/raft/commit.dependency.js:9:1\nat /exercises/raft/node.answer.js:4:1';
    expect(explain('', { cause: { name: 'Error', message: 'no', stack } })).toMatchObject({
      title: 'Line 9 of `raft/commit` threw Error: no.',
      line: 4,
    });
  });
});
