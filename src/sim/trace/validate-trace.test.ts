import { describe, expect, it } from 'vitest';
import { readTrace } from './validate-trace.ts';
import { traceVersion, type Trace } from './trace.ts';

const start = { kind: 'start', at: 0, node: 'a', disk: {}, state: {} } as const;
const traceWith = (events: readonly unknown[], more: object = {}) =>
  ({
    version: traceVersion,
    seed: 1,
    nodes: ['a', 'b'],
    clients: [],
    script: [],
    events,
    omitted: 3,
    ...more,
  }) as unknown as Trace;
const withStates = (...states: readonly unknown[]) =>
  traceWith(states.map((state, at) => ({ ...start, at, state })));
const wide = { events: 100, values: 10_000, reads: 10_000 };

describe('readTrace', () => {
  it('returns a trace within the bounds as it is', () => {
    const trace = withStates(1, 'two', [{ three: null }]);
    expect(readTrace(trace)).toBe(trace);
  });

  it.each([
    ['a name that is no text', { nodes: ['a', { x: 1 }] }, 'A name in this trace'],
    ['a name as long as a book', { nodes: ['a'.repeat(1e6)] }, 'A name in this trace'],
    [
      'more nodes than a diagram can show',
      { nodes: Array.from({ length: 300_000 }, (_, nth) => `n${nth}`) },
      'This trace has 300000 nodes and clients, but a diagram can show at most 50.',
    ],
    ['no script', { script: null }, 'missing its seed or its script'],
    [
      'a script of something else',
      { script: [{ at: 0, intervention: 'crash' }] },
      'missing its seed or its script',
    ],
    ['no seed', { seed: NaN }, 'its seed'],
    ['a function beside the events', { checkResult: () => 1 }, 'values that aren’t plain data'],
    ['a version that is no number', { version: {} }, 'This is not a trace'],
  ])('rejects a trace with %s', (_, more, sentence) => {
    expect(() => readTrace(traceWith([start], more))).toThrow(sentence);
  });

  it.each([
    [null, 'has no kind or no time'],
    [{ ...start, kind: 'constructor' }, 'is a “constructor”, which is not a known kind of event'],
    [{ ...start, node: 7 }, 'is a “start” with a wrong or missing “node”'],
    [{ kind: 'note', at: 0, node: 'a', text: { evil: 1 } }, 'is a “note” with a wrong or missing “text”'],
    [{ ...start, id: 1 }, 'is a “start”, which has no “id”'],
    [{ ...start, at: -1 }, 'happens at -1 ms, after an event at 0 ms'],
    [{ ...start, at: 1e300 }, 'happens at 1e+300 ms'],
    [{ ...start, at: NaN }, 'has no kind or no time'],
    [{ ...start, state: new Map() }, 'contains values that aren’t plain data'],
    [{ ...start, state: { big: 1n } }, 'contains values that aren’t plain data'],
    [{ ...start, state: [undefined] }, 'contains values that aren’t plain data'],
    [{ ...start, state: { toString: 1 } }, 'contains values that aren’t plain data'],
  ])('names the event that makes no sense: case %#', (event, sentence) => {
    expect(() => readTrace(traceWith([start, event]))).toThrow(`Event 1 of this trace ${sentence}`);
  });

  it('ends where the bounds are, and adds what it leaves out to the number already omitted', () => {
    const { events, omitted } = readTrace(withStates(1, 2, 3), { ...wide, events: 2 });
    expect({ events: events.length, omitted }).toEqual({ events: 2, omitted: 4 });
  });

  it('ends before a single event that is too large to show', () => {
    expect(readTrace(withStates(1, new Array(150_000).fill(0), 3)).events).toHaveLength(1);
  });

  it('copies what is shared only once, and reads it each time', () => {
    const large = Array.from({ length: 100 }, (_, nth) => [nth]);
    const four = withStates(large, large, large, large);
    const apart = withStates(large, structuredClone(large), structuredClone(large));
    const lengthOf = (trace: Trace, bounds: object) => readTrace(trace, { ...wide, ...bounds }).events.length;
    expect(lengthOf(four, { values: 350 })).toBe(4);
    expect(lengthOf(apart, { values: 350 })).toBe(1);
    expect(lengthOf(four, { reads: 500 })).toBe(2);
  });

  it('does not follow lists that contain each other twice, themselves, or nothing a billion times', () => {
    let laughs: unknown = 'ha';
    for (let level = 0; level < 60; level++) laughs = [laughs, laughs];
    expect(readTrace(withStates(1, laughs)).events).toHaveLength(1);
    expect(readTrace(withStates(1, new Array(4e9))).events).toHaveLength(1);
    const circle: unknown[] = [];
    circle.push(circle, circle);
    expect(() => readTrace(withStates(1, circle))).toThrow('contains values that aren’t plain data');
    let deep: unknown = null;
    for (let level = 0; level < 100_000; level++) deep = [deep];
    expect(() => readTrace(withStates(1, deep))).toThrow('contains values that aren’t plain data');
  });
});
