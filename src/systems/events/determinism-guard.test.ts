import { describe, expect, it } from 'vitest';
import { NotDeterministic, runDeterministic } from './determinism-guard.ts';

const all = () => [Date, Math.random, performance.now, crypto.randomUUID, crypto.getRandomValues];
const own = () => [Math, performance, crypto].map((holder) => Object.getOwnPropertyNames(holder));
/** Read before any function was sealed. */
const before = { all: all(), own: own() };

describe('a sealed function', () => {
  it.each<[string, () => unknown]>([
    ['Date.now', () => Date.now()],
    ['new Date()', () => new Date()],
    ['Date', () => Date()],
    ['Math.random', () => Math.random()],
    ['performance.now', () => performance.now()],
    ['crypto.randomUUID', () => crypto.randomUUID()],
    ['crypto.getRandomValues', () => crypto.getRandomValues(new Uint8Array(1))],
  ])('cannot call %s, and the error names both functions', (name, call) => {
    const message = `decide called ${name}. A replay would get a different value and produce a different result: pass the value in with the command.`;
    expect(() => runDeterministic('decide', call)).toThrow(new NotDeterministic(message));
  });

  it('can use a date that it receives', () => {
    const read = runDeterministic('decide', () => {
      const date = new Date('2017-02-07T00:00:00Z');
      return [date.getTime(), Date.UTC(2017, 1, 7), Date.parse('2017-02-07'), date instanceof Date];
    });
    expect(read).toEqual([1_486_425_600_000, 1_486_425_600_000, 1_486_425_600_000, true]);
  });

  it('returns its result, and passes on its errors', () => {
    expect(runDeterministic('decide', () => Math.max(1, 2))).toBe(2);
    expect(() =>
      runDeterministic('decide', () => {
        throw new RangeError('too much');
      }),
    ).toThrow(RangeError);
  });

  it('restores the clock and random numbers afterwards, even after an error or a nested call', () => {
    expect(() => runDeterministic('decide', () => runDeterministic('evolve', () => Math.random()))).toThrow(
      'evolve called',
    );
    all().forEach((each, index) => expect(each).toBe(before.all[index]));
    expect(own()).toEqual(before.own);
    expect(new Date().getTime()).toBeGreaterThan(0);
  });
});
