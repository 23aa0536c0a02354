import { describe, expect, it } from 'vitest';
import { inspectInFull } from '../compiler/inspect-value.ts';
import { differencesBetween } from './differences.ts';

const between = (expected: unknown, received: unknown, subset = false) =>
  differencesBetween(expected, received, { subset }).differences;

const state = {
  term: 5,
  log: [
    { term: 1, command: 'set x 1' },
    { term: 2, command: 'set x 2' },
  ],
  votedFor: null,
};

describe('the difference between two values', () => {
  it('is only the field that differs, however large the rest is', () => {
    const received = { ...state, log: [state.log[0], { term: 3, command: 'set x 2' }] };
    expect(between({ follower: state }, { follower: received })).toEqual([
      { at: 'follower.log[1].term', expected: '2', received: '3' },
    ]);
  });

  it('names what is missing, and what should not be there', () => {
    const { votedFor: _, ...without } = state;
    expect(between(state, without)).toEqual([{ at: 'votedFor', expected: 'null' }]);
    expect(between(without, state)).toEqual([{ at: 'votedFor', received: 'null' }]);
    expect(between(state, { ...state, log: state.log.slice(0, 1) })).toEqual([
      { at: 'log[1]', expected: inspectInFull(state.log[1]) },
    ]);
  });

  it('shows a short list as a whole', () => {
    expect(between({ votes: ['n1', 'n2'] }, { votes: ['n1'] })).toEqual([
      { at: 'votes', expected: "[ 'n1', 'n2' ]", received: "[ 'n1' ]" },
    ]);
  });

  it('names the item that a list lost or got, and none after it', () => {
    const log = [...state.log, { term: 3, command: 'set x 3' }];
    const without = log.toSpliced(1, 1);
    expect(between({ log }, { log: without })).toEqual([{ at: 'log[1]', expected: inspectInFull(log[1]) }]);
    expect(between({ log: without }, { log })).toEqual([{ at: 'log[1]', received: inspectInFull(log[1]) }]);
  });

  it('begins with the length of a list that lost more than that', () => {
    const log = [...state.log, { term: 3, command: 'set x 3' }, { term: 3, command: 'set x 4' }];
    expect(between({ log }, { log: [log[1], log[3]] })[0]).toEqual({
      at: 'log.length',
      expected: '4',
      received: '2',
    });
  });

  it('separates a test’s labels from field names', () => {
    expect(between({ 'after a refusal': { term: 5 } }, { 'after a refusal': { term: 4 } })).toEqual([
      { at: 'after a refusal › term', expected: '5', received: '4' },
    ]);
  });

  it('is empty if only fields that the test did not ask for differ', () => {
    expect(between({ term: 5 }, state, true)).toEqual([]);
    expect(between({ term: 4 }, state, true)).toEqual([{ at: 'term', expected: '4', received: '5' }]);
  });

  it('has an empty path for primitive values', () => {
    expect(between(3, -1)).toEqual([{ at: '', expected: '3', received: '-1' }]);
  });

  it('is the type of the object if all fields are equal', () => {
    class Account {
      balance = 1;
    }
    expect(between({ a: new Map([[1, 2]]) }, { a: new Map([[1, 3]]) })).toHaveLength(1);
    expect(between([new Account()], [{ balance: 1 }])).toEqual([]);
  });

  it('is limited to the first few places', () => {
    const many = (step: number) =>
      Object.fromEntries(Array.from({ length: 11 }, (_, n) => [`f${n}`, n * step]));
    const { differences, omittedCount } = differencesBetween(many(1), many(2));
    expect([differences.length, omittedCount]).toEqual([8, 2]);
  });
});
