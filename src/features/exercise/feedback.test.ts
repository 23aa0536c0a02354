import { describe, expect, it } from 'vitest';
import type { Failure, TestVerdict } from '../../grading/verdict/verdict.ts';
import type { Trace } from '../../sim/index.ts';
import { caseOfProof, caseOfRun } from './run-feedback.ts';
import { failureFeedback, nextStepFeedback } from './feedback.ts';
import type { Shown } from './simulate.ts';

const failure: Failure = {
  kind: 'wrong',
  name: 'AssertionError',
  message: '',
  line: 83,
  calls: [
    {
      name: 'handleRequestVote',
      given: [{ name: 'from', value: 'n2' }],
      result: { voter: { votedFor: null } },
    },
  ],
  differences: [{ at: 'voter.votedFor', expected: "'n2'", received: 'null' }],
};
const failed: TestVerdict = { name: 'a server › remembers its vote', state: 'failed', failure };
const passed: TestVerdict = { name: 'a server › votes', state: 'passed' };

describe('what the page tells', () => {
  it('is one failure: its wrong value, the rule that it breaks, and its line', () => {
    expect(failureFeedback({ tests: [passed, failed] })).toMatchObject({
      mood: 'broken',
      title: "Expected `votedFor` to be `'n2'`, but received `null`.",
      why: 'A server remembers its vote.',
      test: failed.name,
      line: 83,
      note: "votedFor: expected 'n2', received null",
    });
  });

  it('is the file, if no test could run', () => {
    const failure: Failure = {
      kind: 'does-not-compile',
      name: 'SyntaxError',
      message: 'Unexpected token }',
      line: 7,
    };
    expect(failureFeedback({ tests: [], failure })).toMatchObject({
      title: 'Line 7 does not compile.',
      why: 'Unexpected token }.',
      line: 7,
    });
  });

  it('is the next gap while nothing is wrong, and never praise', () => {
    const blanks = ['vote', 'count'].map((name) => ({ name, todo: `write ${name}` }));
    const titles = [blanks, blanks.slice(1), []].map(
      (left) => nextStepFeedback(left, blanks, [passed]).title,
    );
    expect(titles).toEqual(['Start with `vote`.', 'Next: `count`.', 'The test passes.']);
    expect(nextStepFeedback([], blanks, [{ ...passed, state: 'todo' }]).title).toBe('Ready to test.');
  });
});

describe('a run that breaks a promise', () => {
  const wrong = { of: 'handleRequestVote', at: 'voter.votedFor', expected: "'n1'", received: 'null' };
  const shown = (run: object, more: object = {}): Shown => ({
    is: 'crime',
    run: {
      trace: {} as Trace,
      lent: [],
      judgement: { kind: 'broken', sentence: 'Two servers lead.' },
      ...run,
    },
    ...more,
  });

  it('is told with the point and the line of a test that fails at the same place, and with its own values', () => {
    expect(caseOfRun(shown({ wrong }, { causes: ['n1 crashes'] }), [passed, failed], false)).toEqual({
      mood: 'broken',
      title: 'Two servers lead.',
      why: 'Minimal reproduction: n1 crashes.',
      test: failed.name,
      line: 83,
      note: "votedFor: expected 'n1', received null",
    });
  });

  it('is not told if the tests fail elsewhere, or if it holds by now', () => {
    expect(caseOfRun(shown({ wrong: { ...wrong, at: 'reply' } }), [failed], false)).toBeUndefined();
    expect(caseOfRun(shown({}), [failed], false)).toBeUndefined();
    expect(caseOfRun(shown({ judgement: { kind: 'kept' } }), [failed], false)).toBeUndefined();
  });

  it('proves something only when every order was tried', () => {
    const tried = { of: 'two elections', within: 'one crash', situations: 10_201 };
    expect(caseOfProof(tried)).toMatchObject({
      mood: 'holds',
      why: expect.stringContaining('10,201 states'),
    });
  });
});
