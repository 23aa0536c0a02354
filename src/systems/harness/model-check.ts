import { findShortestInSteps, type SearchResult } from '../../sim/model-check/bfs.ts';
import type { ModelAction, Packet, GlobalState } from '../../sim/model-check/global-state.ts';
import { createStateSpace, type StateSpace } from '../../sim/model-check/state-space.ts';
import { indexPaths } from '../../sim/model-check/count-paths.ts';
import { runToCompletion, type Script, type Steps, type Time, type Trace } from '../../sim/index.ts';
import { everyOrder } from './registry.generated.ts';
import { onlyOnce } from './reference-fallback.ts';
import type { ModelInstance, ModelCheckSpec } from './model-spec.ts';
import type { Exports } from './exercise-system.ts';
import { repeat, replay } from './replay.ts';
import { surviving } from './catch-learner-errors.ts';

export { everyOrder };

/** Whether an answer keeps its promise in every order of what can happen. */
export interface ModelCheckResult extends Pick<ModelCheckSpec, 'of' | 'within'> {
  readonly situations: number;
  /** Whether every situation was looked at. Without `broken`, this is a proof for the limits in `within`. */
  readonly isComplete: boolean;
  /** The functions that the reference lent, because the answer does not have them yet. */
  readonly lent: readonly string[];
  readonly broken?: Counterexample;
}

/** The shortest way to break an answer. */
export interface Counterexample {
  /** “n1 and n3 both lead term 1.” */
  readonly sentence: string;
  readonly trace: Trace;
  /** How many orders this world has, and how many of them break the answer. Absent if there are too many to count. */
  readonly ways?: { readonly all: number; readonly broken: number };
  /** What it takes to do the same to another answer. */
  readonly again: CounterexamplePath;
}

/** A way that has broken an answer. */
export interface CounterexamplePath {
  /** The place of its world in the list. */
  readonly world: number;
  readonly script: Script;
  readonly until: Time;
}

/** A right answer needs fewer than half of them. */
const mostSituations = 60_000;
/** For something worse than what was found. */
const mostSearched = 10_000;
/** Moves that are made to count all ways. */
const mostCounted = 20_000;

function ordersOf(exercise: string): ModelCheckSpec {
  const found = everyOrder.find((orders) => orders.exercise === exercise);
  if (!found) throw new Error(`The exercise ${exercise} has no model check.`);
  return found;
}

/** Tries every order with an answer, or with the reference if `own` is empty. */
export const modelCheck = (exercise: string, own: Exports): ModelCheckResult =>
  runToCompletion(ordersInSteps(exercise, own));

/** Does to an answer what has broken another one. */
export const replayCounterexample = (
  exercise: string,
  own: Exports,
  { world, script, until }: CounterexamplePath,
): Trace => repeat(ordersOf(exercise).worlds(own, () => {})[world]!.nodes, script, until).trace;

/** The same, for a thread that must not be blocked. */
export function* ordersInSteps(exercise: string, own: Exports): Steps<ModelCheckResult> {
  const { of, within, worlds } = ordersOf(exercise);
  const lent: string[] = [];
  let situations = 0;
  let isComplete = true;
  const all = worlds(
    own,
    onlyOnce((name) => lent.push(name)),
  );
  for (const [nth, world] of all.entries()) {
    const space = spaceIn(surviving(world));
    const { way, ...found } = yield* findShortestInSteps(space, mostSituations);
    situations += found.situations;
    isComplete &&= found.isComplete;
    if (way) return { of, within, situations, isComplete, lent, broken: yield* breaking(world, nth, way) };
  }
  return { of, within, situations, isComplete, lent };
}

/** All situations of a world. Of two equal messages none is copied: the simulated world would copy both. */
export function spaceIn(world: ModelInstance): StateSpace {
  const space = createStateSpace(world);
  const isAlone = ({ packets }: GlobalState, packet: Packet) =>
    packets.filter((each) => each === packet || JSON.stringify(each) === JSON.stringify(packet)).length === 1;
  return {
    ...space,
    moves: (at) => space.moves(at).filter((move) => move.kind !== 'copy' || isAlone(at, move.packet)),
  };
}

type Way = NonNullable<SearchResult<ModelAction>['way']>;

function* breaking(world: ModelInstance, nth: number, first: Way): Steps<Counterexample> {
  const { damage } = world;
  const damaged = spaceIn(surviving({ ...world, broken: damage ?? (() => null) }));
  const worse = damage && (yield* findShortestInSteps(damaged, mostSearched)).way;
  const space = worse ? damaged : spaceIn(surviving(world));
  const { moves, broken: sentence } = worse ?? first;
  const { trace, broke } = replay(world.nodes, space, moves);
  const ways = countWays(space);
  const again = { world: nth, script: trace.script, until: trace.events.at(-1)?.at ?? 0 };
  return { sentence: broke ?? sentence, trace, again, ...(ways && { ways }) };
}

/** Undefined if there are too many situations, or a way without an end. */
function countWays(space: StateSpace): Counterexample['ways'] {
  const tooMany = new Error();
  let left = mostCounted;
  const counting = {
    ...space,
    after(at: GlobalState, move: ModelAction) {
      if (left-- === 0) throw tooMany;
      return space.after(at, move);
    },
  };
  try {
    const { all, broken } = indexPaths(counting).count(space.start);
    return { all, broken };
  } catch (error) {
    if (error === tooMany || error instanceof RangeError) return undefined;
    throw error;
  }
}
