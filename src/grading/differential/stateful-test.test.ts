import { expect, it } from 'vitest';
import type { Exports } from './oracle.ts';
import { StatefulTestFailure, runStatefulTests, type StatefulTest } from './stateful-test.ts';
import { createRecorder } from './call-recorder.ts';

type Book = Readonly<Record<string, number>>;
const put = (book: Book, name: string, cents: number): Book => ({ ...book, [name]: cents });

/** A cache of a dozen, which engineers write by habit. */
const forgetful = (book: Book, name: string, cents: number): Book =>
  Object.fromEntries(Object.entries(put(book, name, cents)).slice(-12));

/** How often the thread could show that it is alive. */
let pauses = 0;

function tableFor<Answer extends Exports>(answer: Answer, reference: Answer) {
  const guard = {
    turn() {},
    begin() {},
    endlessLine: undefined,
    suspectLine: undefined,
    answeredOn: () => undefined,
    lastReturn: undefined,
  };
  const recorder = createRecorder(guard);
  recorder.compareWith({ reference, variants: [], seen: {}, mayAskAgain: false });
  return { answer: recorder.watch(answer), reference, recorder, guard, pause: async () => void pauses++ };
}

/** @returns the game that is lost, or nothing */
const lostIn = (games: Promise<void>): Promise<StatefulTestFailure | undefined> =>
  games.then(
    () => undefined,
    (lost) => {
      if (!(lost instanceof StatefulTestFailure)) throw lost;
      return lost;
    },
  );

const play = <Answer extends Exports>(answer: Answer, reference: Answer, chosen: StatefulTest<Answer>) =>
  lostIn(runStatefulTests(chosen as unknown as StatefulTest<Exports>, tableFor(answer, reference)));

it('is lost by an answer that keeps only a dozen things, at the call that loses one', async () => {
  const writing: StatefulTest<{ put: typeof put }> = {
    begin({ put }) {
      let book: Book = {};
      return (draw) => void (book = put(book, `n${draw.integer(100)}`, 1));
    },
  };
  expect(await play({ put }, { put }, writing)).toBeUndefined();
  pauses = 0;
  const lost = await play({ put: forgetful }, { put }, writing);
  expect(pauses, 'once before each of ten games, and often while the game is shortened').toBeGreaterThan(20);
  expect(lost!.blame!.call.name).toBe('put');
  // The shortest game: a book of twelve, and one more.
  expect(Object.keys(lost!.blame!.call.given[0]!.value as object)).toHaveLength(12);
});

it('shows a class by what it does, in the shortest story', async () => {
  class Counter {
    count = 0;
    add = () => ++this.count;
  }
  class Tired extends Counter {
    override add = () => (this.count = Math.min(3, this.count + 1));
  }
  const counting: StatefulTest<{ Counter: typeof Counter }> = {
    begin({ Counter }) {
      const counter = new Counter();
      return (draw) => (draw.chance(0.5) ? undefined : ['It counts', { count: counter.add() }]);
    },
  };
  expect(await play({ Counter }, { Counter }, counting)).toBeUndefined();
  expect((await play({ Counter: Tired }, { Counter }, counting))?.message).toBe(
    `${'It counts.\n'.repeat(4)}count: expected 4, received 3.`,
  );
});
