import { describe, expect, it } from 'vitest';
import {
  truncatedCopy,
  lengthBeforeTruncation,
  placeholderKey,
  type SerializedValue,
} from './serialize-value.ts';
import { createCallRecorder, parseParameterNames } from './call-recorder.ts';

const guard = { reportProgress() {} };

describe('an exported value', () => {
  it('keeps its name, length and behavior, and is the same each time it is read', async () => {
    class Clock {
      time = 3;
    }
    const node = { count: 0, step: (by: number) => (node.count += by) };
    const solution = {
      add: (one: number, other: number) => one + other,
      later: async () => 5,
      Clock,
      node,
      limit: 7,
    };
    const watched = createCallRecorder(guard).watch(solution) as typeof solution;
    expect([
      watched.add.name,
      watched.add.length,
      watched.add(1, 2),
      await watched.later(),
      watched.limit,
    ]).toEqual(['add', 2, 3, 5, 7]);
    expect(watched.add).toBe(watched.add);
    expect(new watched.Clock()).toBeInstanceOf(Clock);
    expect([watched.node.step(2), watched.node.count]).toEqual([2, 2]);
  });
});

describe('the last call', () => {
  function record<Solution extends Record<string, unknown>>(solution: Solution) {
    const recorder = createCallRecorder(guard);
    return { recorder, ...(recorder.watch(solution) as Solution) };
  }

  it('has the arguments from before the call, and the result from right after it', () => {
    const { recorder, add } = record({ add: (log: number[], ...more: number[]) => (log.push(...more), log) });
    add([1], 2).push(3);
    expect(recorder.last).toEqual({
      name: 'add',
      given: [
        { name: 'log', value: [1] },
        { name: '...more', value: [2] },
      ],
      result: [1, 2],
    });
  });

  it('is the suite’s call to a method, and has no result if it threw', () => {
    class Bank {
      pay(cents: number) {
        this.check();
        return cents;
      }
      check() {
        throw new Error('no');
      }
    }
    const watched = record({ Bank });
    expect(() => new watched.Bank().pay(5)).toThrow('no');
    expect(watched.recorder.last).toEqual({ name: 'pay', given: [{ name: 'cents', value: 5 }] });
  });

  it('is unknown after very many calls, until the next test', () => {
    const { recorder, half } = record({ half: (n: number) => n / 2 });
    for (let n = 0; n < 1_000; n++) half(n);
    expect(recorder.last).toBeUndefined();
    recorder.reset();
    half(4);
    expect(recorder.last?.result).toBe(2);
  });
});

it('reads the names of parameters, even with defaults, and omits destructured ones', () => {
  const texts = [
    'function f(voter, from = pick(1, 2), ...more) {}',
    'async (a /* b, c */, { d, e }) => a',
    'log => log.length',
    'step(state, input,) {}',
    '() => 1',
  ];
  expect(texts.map(parseParameterNames)).toEqual([
    ['voter', 'from', '...more'],
    ['a', undefined],
    ['log'],
    ['state', 'input'],
    [],
  ]);
});

describe('a copy', () => {
  it('is data that JSON preserves', () => {
    const circular: Record<string, unknown> = {
      votes: new Set(['a']),
      balances: new Map([['ana', -0]]),
      none: undefined,
    };
    circular['self'] = circular;
    circular['run'] = () => {};
    circular['cents'] = NaN;
    const copied = truncatedCopy(circular);
    expect(JSON.parse(JSON.stringify(copied))).toEqual(copied);
    expect(copied).toMatchObject({
      votes: { [placeholderKey]: "Set [ 'a' ]" },
      balances: { [placeholderKey]: 'Map { ana: 0 }' },
      none: { [placeholderKey]: 'undefined' },
      run: { [placeholderKey]: 'a function' },
      cents: { [placeholderKey]: 'NaN' },
    });
  });

  it('is small, however large the value, and says what is missing', () => {
    const log = Array.from({ length: 1_000 }, () => ({ log: Array(1_000).fill('x'.repeat(1_000)) }));
    expect(JSON.stringify(truncatedCopy(log)).length).toBeLessThan(50_000);
    expect(truncatedCopy(Array(20).fill(1))).toEqual([
      ...Array(16).fill(1),
      { [placeholderKey]: '4 more, ending with 1' },
    ]);
    expect(
      [0, 1, 16, 17, 200].map((size) =>
        lengthBeforeTruncation(truncatedCopy(Array(size).fill(1)) as SerializedValue[]),
      ),
    ).toEqual([0, 1, 16, 17, 200]);
  });

  it('of a value that cannot be read says so', () => {
    const { proxy, revoke } = Proxy.revocable({}, {});
    revoke();
    expect(truncatedCopy(proxy)).toEqual({ [placeholderKey]: 'something that cannot be read' });
  });
});
