import { seededRandom, type Random } from '../../sim/random.ts';

/**
 * A multiple-choice question about a situation. The exercise's reference solution computes the correct
 * answer.
 */
export interface GeneratedQuestion {
  /** The situation, as one row per subject. */
  readonly facts: readonly (readonly [who: string, what: string])[];
  readonly question: string;
  readonly right: string;
  /** Distractors, based on common misunderstandings. Any that equals the correct answer is dropped. */
  readonly wrong: readonly string[];
  readonly explanation: string;
}

/**
 * Generates questions with random numbers. `make` returns undefined if its sample doesn't give a usable
 * question.
 */
export interface QuestionGenerator {
  /** An exercise ID and a name, such as `raft/request-vote#?vote`. Results are stored under it. */
  readonly id: string;
  readonly make: (random: Random) => GeneratedQuestion | undefined;
}

export interface MultipleChoiceQuestion extends Omit<GeneratedQuestion, 'wrong'> {
  /** Two to four choices, sorted so that the order gives nothing away. */
  readonly answers: readonly string[];
}

/** Generates a question deterministically from a seed. */
export function generateQuestion({ make }: QuestionGenerator, seed: number): MultipleChoiceQuestion {
  const random = seededRandom(seed);
  for (;;) {
    const generated = make(random);
    if (!generated) continue;
    const { wrong, ...question } = generated;
    const others = [...new Set(wrong)].filter((answer) => answer !== question.right);
    if (others.length === 0) continue;
    // Drop distractors at random, or the correct answer would always have the same position.
    while (others.length > 3) others.splice(random.integer(others.length), 1);
    const answers = [question.right, ...others].toSorted((one, other) =>
      one.localeCompare(other, 'en', { numeric: true }),
    );
    return { ...question, answers };
  }
}

/** A random integer from `first` to `last`, inclusive. */
export const randomBetween = (random: Random, first: number, last: number): number =>
  first + random.integer(last - first + 1);

/** Random nondecreasing terms for a log, from 1 to `last`. */
export const randomLogTerms = (random: Random, length: number, last: number): readonly number[] =>
  Array.from({ length }, () => randomBetween(random, 1, last)).toSorted((one, other) => one - other);

/**
 * The terms of two logs that satisfy Log Matching: a common prefix, and then no index with the same term. No
 * term exceeds 4.
 */
export function randomLogPair(random: Random): {
  readonly one: readonly number[];
  readonly other: readonly number[];
} {
  const shared = randomLogTerms(random, randomBetween(random, 1, 4), 2);
  // Only one log can have more entries from their last common leader.
  const [mine, theirs] = random.pick([
    [[shared.at(-1)!], [3, 4]],
    [[3], [shared.at(-1)!, 4]],
    [[3], [4]],
  ]);
  const tail = (terms: readonly number[], minLength: number) =>
    Array.from({ length: randomBetween(random, minLength, 3) }, () => random.pick(terms)).toSorted(
      (one, other) => one - other,
    );
  return { one: [...shared, ...tail(mine, 0)], other: [...shared, ...tail(theirs, 1)] };
}

export const formatList = (items: readonly (string | number)[]): string => items.join(', ') || 'none';

/** Five servers are the most that a reader can keep in mind. */
export const serverNames = ['n1', 'n2', 'n3', 'n4', 'n5'] as const;
