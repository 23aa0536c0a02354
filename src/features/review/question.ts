import { seededRandom, type Random } from '../../sim/random.ts';

/** A question about a situation. The reference solution of the exercise has answered it. */
export interface Question {
  /** What the reader knows, a line for each: who, and what. */
  readonly facts: readonly (readonly [who: string, what: string])[];
  readonly ask: string;
  readonly right: string;
  /** Answers to which a misunderstanding leads. One that happens to be right this time is left out. */
  readonly wrong: readonly string[];
  readonly because: string;
}

/** Makes a question with other numbers each time; undefined if these numbers make none. */
export interface QuestionGenerator {
  /** The exercise whose idea it asks for, and a name: `raft/grant-vote#?vote`. Results are stored under it. */
  readonly id: string;
  readonly make: (random: Random) => Question | undefined;
}

export interface AskedQuestion extends Omit<Question, 'wrong'> {
  /** Two to four, in an order that tells nothing. */
  readonly answers: readonly string[];
}

/** The question of this kind with this seed: the same on every machine. */
export function questionOf({ make }: QuestionGenerator, seed: number): AskedQuestion {
  const random = seededRandom(seed);
  for (;;) {
    const made = make(random);
    if (!made) continue;
    const { wrong, ...question } = made;
    const others = [...new Set(wrong)].filter((answer) => answer !== question.right);
    if (others.length === 0) continue;
    // Always the same ones would give the right answer the same place.
    while (others.length > 3) others.splice(random.integer(others.length), 1);
    const answers = [question.right, ...others].toSorted((one, other) =>
      one.localeCompare(other, 'en', { numeric: true }),
    );
    return { ...question, answers };
  }
}

/** A whole number from the first to the last, both included. */
export const between = (random: Random, first: number, last: number): number =>
  first + random.integer(last - first + 1);

/** The terms of a log, which never go down. */
export const someTerms = (random: Random, length: number, last: number): readonly number[] =>
  Array.from({ length }, () => between(random, 1, last)).toSorted((one, other) => one - other);

/**
 * The terms of two logs that can exist in one cluster: the same up to some entry, and after it no entry of the same term at
 * the same index. Both servers have heard of term 4 at most.
 */
export function twoLogs(random: Random): {
  readonly one: readonly number[];
  readonly other: readonly number[];
} {
  const shared = someTerms(random, between(random, 1, 4), 2);
  // Only one of them can have more entries from the last leader that both have had.
  const [mine, theirs] = random.pick([
    [[shared.at(-1)!], [3, 4]],
    [[3], [shared.at(-1)!, 4]],
    [[3], [4]],
  ]);
  const tail = (terms: readonly number[], fewest: number) =>
    Array.from({ length: between(random, fewest, 3) }, () => random.pick(terms)).toSorted(
      (one, other) => one - other,
    );
  return { one: [...shared, ...tail(mine, 0)], other: [...shared, ...tail(theirs, 1)] };
}

export const list = (items: readonly (string | number)[]): string => items.join(', ') || 'none';

/** Five servers, the most that a reader keeps in mind. */
export const servers = ['n1', 'n2', 'n3', 'n4', 'n5'] as const;
