import { describe, expect, it } from 'vitest';
import {
  truncatedCopy as copy,
  lengthBeforeTruncation,
  placeholderKey,
  type SerializedValue,
} from '../verdict/serialize-value.ts';
import type { Callable, ExportedValues, CorrectSolutionSet } from './oracle.ts';
import { createCallRecorder, parseParameterNames } from './call-recorder.ts';

const guard = { progress() {} };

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

describe('a recorder', () => {
  /**
   * Runs `exercise` against the solution and returns the first call that differs from the reference solution.
   */
  function firstWrongCall<Solution extends ExportedValues>(
    solution: Solution,
    reference: ExportedValues,
    exercise: (watched: Solution) => void,
    more: Partial<CorrectSolutionSet> = {},
  ) {
    const recorder = createCallRecorder(guard);
    recorder.compareWith({ reference, variants: [], ...more });
    recorder.beginComparison();
    try {
      exercise(recorder.watch(solution) as Solution);
    } catch {
      // The recorder throws at the first wrong call.
    }
    return recorder.endComparison();
  }

  it('reports a call that returns nothing where the reference returns a value, and vice versa', () => {
    for (const [one, other] of [
      [undefined, 0],
      [0, undefined],
      [undefined, null],
      [null, undefined],
    ])
      expect(
        firstWrongCall<ExportedValues>({ find: () => one }, { find: () => other }, ({ find }) =>
          (find as Callable)(),
        ),
      ).toBeDefined();
  });

  it('reports only the first call that differs from the reference', () => {
    const solution = { half: (n: number) => n >> 1 };
    const wrongCall = firstWrongCall(solution, { half: (n: number) => n / 2 }, ({ half }) =>
      [4, 3, 1].map(half),
    );
    expect(wrongCall).toMatchObject({
      call: { name: 'half', given: [{ name: 'n', value: 3 }], result: 1 },
      differences: [{ at: '', expected: '1.5', received: '1' }],
    });
  });

  it('names the arguments of a function with a rest parameter', () => {
    const solution = { give: (...all: readonly unknown[]) => all.length };
    const give = (to: string, cents: number) => `${cents} to ${to}`;
    expect(firstWrongCall(solution, { give }, ({ give }) => give('ana', 5))?.call.given).toEqual([
      { name: 'to', value: 'ana' },
      { name: 'cents', value: 5 },
    ]);
  });

  it('reports a call that mutates an earlier result', () => {
    const list: number[] = [];
    const solution = { upTo: (n: number) => (list.splice(0, 9, ...Array(n).keys()), list) };
    const reference = { upTo: (n: number) => [...Array(n).keys()] };
    expect(firstWrongCall(solution, reference, ({ upTo }) => [1, 2].map(upTo))).toMatchObject({
      earlier: { name: 'upTo', given: [{ name: 'n', value: 1 }] },
      call: { name: 'upTo', given: [{ name: 'n', value: 2 }] },
      sentence:
        '`upTo` mutated a value that your code returned earlier. Return a new array or object each time.',
    });
  });

  it('reports a mutated result that was also passed as an argument', () => {
    const clock = { time: 0 };
    const solution = { tick: (_clock: object) => (clock.time++, clock) };
    const reference = { tick: ({ time }: typeof clock) => ({ time: time + 1 }) };
    const tickTwice = ({ tick }: typeof solution) => void tick(tick({ time: 0 }));
    expect(firstWrongCall(solution, reference, tickTwice)?.sentence).toMatch(
      /^`tick` mutated a value that your code returned/,
    );
  });

  it('compares a class instance by its fields', () => {
    class Clock {
      time = 3;
    }
    const begin = ({ begin }: { begin: () => object }) => void begin();
    expect(
      firstWrongCall({ begin: () => new Clock() }, { begin: () => ({ time: 3 }) }, begin),
    ).toBeUndefined();
  });

  it('compares the suite’s calls, but not the solution’s internal ones', () => {
    const correct = { twice: (call: () => number) => call() * 2, one: () => 1 };
    const solution = { ...correct, one: () => 3 };
    expect(firstWrongCall(solution, correct, ({ twice, one }) => void twice(one))).toBeUndefined();
    expect(firstWrongCall(solution, correct, ({ one }) => void one())?.call.name).toBe('one');
  });

  it('reports a value where the reference returns null', () => {
    const first = (list: readonly number[]) => list[0] ?? null;
    const solution = { first: (list: readonly number[]) => Math.min(...list) };
    expect(firstWrongCall(solution, { first }, ({ first }) => void first([]))?.differences).toEqual([
      { at: '', expected: 'null', received: 'Infinity' },
    ]);
  });

  it('says which argument a call changed', () => {
    const add = (log: readonly number[], entry: number) => [...log, entry];
    const solution = { add: (log: number[], entry: number) => (log.push(entry), log) };
    expect(firstWrongCall(solution, { add }, ({ add }) => void add([1], 2))).toMatchObject({
      call: { given: [{ name: 'log', value: [1] }, { name: 'entry' }], result: [1, 2] },
      differences: [{ at: 'log', expected: '[ 1 ]', received: '[ 1, 2 ]' }],
      sentence: '`add` mutated its argument `log`.',
    });
  });

  it('compares what a function does to a map that it may change', () => {
    const solution = { put: (map: Map<string, number>, key: string) => void map.set(key, 1) };
    const correct = { put: (map: Map<string, number>, key: string) => void map.set(key, 2) };
    const put = ({ put }: typeof solution) => put(new Map(), 'a');
    expect(firstWrongCall(solution, solution, put)).toBeUndefined();
    expect(firstWrongCall(solution, correct, put)?.call.name).toBe('put');
  });

  it('says what was thrown, and what should have been', () => {
    const read = (text: string) => Number(text);
    const reject = () => {
      throw new RangeError('(0 , _road.length)(...) is too far');
    };
    expect(firstWrongCall({ read: reject }, { read }, ({ read }) => void read())?.sentence).toBe(
      '`read` threw RangeError: length(...) is too far.',
    );
    expect(firstWrongCall({ read }, { read: reject }, ({ read }) => void read('7'))?.sentence).toBe(
      '`read` should throw RangeError, but it returned `7`.',
    );
  });

  it('accepts a variant’s result', () => {
    const correct = { vote: () => ({ votes: ['a', 'b'], sent: 2 }) };
    const solution = { vote: () => ({ votes: ['b', 'a'], sent: 2 }) };
    const vote = ({ vote }: typeof solution) => void vote();
    expect(firstWrongCall(solution, correct, vote)).toBeDefined();
    expect(firstWrongCall(solution, correct, vote, { variants: [solution] })).toBeUndefined();
  });

  it('distinguishes null from undefined', () => {
    const wrongCall = firstWrongCall(
      { find: () => undefined },
      { find: () => null },
      ({ find }) => void find(),
    );
    expect(wrongCall?.differences).toMatchObject([{ expected: 'null', received: 'undefined' }]);
  });

  it('ignores a variant that the solution has already contradicted', () => {
    // The variant counts from 0, so it would misread round numbers that are counted from 1.
    const correct = { next: (n: number) => n + 1, isOver: (n: number) => n > 3 };
    const variant = { next: (n: number) => n, isOver: (n: number) => n >= 3 };
    const solution = { next: correct.next, isOver: variant.isOver };
    const exercise = ({ next, isOver }: typeof solution) => void isOver(next(2));
    expect(firstWrongCall(solution, correct, exercise, { variants: [variant] })?.call.name).toBe('isOver');
  });

  it('calls a clock argument only once', () => {
    let callCount = 0;
    const stamp = (clock: () => number) => clock();
    expect(
      firstWrongCall({ stamp }, { stamp }, ({ stamp }) => void stamp(() => ++callCount)),
    ).toBeUndefined();
    expect(callCount).toBe(1);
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
    const copied = copy(circular);
    expect(JSON.parse(JSON.stringify(copied))).toEqual(copied);
    expect(copied).toMatchObject({
      votes: ['a'],
      balances: { ana: 0 },
      none: { [placeholderKey]: 'undefined' },
      run: { [placeholderKey]: 'a function' },
      cents: { [placeholderKey]: 'NaN' },
    });
  });

  it('is small, however large the value, and says what is missing', () => {
    const log = Array.from({ length: 1_000 }, () => ({ log: Array(1_000).fill('x'.repeat(1_000)) }));
    expect(JSON.stringify(copy(log)).length).toBeLessThan(50_000);
    expect(copy(Array(20).fill(1))).toEqual([
      ...Array(16).fill(1),
      { [placeholderKey]: '4 more, ending with 1' },
    ]);
    expect(
      [0, 1, 16, 17, 200].map((size) =>
        lengthBeforeTruncation(copy(Array(size).fill(1)) as SerializedValue[]),
      ),
    ).toEqual([0, 1, 16, 17, 200]);
  });

  it('of a value that cannot be read says so', () => {
    const { proxy, revoke } = Proxy.revocable({}, {});
    revoke();
    expect(copy(proxy)).toEqual({ [placeholderKey]: 'something that cannot be read' });
  });
});
