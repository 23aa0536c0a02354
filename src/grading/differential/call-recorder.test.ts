import { describe, expect, it } from 'vitest';
import { createCopier, lengthOf, rest, type Plain } from '../verdict/serialize-value.ts';
import type { Callable, Exports, ReferenceSet } from './oracle.ts';
import { createRecorder, parametersIn } from './call-recorder.ts';

const guard = {
  turn() {},
  begin() {},
  endlessLine: undefined,
  suspectLine: undefined,
  answeredOn: () => undefined,
  lastReturn: undefined,
};

describe('an exported value', () => {
  it('keeps its name, length and behaviour, and is the same each time it is read', async () => {
    class Clock {
      time = 3;
    }
    const node = { count: 0, step: (by: number) => (node.count += by) };
    const answer = {
      add: (one: number, other: number) => one + other,
      later: async () => 5,
      Clock,
      node,
      limit: 7,
    };
    const seen = createRecorder(guard).watch(answer) as typeof answer;
    expect([seen.add.name, seen.add.length, seen.add(1, 2), await seen.later(), seen.limit]).toEqual([
      'add',
      2,
      3,
      5,
      7,
    ]);
    expect(seen.add).toBe(seen.add);
    expect(new seen.Clock()).toBeInstanceOf(Clock);
    expect([seen.node.step(2), seen.node.count]).toEqual([2, 2]);
  });
});

describe('a recorder', () => {
  /** The first call for which this answer is to blame. */
  function blameFor<Answer extends Exports>(
    answer: Answer,
    reference: Exports,
    ask: (seen: Answer) => void,
    more: Partial<ReferenceSet> = {},
  ) {
    const recorder = createRecorder(guard);
    recorder.compareWith({ reference, variants: [], seen: {}, mayAskAgain: false, ...more });
    recorder.beginComparison();
    try {
      ask(recorder.watch(answer) as Answer);
    } catch {
      // The mistake ends the test.
    }
    return recorder.endComparison();
  }

  it('blames a call that gives nothing where the reference gives something, and the other way round', () => {
    for (const [one, other] of [
      [undefined, 0],
      [0, undefined],
      [undefined, null],
      [null, undefined],
    ])
      expect(
        blameFor<Exports>({ find: () => one }, { find: () => other }, ({ find }) => (find as Callable)()),
      ).toBeDefined();
  });

  it('blames a call whose result has not even the form that others read', () => {
    const seen = { list: (items: readonly number[]) => items.toSorted() };
    const blame = blameFor<Exports>(
      { list: () => undefined },
      { list: () => [2] },
      ({ list }) => (list as Callable)(),
      { seen },
    );
    expect(blame?.call.name).toBe('list');
  });

  it('blames the first call that the reference answers differently, and none after it', () => {
    const answer = { half: (n: number) => n >> 1 };
    const blame = blameFor(answer, { half: (n: number) => n / 2 }, ({ half }) => [4, 3, 1].map(half));
    expect(blame).toMatchObject({
      call: { name: 'half', given: [{ name: 'n', value: 3 }], result: 1 },
      differences: [{ at: '', expected: '1.5', received: '1' }],
    });
  });

  it('names the arguments of a function that only collects them', () => {
    const answer = { give: (...all: readonly unknown[]) => all.length };
    const give = (to: string, cents: number) => `${cents} to ${to}`;
    expect(blameFor(answer, { give }, ({ give }) => give('ana', 5))?.call.given).toEqual([
      { name: 'to', value: 'ana' },
      { name: 'cents', value: 5 },
    ]);
  });

  it('says that a call changed what an earlier one had returned', () => {
    const list: number[] = [];
    const answer = { upTo: (n: number) => (list.splice(0, 9, ...Array(n).keys()), list) };
    const reference = { upTo: (n: number) => [...Array(n).keys()] };
    expect(blameFor(answer, reference, ({ upTo }) => [1, 2].map(upTo))).toMatchObject({
      earlier: { name: 'upTo', given: [{ name: 'n', value: 1 }] },
      call: { name: 'upTo', given: [{ name: 'n', value: 2 }] },
      sentence:
        'Your solution mutated a value that it returned earlier: it was `[ 0 ]`, and now is `[ 0, 1 ]`. Return a new array or object each time.',
    });
  });

  it('says so of a result that was also an argument', () => {
    const clock = { time: 0 };
    const answer = { tick: (_clock: object) => (clock.time++, clock) };
    const reference = { tick: ({ time }: typeof clock) => ({ time: time + 1 }) };
    const tickTwice = ({ tick }: typeof answer) => void tick(tick({ time: 0 }));
    expect(blameFor(answer, reference, tickTwice)?.sentence).toMatch(
      /^Your solution mutated a value that it returned/,
    );
  });

  it('asks another process after a restart', () => {
    const load = () => {
      const memory = new Map<number, string>();
      return {
        save: (text: string) => memory.set(memory.size, text).size - 1,
        restore: (key: number) => memory.get(key) ?? '',
      };
    };
    const recorder = createRecorder(guard);
    const reference = { save: (text: string) => text, restore: (text: string) => text };
    recorder.compareWith({ reference, variants: [], seen: { save: 'own' }, mayAskAgain: false });
    recorder.restartWith(load());
    recorder.beginComparison();
    const answer = recorder.watch(load()) as ReturnType<typeof load>;
    expect(() => answer.restore(answer.save('a'))).toThrow();
    expect(recorder.endComparison()?.call.name).toBe('restore');
  });

  it('takes an object of a class for its fields', () => {
    class Clock {
      time = 3;
    }
    const begin = ({ begin }: { begin: () => object }) => void begin();
    expect(blameFor({ begin: () => new Clock() }, { begin: () => ({ time: 3 }) }, begin)).toBeUndefined();
  });

  it('blames the suite’s calls, but not those that the answer itself makes', () => {
    const right = { twice: (call: () => number) => call() * 2, one: () => 1 };
    const answer = { ...right, one: () => 3 };
    expect(blameFor(answer, right, ({ twice, one }) => void twice(one))).toBeUndefined();
    expect(blameFor(answer, right, ({ one }) => void one())?.call.name).toBe('one');
  });

  it('blames a value where the reference gives nothing', () => {
    const first = (list: readonly number[]) => list[0] ?? null;
    const answer = { first: (list: readonly number[]) => Math.min(...list) };
    expect(blameFor(answer, { first }, ({ first }) => void first([]))?.differences).toEqual([
      { at: '', expected: 'null', received: 'Infinity' },
    ]);
  });

  it('says which argument a call changed', () => {
    const add = (log: readonly number[], entry: number) => [...log, entry];
    const answer = { add: (log: number[], entry: number) => (log.push(entry), log) };
    expect(blameFor(answer, { add }, ({ add }) => void add([1], 2))).toMatchObject({
      call: { given: [{ name: 'log', value: [1], after: [1, 2] }, { name: 'entry' }], result: [1, 2] },
      differences: [{ expected: '[ 1 ]', received: '[ 1, 2 ]' }],
    });
  });

  it('compares what a function does to a map that it may change', () => {
    const answer = { put: (map: Map<string, number>, key: string) => void map.set(key, 1) };
    const right = { put: (map: Map<string, number>, key: string) => void map.set(key, 2) };
    const put = ({ put }: typeof answer) => put(new Map(), 'a');
    expect(blameFor(answer, answer, put)).toBeUndefined();
    expect(blameFor(answer, right, put)?.call.name).toBe('put');
  });

  it('says what was thrown, and what should have been', () => {
    const read = (text: string) => Number(text);
    const refuse = () => {
      throw new RangeError('(0 , _road.length)(...) is too far');
    };
    expect(blameFor({ read: refuse }, { read }, ({ read }) => void read())?.sentence).toBe(
      'Expected it to return `NaN`, but it threw RangeError: length(...) is too far.',
    );
    const long = { read: () => Array(40).fill(1) };
    expect(blameFor<Exports>({ read: refuse }, long, ({ read }) => (read as Callable)())?.sentence).toBe(
      'Expected it to return a value, but it threw RangeError: length(...) is too far.',
    );
    expect(blameFor({ read }, { read: refuse }, ({ read }) => void read('7'))?.sentence).toBe(
      'Expected it to throw RangeError, but it returned `7`.',
    );
  });

  it('leaves free what nobody sees, and accepts what another right answer gives', () => {
    const right = { vote: () => ({ votes: ['a', 'b'], sent: 2 }) };
    const answer = { vote: () => ({ votes: ['b', 'a'], sent: 2 }) };
    const vote = ({ vote }: typeof answer) => void vote();
    expect(blameFor(answer, right, vote)).toBeDefined();
    expect(
      blameFor(answer, right, vote, { seen: { vote: ({ votes }) => [...votes].sort() } }),
    ).toBeUndefined();
    expect(blameFor(answer, right, vote, { variants: [answer] })).toBeUndefined();
  });

  it('tells null from undefined', () => {
    const blame = blameFor({ find: () => undefined }, { find: () => null }, ({ find }) => void find());
    expect(blame?.differences).toMatchObject([{ expected: 'null', received: 'undefined' }]);
  });

  it('blames a result that lacks what others look at', () => {
    const [right, answer] = [{ vote: () => ({ votes: ['a'] }) }, { vote: () => undefined }];
    const seen = { vote: ({ votes }: { votes: string[] }) => votes.length };
    expect(blameFor(answer, right, ({ vote }) => void vote(), { seen })?.call.name).toBe('vote');
  });

  it('asks no variant that the answer has decided against', () => {
    // The variant counts from 0. It would take the third round, counted from 1, for one that has begun.
    const right = { next: (n: number) => n + 1, isOver: (n: number) => n > 3 };
    const variant = { next: (n: number) => n, isOver: (n: number) => n >= 3 };
    const answer = { next: right.next, isOver: variant.isOver };
    const ask = ({ next, isOver }: typeof answer) => void isOver(next(2));
    expect(blameFor(answer, right, ask, { variants: [variant] })?.call.name).toBe('isOver');
  });

  it('blames no drawn call over which the reference itself stumbles', () => {
    const right = { balance: (accounts: Record<string, number>, name: string) => accounts[name] ?? 0 };
    const answer = {
      balance: (accounts: Record<string, number>, name: string) =>
        new Map(Object.entries(accounts)).get(name) ?? 0,
    };
    const recorder = createRecorder(guard);
    recorder.compareWith({ reference: right, variants: [], seen: {}, mayAskAgain: false });
    recorder.beginComparison(true);
    (recorder.watch(answer) as typeof answer).balance({}, '__proto__');
    expect(recorder.hasBlame).toBe(false);
  });

  it('asks a clock that is passed in only once', () => {
    let asked = 0;
    const stamp = (clock: () => number) => clock();
    expect(blameFor({ stamp }, { stamp }, ({ stamp }) => void stamp(() => ++asked))).toBeUndefined();
    expect(asked).toBe(1);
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
  expect(texts.map(parametersIn)).toEqual([
    ['voter', 'from', '...more'],
    ['a', undefined],
    ['log'],
    ['state', 'input'],
    [],
  ]);
});

describe('a copy', () => {
  const copy = (value: unknown) => createCopier().copy(value);

  it('is data that JSON preserves', () => {
    const circle: Record<string, unknown> = {
      votes: new Set(['a']),
      balances: new Map([['ana', -0]]),
      none: undefined,
    };
    circle['self'] = circle;
    circle['run'] = () => {};
    circle['cents'] = NaN;
    const copied = copy(circle);
    expect(JSON.parse(JSON.stringify(copied))).toEqual(copied);
    expect(copied).toMatchObject({
      votes: ['a'],
      balances: { ana: 0 },
      none: { [rest]: 'undefined' },
      run: { [rest]: 'a function' },
      cents: { [rest]: 'NaN' },
    });
  });

  it('is small, however large the value, and says what is missing', () => {
    const log = Array.from({ length: 1_000 }, () => ({ log: Array(1_000).fill('x'.repeat(1_000)) }));
    expect(JSON.stringify(copy(log)).length).toBeLessThan(50_000);
    expect(copy(Array(20).fill(1))).toEqual([...Array(16).fill(1), { [rest]: '4 more, ending with 1' }]);
    expect([0, 1, 16, 17, 200].map((size) => lengthOf(copy(Array(size).fill(1)) as Plain[]))).toEqual([
      0, 1, 16, 17, 200,
    ]);
  });

  it('of a value that cannot be read says so', () => {
    const { proxy, revoke } = Proxy.revocable({}, {});
    revoke();
    expect(copy(proxy)).toEqual({ [rest]: 'something that cannot be read' });
  });
});
