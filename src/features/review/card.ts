/** A line of a card's diff: unchanged, removed (`removed`) or added (`added`). */
export interface CardDiffLine {
  readonly kind: 'same' | 'removed' | 'added';
  readonly text: string;
}

/** A review card: a small pull request against a function from an exercise. */
export interface ReviewCard {
  /**
   * For example, `raft/request-vote#keeps-its-vote`. Results are stored under it, so its meaning must never
   * change.
   */
  readonly id: string;
  /** The full text of each changed function. */
  readonly lines: readonly CardDiffLine[];
  /** The guarantee that the change violates. Absent if the change is correct. */
  readonly violation?: {
    readonly guarantee: string;
    /** Distractors: guarantees whose tests the changed code still passes. */
    readonly distractors: readonly string[];
  };
  /** Why the change is correct or incorrect. */
  readonly explanation: string;
}

/** The cards of one exercise. */
export interface ReviewDeck {
  readonly exercise: string;
  readonly title: string;
  /** The task's requirements, as HTML. */
  readonly points: readonly string[];
  readonly lesson: { readonly title: string; readonly to: string };
  readonly cards: readonly ReviewCard[];
}

export const exerciseIdOfCard = (card: string): string => card.split('#')[0]!;

/**
 * The ID of the planted bug that a card is based on. A bug and its fix are the same diff in opposite
 * directions.
 */
export const bugIdOf = (card: string): string => card.replace('/repaired', '');

/** Whether the card is a generated question: see question-generators.ts. */
export const isGeneratedQuestion = (card: string): boolean => card.includes('#?');

/** The choices for which guarantee the change violates, in a stable pseudorandom order. */
export const guaranteeChoices = ({ id, violation }: ReviewCard): readonly string[] =>
  violation
    ? [violation.guarantee, ...violation.distractors].toSorted(
        (a, b) => pseudorandomSortKey(id + a) - pseudorandomSortKey(id + b),
      )
    : [];

/** A deterministic pseudorandom sort key: FNV-1a with a final mixing step. */
export function pseudorandomSortKey(text: string): number {
  let hash = 2_166_136_261;
  for (const letter of text) hash = Math.imul(hash ^ letter.codePointAt(0)!, 16_777_619);
  return Math.imul(hash ^ (hash >>> 15), 2_246_822_519) >>> 0;
}
