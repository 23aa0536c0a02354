import { expect, it } from 'vitest';
import { fuzzCalls, FuzzFailure } from './fuzz-calls.ts';
import { createCallRecorder } from './call-recorder.ts';

type Book = Readonly<Record<string, number>>;
const put = (book: Book, name: string, cents: number): Book => ({ ...book, [name]: cents });

const guard = {
  progress() {},
  begin() {},
  endlessLine: undefined,
  suspectLine: undefined,
  returnLineOf: () => undefined,
  lastReturn: undefined,
};

/** Fuzzes the solution from two seed calls, and returns the first wrong call if there is one. */
async function findWrongCall(solution: typeof put, name = 'ana') {
  const recorder = createCallRecorder(guard);
  recorder.compareWith({ reference: { put }, variants: [] });
  const watched = recorder.watch({ put: solution }) as { put: typeof put };
  watched.put({ [name]: 1 }, name, 9);
  watched.put({}, 'bo', 10);
  try {
    await fuzzCalls({
      examples: recorder.examples,
      solution: watched,
      reference: { put },
      code: '',
      recorder,
      guard,
      pause: async () => {},
    });
  } catch (error) {
    if (!(error instanceof FuzzFailure)) throw error;
    return error.wrongCall.call;
  }
  return undefined;
}

it('finds a bug that none of the suite’s calls triggers', async () => {
  expect(await findWrongCall(put)).toBeUndefined();
  const wrong = await findWrongCall((book, name, cents) => put(book, name, cents === 11 ? 12 : cents));
  expect(wrong?.given[2]?.value).toBe(11);
});

it('uses inherited property names only if the suite does', async () => {
  const usedNames = new Set<string>();
  const watch: typeof put = (book, name, cents) => (usedNames.add(name), put(book, name, cents));
  await findWrongCall(watch);
  expect(usedNames.has('__proto__')).toBe(false);
  await findWrongCall(watch, 'toString');
  expect(usedNames.has('__proto__')).toBe(true);
});

it('never gives two items of a list the same name, and never edits a state in one place', async () => {
  type Log = readonly { readonly id: string; readonly term: number }[];
  const find = (log: Log, id: string) => log.findIndex((entry) => entry.id === id);
  const logs: Log[] = [];
  const recorder = createCallRecorder(guard);
  recorder.compareWith({ reference: { find }, variants: [] });
  const solution = recorder.watch({ find: (log: Log, id: string) => (logs.push(log), find(log, id)) });
  const log = ['ana', 'bo', 'cy'].map((id, index) => ({ id, term: index === 0 ? 1 : 2 }));
  for (const id of ['ana', 'cy', 'dee']) (solution['find'] as typeof find)(log, id);
  const { examples } = recorder;
  await fuzzCalls({
    examples,
    solution,
    reference: { find },
    code: '',
    recorder,
    guard,
    pause: async () => {},
  });

  expect(logs.length).toBeGreaterThan(300);
  expect(logs.filter((each) => new Set(each.map(({ id }) => id)).size < each.length)).toEqual([]);
  expect(logs.filter((each) => each.some(({ term }, index) => term < (each[index - 1]?.term ?? 0)))).toEqual(
    [],
  );
});

it('grows a log to a thousand entries, although the commands in the known logs all differ', async () => {
  const count = (log: readonly object[]) => log.length;
  let maxLength = 0;
  const recorder = createCallRecorder(guard);
  recorder.compareWith({ reference: { count }, variants: [] });
  const solution = recorder.watch({
    count: (log: readonly object[]) => ((maxLength = Math.max(maxLength, log.length)), count(log)),
  });
  (solution['count'] as typeof count)(['set x 1', 'set x 2'].map((command) => ({ term: 1, command })));
  const { examples } = recorder;
  await fuzzCalls({
    examples,
    solution,
    reference: { count },
    code: '',
    recorder,
    guard,
    pause: async () => {},
  });

  expect(maxLength).toBeGreaterThan(1_000);
});

it.each<[string, typeof put]>([
  [
    'a name that is a prefix of another',
    (book, name, cents) => put(book, Object.keys(book).find((each) => each.startsWith(name)) ?? name, cents),
  ],
  [
    'a cache with an incomplete key',
    (
      (known: Map<string, Book>): typeof put =>
      (book, name, cents) => {
        const key = `${Object.keys(book).length} ${name}`;
        known.set(key, known.get(key) ?? put(book, name, cents));
        return known.get(key)!;
      }
    )(new Map()),
  ],
  [
    'a table with room for a thousand rows',
    (book, name, cents) => Object.fromEntries(Object.entries(put(book, name, cents)).slice(-1000)),
  ],
  [
    'a reused result object',
    (
      (shared: Record<string, number>): typeof put =>
      (book, name, cents) => {
        const next = put(book, name, cents);
        for (const key of Object.keys(shared)) delete shared[key];
        return Object.assign(shared, next);
      }
    )({}),
  ],
])('finds %s', async (_, solution) => {
  expect(await findWrongCall(solution)).toBeDefined();
});
