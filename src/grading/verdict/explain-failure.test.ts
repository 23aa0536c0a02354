import { describe, expect, it } from 'vitest';
import { createTruncatingSerializer, type SerializedValue } from './serialize-value.ts';
import type { SerializedCall } from './verdict.ts';
import { explainFailure } from './explain-failure.ts';
import type { ValueDifference, Failure } from './verdict.ts';

const voter = { currentTerm: 5, votedFor: 'n2', log: Array(9).fill({ term: 5, command: 'add' }) };
const voteCall = (after: object, reply: object): SerializedCall => ({
  name: 'handleRequestVote',
  given: [
    { name: 'voter', value: voter },
    { name: 'from', value: 'n3' },
    { name: 'request', value: { term: 5 } },
  ],
  result: { voter: { ...voter, ...after }, reply: { ...reply } },
});
const wrong = (
  calls: readonly SerializedCall[],
  differences: readonly ValueDifference[],
  more: Partial<Failure> = {},
): Failure => ({
  kind: 'wrong',
  name: 'AssertionError',
  message: `${differences.length} values differ.`,
  differences,
  calls,
  ...more,
});

describe('the explanation of a failed test', () => {
  it('says what was called, what it returned, and what it should have returned', () => {
    const failure = wrong(
      [voteCall({ votedFor: 'n3' }, { voteGranted: true })],
      [
        { at: 'reply.voteGranted', expected: 'false', received: 'true' },
        { at: 'voter.votedFor', expected: "'n2'", received: "'n3'" },
      ],
    );
    expect(explainFailure(failure)).toBe(
      "`handleRequestVote` was called with `voter: { currentTerm: 5, votedFor: 'n2', log: [ terms 5 5 5 5 5 5 5 5 5 ] }`, `from: 'n3'` and `request: { term: 5 }`. " +
        "Expected `voteGranted` to be `false`, but received `true`. Expected `votedFor` to stay `'n2'`, but it changed to `'n3'`.",
    );
  });

  it('shows every field of an event', () => {
    const data = { customer: 'ana', version: 4, address: 'Berlin, beside the old post office' };
    const event = { name: 'event', value: { type: 'CustomerMoved', data } };
    expect(explainFailure(wrong([{ name: 'onEvent', given: [event], result: 0 }], []))).toContain(
      "`event: { type: 'CustomerMoved', data: { customer: 'ana', version: 4, address: 'Berlin, beside the old post office' } }`",
    );
  });

  it('shows the second of two similar states as a change to the first', () => {
    const terms = (...all: readonly number[]) => all.map((term) => ({ term }));
    const before = { ...voter, log: terms(1, 3) };
    const given = [
      { name: 'before', value: before },
      { name: 'after', value: { ...before, log: terms(4) } },
    ];
    expect(explainFailure(wrong([{ name: 'effectsOf', given, result: [] }], []))).toContain(
      "`before: { currentTerm: 5, votedFor: 'n2', log: [ { term: 1 }, { term: 3 } ] }` and `after: { ...before, log: [ { term: 4 } ] }`",
    );
  });

  it('shows the first items of a long list, and the last one', () => {
    const names = createTruncatingSerializer().copy(
      Array.from({ length: 50 }, (_, index) => `member ${index + 1}`),
    );
    expect(
      explainFailure(wrong([{ name: 'begin', given: [{ name: 'members', value: names }], result: 0 }], [])),
    ).toContain("`members: [ 'member 1', 'member 2', … 48 more, ending with 'member 50' ]`");
  });

  it('shows the row of a large table that another argument refers to', () => {
    const accounts = Object.fromEntries(
      Array.from({ length: 14 }, (_, index) => [`c${index}`, { status: 'open', balance: index }]),
    );
    const given = [
      { name: 'accounts', value: accounts },
      { name: 'command', value: { account: 'c12' } },
    ];
    expect(explainFailure(wrong([{ name: 'post', given, result: 0 }], []))).toContain(
      "c12: { status: 'open', balance: 12 }, … 9 more }`",
    );
  });

  it('names no field for a value that the test derived from the result', () => {
    const call: SerializedCall = { name: 'commit', given: [{ name: 'position', value: 3 }], result: 0 };
    expect(
      explainFailure(wrong([call], [{ at: 'entry 3', expected: "'committed'", received: "'lost'" }])),
    ).toBe(
      "`commit` was called with `position: 3`. It returned `0`. Expected “entry 3” to be `'committed'`, but received `'lost'`.",
    );
  });

  it('says that a call changed its argument', () => {
    const call: SerializedCall = {
      name: 'add',
      given: [{ name: 'server', value: { votes: ['a'] }, after: { votes: ['a', 'b'] } }],
      result: { done: true },
    };
    expect(
      explainFailure(wrong([call], [{ at: 'votes', expected: "[ 'a' ]", received: "[ 'a', 'b' ]" }])),
    ).toContain(
      "Your code mutated its argument `server`: `votes` should still be `[ 'a' ]`, but is `[ 'a', 'b' ]`.",
    );
  });

  it('says what a call deleted from its argument, or added to it', () => {
    const change = (value: SerializedValue, after: SerializedValue, difference: ValueDifference) =>
      explainFailure(
        wrong([{ name: 'free', given: [{ name: 'seats', value, after }], result: true }], [difference]),
      );
    expect(change({ A1: 'ana' }, {}, { at: 'A1', expected: "'ana'" })).toContain(
      "Your code mutated its argument `seats`: `A1` should still be `'ana'`, but is missing.",
    );
    expect(change({}, { A1: 'ana' }, { at: 'A1', received: "'ana'" })).toContain(
      "Your code mutated its argument `seats`: `A1` should not be there, but is `'ana'`.",
    );
  });

  it('says what the call threw, or why it never returned', () => {
    const calls: readonly SerializedCall[] = [{ name: 'step', given: [], threw: 'RangeError: too far' }];
    const message = 'Expected it to return `3`, but it threw RangeError: too far.';
    expect(explainFailure({ kind: 'threw', name: 'RangeError', message, calls })).toBe(
      `\`step\` was called. ${message}`,
    );
    expect(
      explainFailure({ kind: 'timed-out', name: 'EndlessLoopError', message: 'The loop …', calls }),
    ).toBe('`step` was called. The loop …');
  });

  it('is the suite’s own message if no wrong call is known', () => {
    expect(explainFailure({ kind: 'threw', name: 'RangeError', message: 'too far' })).toBe(
      'RangeError: too far',
    );
    const differences = [{ at: 'votedFor', expected: "'n2'", received: "'n3'" }];
    expect(
      explainFailure({ kind: 'wrong', name: 'AssertionError', message: 'n3 asks late.', differences }),
    ).toBe("n3 asks late. Expected `votedFor` to be `'n2'`, but received `'n3'`.");
  });
});
