import { seededRandom, type Random } from '../../sim/random.ts';
import { ddmin } from '../../sim/shrink/ddmin.ts';
import type { Steps } from '../../lib/data/generator-task.ts';
import type { Guard } from '../compiler/loop-guard.ts';
import type { Exports, Observables } from './oracle.ts';
import { isSameData } from '../verdict/data.ts';
import { differencesBetween } from '../verdict/differences.ts';
import { createRecorder, type FirstWrongCall, type RecordedCall, type Recorder } from './call-recorder.ts';
import type { PlainNames } from './shrink-call.ts';
import { differenceInWords } from '../verdict/messages.ts';

/**
 * The content of an exercise's `play.ts`: a game with its functions, at full size. It expects nothing, because each call
 * is also made to the reference solution.
 */
export interface StatefulTest<Answer> {
  /** What others can observe of a result, see `Seen`. */
  readonly seen?: Observables;
  /** Whether functions among the arguments are pure, so that the reference solution can call them, too. */
  readonly mayAskAgain?: boolean;
  /** Whether a function tries every order of what it is given: a few items more, and it would take hours. */
  readonly triesOrders?: true;
  /** How many turns a game has; 200 by default. */
  readonly turns?: number;
  /**
   * Begins a game. The function that it returns plays one turn. A class cannot be asked twice, so a turn with one
   * returns what it did, in a sentence, and what others saw.
   */
  begin?(
    answer: Answer,
    draw: RandomSource,
  ): (draw: RandomSource) => void | readonly [did: string, seen: unknown];
}

export interface RandomSource extends Random {
  /**
   * One of these kinds of turns. Each game prefers some of them and leaves others out, because a hundred accounts exist
   * only in a game that opens many and closes none (swarm testing: Groce et al. 2012).
   */
  kind<Kind extends string>(kinds: readonly Kind[]): Kind;
  /** A number in this data, or one beside it: mistakes live at limits. */
  near(...data: readonly unknown[]): number;
}

type Turn = (draw: RandomSource) => void | readonly [did: string, seen: unknown];

/** A game that the answer loses, as short as possible. */
export class StatefulTestFailure extends Error {
  override readonly name = 'AssertionError';
  readonly blame: FirstWrongCall | undefined;
  readonly plainNames: PlainNames;
  /** @param found the call that is to blame, or what happened in sentences */
  constructor(found: FirstWrongCall | string, plainNames: PlainNames = new Map()) {
    super(typeof found === 'string' ? found : 'A call returned the wrong result.');
    this.blame = typeof found === 'string' ? undefined : found;
    this.plainNames = plainNames;
  }
}

interface Table {
  readonly answer: Exports;
  readonly reference: Exports;
  readonly recorder: Pick<Recorder, 'beginComparison' | 'hasBlame' | 'endComparison'>;
  readonly guard: Pick<Guard, 'turn'>;
  /** Lets the thread show that it is alive. */
  readonly pause: () => Promise<unknown>;
}

/** @throws LostGame */
export async function runStatefulTests(play: StatefulTest<Exports>, table: Table, games = 10): Promise<void> {
  for (let game = 0; game < games; game++) {
    const steps = shortestLoss(play, table, game);
    let step = steps.next();
    for (; !step.done; step = steps.next()) await table.pause();
    if (step.value) throw new StatefulTestFailure(step.value.found);
  }
}

/** The calls of a game that the reference solution plays alone: their states can exist, and are larger than those of a suite. */
export async function callsOfGame(
  { begin, turns = 200 }: StatefulTest<Exports>,
  reference: Exports,
  { guard, pause }: Pick<Table, 'pause'> & { readonly guard: Guard },
): Promise<readonly RecordedCall[]> {
  if (!begin) return [];
  const { watch, examples } = createRecorder(guard);
  const draw = drawFrom(0);
  const turn = begin(watch(reference), draw);
  for (let left = turns; left > 0; left--) {
    if (left % 20 === 0) await pause();
    guard.turn();
    turn(draw);
  }
  return examples;
}

interface Loss {
  readonly found: FirstWrongCall | string;
  readonly turns: number;
}

function* shortestLoss(play: StatefulTest<Exports>, table: Table, game: number): Steps<Loss | undefined> {
  const seeds = Array.from({ length: play.turns ?? 200 }, (_, turn) => game * 1_000_003 + turn);
  const lost = yield* playOnce(play, table, game, seeds);
  if (!lost) return undefined;
  let left = 30 * lost.turns;
  const shortest = yield* ddmin(seeds.slice(0, lost.turns), function* (fewer) {
    left -= fewer.length;
    return left > 0 && isAlike(lost.found, (yield* playOnce(play, table, game, fewer))?.found);
  });
  return yield* playOnce(play, table, game, shortest);
}

const isAlike = (one: FirstWrongCall | string, other: FirstWrongCall | string | undefined) =>
  typeof one === 'string' || typeof other !== 'object'
    ? typeof one === typeof other
    : one.call.name === other.call.name;

/** @param seeds one for each turn, so that a turn can be left out without a change to the others */
function* playOnce(
  { begin }: StatefulTest<Exports>,
  { answer, reference, recorder, guard }: Table,
  game: number,
  seeds: readonly number[],
): Steps<Loss | undefined> {
  const drawOf = drawingIn(game);
  const did: string[] = [];
  let right: Turn | undefined;
  let turns = 0;
  let blame: FirstWrongCall | undefined;
  recorder.beginComparison();
  try {
    const turn: Turn = begin!(answer, drawOf(game));
    for (const seed of seeds) {
      if (turns++ % 20 === 0) yield;
      // A long game is no endless loop.
      guard.turn();
      const done = turn(drawOf(seed));
      if (!done) continue;
      right ??= begin!(reference, drawOf(game));
      const [, expected] = right(drawOf(seed))!;
      did.push(done[0]);
      if (isSameData(done[1], expected)) continue;
      const { differences } = differencesBetween(expected, done[1]);
      return {
        found: `${[...abridged(did), ...differences.slice(0, 2).map(differenceInWords)].join('.\n')}.`,
        turns,
      };
    }
  } catch (error) {
    if (!recorder.hasBlame) throw error;
  } finally {
    blame = recorder.endComparison();
  }
  return blame && { found: blame, turns };
}

/** Omits the middle of a sequence that is still long after shrinking, so that the difference at its end is seen. */
const abridged = (steps: readonly string[]): readonly string[] =>
  steps.length <= 12
    ? steps
    : [...steps.slice(0, 4), `${steps.length - 10} more steps follow`, ...steps.slice(-6)];

/** The draws of a game. */
function drawingIn(game: number): (seed: number) => RandomSource {
  const tasteOf = tasteIn(game);
  return (seed) => withTaste(seededRandom(seed), tasteOf);
}

/** Draws without an end. */
export const drawFrom = (seed: number): RandomSource => withTaste(seededRandom(seed), tasteIn(seed));

/** How often a game chooses a kind of turn. The first game has no taste. */
function tasteIn(game: number): (kind: string) => number {
  const taste = seededRandom(game);
  const weights = new Map<string, number>();
  return (kind) => {
    const known = weights.get(kind) ?? (game === 0 ? 1 : taste.pick([0, 0.2, 1, 1, 8]));
    weights.set(kind, known);
    return known;
  };
}

const withTaste = (random: Random, weightOf: (kind: string) => number): RandomSource => ({
  ...random,
  kind(kinds) {
    let left = random.next() * kinds.reduce((sum, kind) => sum + weightOf(kind), 0);
    return kinds.find((kind) => (left -= weightOf(kind)) < 0) ?? random.pick(kinds);
  },
  near(...data) {
    const found = numbersIn(data);
    return (found.length === 0 ? 0 : random.pick(found)) + random.pick([-1, 0, 0, 1]);
  },
});

const numbersIn = (value: unknown): readonly number[] =>
  typeof value === 'number'
    ? [value]
    : typeof value === 'object' && value !== null
      ? Object.values(value).flatMap(numbersIn)
      : [];
