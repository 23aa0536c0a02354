import { afterEach, expect, inject, it, type TestContext } from 'vitest';
import { unfinished } from './unfinished.ts';

export type { StatefulTest } from '../differential/stateful-test.ts';

/**
 * Skips whole runs while a test of a single step fails, because they would teach nothing more. While a step is still
 * to do, they are to do as well. Call this while the tests are collected.
 *
 * @param note the reason that a skipped test shows
 * @returns a function to call at the start of each test of whole runs
 */
export function stepsBefore(note: string): (context: Pick<TestContext, 'skip'>) => void {
  let todo: string | undefined;
  let isWrong = false;
  afterEach(({ task }) => {
    for (const { message } of task.result?.errors ?? []) {
      const [, what] = /To do: (.*)/.exec(message) ?? [];
      if (what === undefined) isWrong = true;
      else todo ??= what;
    }
  });
  return ({ skip }) => {
    if (todo !== undefined) unfinished(todo);
    skip(isWrong, note);
  };
}

/** Questions about an answer that is a scenario. Each returns what is wrong, and the line that is the reason. */
export interface Questions {
  /** What the stub asks for, if nothing is written yet. */
  readonly todo: string | undefined;
  readonly tests: Readonly<
    Record<string, () => { readonly sentence: string; readonly line?: number } | undefined>
  >;
}

/** Makes a test of each question. Those after the first flaw are skipped, because they would say the same. */
export function ask({ todo, tests }: Questions): void {
  const onceOthersPass = stepsBefore('Skipped until the failing test above passes.');
  for (const [name, findFlaw] of Object.entries(tests))
    it(name, (context) => {
      if (todo !== undefined) unfinished(todo);
      onceOthersPass(context);
      const flaw = findFlaw();
      if (flaw === undefined) return;
      if (flaw.line !== undefined) (inject('blame' as never) as (line: number) => void)(flaw.line);
      expect.fail(flaw.sentence);
    });
}

/**
 * The size of a history that exposes a bounded cache or window of up to 10,000 items. Build the state directly and make
 * only a few calls: a correct solution can copy its whole state in each one.
 */
export const longHistory = 12_000;

/** The same for one call that loops over the history, such as a replay. A correct solution can take quadratic time there. */
export const longReplay = 1_200;

/**
 * Defines a test with extreme inputs: a long history, an empty string, zero or a negative number. It runs once all
 * earlier tests pass. The randomized test doesn't reuse its calls, because they'd be slow, or invalid in other
 * combinations.
 */
export function edgeCase(name: string, test: () => void): void {
  const onceOthersPass = stepsBefore('This edge case runs once all earlier tests pass.');
  it(name, (context) => {
    onceOthersPass(context);
    (inject('withoutExamples' as never) as (test: () => void) => void)(test);
  });
}

/**
 * The last test of a suite: hundreds of calls, mixed from those that the suite has made, and the games of `play.ts`. The
 * reference solution answers each of them, too, so there is nothing to expect. Call this after all other tests.
 */
export function atFullSize(): void {
  const onceOthersPass = stepsBefore('The randomized test runs once all other tests pass.');
  it('matches the reference solution on hundreds of random calls', async (context) => {
    onceOthersPass(context);
    await (inject('play' as never) as () => Promise<void>)();
  });
}

/**
 * Notes a step of a test in a sentence, without a full stop. If an expectation of the test fails, the verdict tells its
 * last steps: the methods of a class are no calls that the grader could compare.
 */
export const note = (step: string): void => (inject('note' as never) as (step: string) => void)(step);

/** The seeds 1, 2, 3 …, up to this count, or only the one that `npm test -- raft/raft-node --seed 7` names. */
export function seeds(count: number): readonly number[] {
  const named = inject('seed' as never) as number | undefined;
  return named === undefined ? Array.from({ length: count }, (_, index) => index + 1) : [named];
}

/**
 * The values that an error of the answer does not name. Learners choose the words: `v7`, `schema=7.` and `#7` name 7, and
 * `1,280` names 1280. `17` and the id `e7` do not name 7, unless it is there as well.
 */
export function unnamedIn<Value extends string | number>(
  message: string,
  values: readonly Value[],
): readonly Value[] {
  let left = message;
  const longestFirst = values.toSorted((one, other) => String(other).length - String(one).length);
  return longestFirst.filter((value) => {
    const text = String(value).replace(/\W/g, '\\$&');
    const digits = typeof value === 'number' ? text.replace(/\B(?=(\d{3})+$)/g, '\\D?') : text;
    const before = left;
    left = left.replaceAll(new RegExp(`(?<!\\d)${digits}(?!\\d)`, 'g'), '…');
    return left === before;
  });
}

/** The last line of a message about one seed. */
export const alone = (exercise: string, seed: number): string =>
  `To run only this seed: npm test -- ${exercise} --seed ${seed}`;

export { runLink } from './run-link.ts';
