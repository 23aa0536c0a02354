import { expect, it } from 'vitest';
import { StatefulTestFailure } from './stateful-test.ts';
import { fuzzCalls } from './fuzz-calls.ts';
import { createRecorder } from './call-recorder.ts';

type Book = Readonly<Record<string, number>>;
const put = (book: Book, name: string, cents: number): Book => ({ ...book, [name]: cents });

const guard = {
  turn() {},
  begin() {},
  endlessLine: undefined,
  suspectLine: undefined,
  answeredOn: () => undefined,
  lastReturn: undefined,
};

/** Asks calls like these two. @returns the one that is answered wrongly, or nothing */
async function wrongOf(answer: typeof put, name = 'ana') {
  const recorder = createRecorder(guard);
  recorder.compareWith({ reference: { put }, variants: [], seen: {}, mayAskAgain: false });
  const watched = recorder.watch({ put: answer }) as { put: typeof put };
  watched.put({ [name]: 1 }, name, 9);
  watched.put({}, 'bo', 10);
  try {
    await fuzzCalls({
      examples: recorder.examples,
      answer: watched,
      reference: { put },
      code: '',
      recorder,
      guard,
      pause: async () => {},
    });
  } catch (lost) {
    if (!(lost instanceof StatefulTestFailure)) throw lost;
    return lost.blame?.call;
  }
  return undefined;
}

it('finds what none of the suite’s own calls asked', async () => {
  expect(await wrongOf(put)).toBeUndefined();
  const wrong = await wrongOf((book, name, cents) => put(book, name, cents === 11 ? 12 : cents));
  expect(wrong?.given[2]?.value).toBe(11);
});

it('asks for names that every object inherits only if the suite does', async () => {
  const asked = new Set<string>();
  const watch: typeof put = (book, name, cents) => (asked.add(name), put(book, name, cents));
  await wrongOf(watch);
  expect(asked.has('__proto__')).toBe(false);
  await wrongOf(watch, 'toString');
  expect(asked.has('__proto__')).toBe(true);
});

it('never gives two items of a list the same name, and never edits a state in one place', async () => {
  type Log = readonly { readonly id: string; readonly term: number }[];
  const find = (log: Log, id: string) => log.findIndex((entry) => entry.id === id);
  const logs: Log[] = [];
  const recorder = createRecorder(guard);
  recorder.compareWith({ reference: { find }, variants: [], seen: {}, mayAskAgain: false });
  const answer = recorder.watch({ find: (log: Log, id: string) => (logs.push(log), find(log, id)) });
  const log = ['ana', 'bo', 'cy'].map((id, nth) => ({ id, term: nth === 0 ? 1 : 2 }));
  for (const id of ['ana', 'cy', 'dee']) (answer['find'] as typeof find)(log, id);
  const { examples } = recorder;
  await fuzzCalls({
    examples,
    answer,
    reference: { find },
    code: '',
    recorder,
    guard,
    pause: async () => {},
  });

  expect(logs.length).toBeGreaterThan(300);
  expect(logs.filter((each) => new Set(each.map(({ id }) => id)).size < each.length)).toEqual([]);
  expect(logs.filter((each) => each.some(({ term }, nth) => term < (each[nth - 1]?.term ?? 0)))).toEqual([]);
});

it('grows a log to a thousand entries, although the commands in the known logs all differ', async () => {
  const count = (log: readonly object[]) => log.length;
  let longest = 0;
  const recorder = createRecorder(guard);
  recorder.compareWith({ reference: { count }, variants: [], seen: {}, mayAskAgain: false });
  const answer = recorder.watch({
    count: (log: readonly object[]) => ((longest = Math.max(longest, log.length)), count(log)),
  });
  (answer['count'] as typeof count)(['set x 1', 'set x 2'].map((command) => ({ term: 1, command })));
  const { examples } = recorder;
  await fuzzCalls({
    examples,
    answer,
    reference: { count },
    code: '',
    recorder,
    guard,
    pause: async () => {},
  });

  expect(longest).toBeGreaterThan(1_000);
});

it.each<[string, typeof put]>([
  [
    'a name that begins another one',
    (book, name, cents) => put(book, Object.keys(book).find((each) => each.startsWith(name)) ?? name, cents),
  ],
  [
    'an answer that is remembered under too little of the question',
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
    'a result that is used again',
    (
      (shared: Record<string, number>): typeof put =>
      (book, name, cents) => {
        const next = put(book, name, cents);
        for (const key of Object.keys(shared)) delete shared[key];
        return Object.assign(shared, next);
      }
    )({}),
  ],
])('finds %s', async (_, answer) => {
  expect(await wrongOf(answer)).toBeDefined();
});
