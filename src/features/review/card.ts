/** A line of a pull request. */
export interface ReviewLine {
  readonly kind: 'same' | 'gone' | 'come';
  readonly text: string;
}

/** A pull request of a few lines to a function that the learner has met. */
export interface Card {
  /** `raft/grant-vote#keeps-its-vote`. Results are stored under it, so it never changes its meaning. */
  readonly id: string;
  /** The whole of each function that changes. */
  readonly lines: readonly ReviewLine[];
  /** Absent if the change is right. */
  readonly breaks?: {
    readonly promise: string;
    /** Promises that the changed code keeps, as the suite has proved. */
    readonly keeps: readonly string[];
  };
  /** Why the change is wrong, or right. */
  readonly because: string;
}

/** The cards of one exercise. */
export interface Deck {
  readonly exercise: string;
  readonly title: string;
  readonly summary: string;
  /** What the functions promise: the points of the task, in HTML. */
  readonly points: readonly string[];
  readonly lesson: { readonly title: string; readonly to: string };
  readonly cards: readonly Card[];
}

export const exerciseOf = (card: string): string => card.split('#')[0]!;

/** A mistake and its repair have the same lines, in two directions. */
export const mistakeOf = (card: string): string => card.replace('/repaired', '');

/** Whether it is a question with other numbers each time: see questions.ts. */
export const isQuestion = (card: string): boolean => card.includes('#?');

const hashName = '#card=';
export const hasCard = (hash: string): boolean => hash.startsWith(hashName);

/** The end of a card's address: `#card=raft/grant-vote/keeps-its-vote`. The seed gives a question its numbers. */
export const hashOf = (card: string, seed?: number): string =>
  hashName + card.replace('#', '/') + (seed === undefined ? '' : `.${seed}`);

/** The card that an address names, if this edition has it. */
export function cardIn(
  hash: string,
  cards: readonly string[],
): { readonly card: string; readonly seed?: number } | undefined {
  const [, address, seed] = /^(.*?)(?:\.(\d{1,9}))?$/.exec(hash)!;
  const card = cards.find((card) => hashOf(card) === address);
  return card === undefined ? undefined : { card, ...(seed !== undefined && { seed: Number(seed) }) };
}

/** All answers to “Which promise does it break?”, in an order that tells nothing. */
export const promisesOf = ({ id, breaks }: Card): readonly string[] =>
  breaks ? [breaks.promise, ...breaks.keeps].toSorted((a, b) => shuffled(id + a) - shuffled(id + b)) : [];

/** A number that has nothing to do with the text, and is the same each time. */
export function shuffled(text: string): number {
  let hash = 2_166_136_261;
  for (const letter of text) hash = Math.imul(hash ^ letter.codePointAt(0)!, 16_777_619);
  return Math.imul(hash ^ (hash >>> 15), 2_246_822_519) >>> 0;
}
