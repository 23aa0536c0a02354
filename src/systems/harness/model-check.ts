/**
 * Explicit-state model checking of a learner's solution: a breadth-first search of every interleaving in a
 * few small, bounded models.
 */
import {
  findCounterexampleIncrementally,
  type CounterexampleSearchResult,
} from '../../sim/model-check/bfs.ts';
import type { ModelAction, Packet, GlobalState } from '../../sim/model-check/global-state.ts';
import { createStateSpace, type StateSpace } from '../../sim/model-check/state-space.ts';
import { createPathCounter } from '../../sim/model-check/count-paths.ts';
import { runToCompletion, type Script, type Steps, type Time, type Trace } from '../../sim/index.ts';
import { modelCheckSpecs } from './registry.generated.ts';
import { dedupeFallbackReports } from './reference-fallback.ts';
import type { ModelInstance, ModelCheckSpec } from './model-spec.ts';
import type { LearnerExports } from './exercise-system.ts';
import { replayScript, replayStateSpacePath } from './replay-counterexample.ts';
import { catchLearnerErrors } from './catch-learner-errors.ts';

export { modelCheckSpecs };

/** The result of model checking a solution. `stateCount` is the number of distinct states explored. */
export interface ModelCheckResult extends Pick<ModelCheckSpec, 'of' | 'within'> {
  readonly stateCount: number;
  /**
   * Whether every reachable state was explored. If there's no counterexample either, the property holds
   * within the bounds in `within`.
   */
  readonly isComplete: boolean;
  /** The functions that fell back to the reference, because the solution doesn't implement them yet. */
  readonly fallbacks: readonly string[];
  readonly broken?: Counterexample;
}

/** A shortest execution in which the solution violates the property. */
export interface Counterexample {
  /** Describes the violation: “n1 and n3 are both leaders of term 1.” */
  readonly sentence: string;
  readonly trace: Trace;
  /**
   * The model's number of interleavings, and how many of them violate the property. Absent if there are too
   * many to count.
   */
  readonly interleavings?: { readonly all: number; readonly broken: number };
  /** The input for `replayCounterexample`. */
  readonly counterexamplePath: CounterexamplePath;
}

/** A counterexample in a form that can be replayed against another solution. */
export interface CounterexamplePath {
  /** The index of the model in `ModelCheckSpec.worlds`. */
  readonly world: number;
  readonly script: Script;
  readonly until: Time;
}

/** Per model. A correct solution reaches fewer than half as many. */
const maxStates = 60_000;
/** The limit for the second search, which looks for the `damage` that a violation leads to. */
const maxDamageStates = 10_000;
/** The limit on transitions while counting interleavings. */
const maxCountedTransitions = 20_000;

function specOf(exercise: string): ModelCheckSpec {
  const found = modelCheckSpecs.find((spec) => spec.exercise === exercise);
  if (!found) throw new Error(`The exercise ${exercise} has no model check.`);
  return found;
}

/**
 * Model checks a learner's solution, or the reference if `learnerExports` is empty.
 *
 * @throws Error if the exercise has no `model-check.ts`
 */
export const modelCheck = (exercise: string, learnerExports: LearnerExports): ModelCheckResult =>
  runToCompletion(modelCheckInSteps(exercise, learnerExports));

/** Replays a counterexample against a solution, which can differ from the one that produced it. */
export const replayCounterexample = (
  exercise: string,
  learnerExports: LearnerExports,
  { world, script, until }: CounterexamplePath,
): Trace =>
  replayScript(specOf(exercise).worlds(learnerExports, () => {})[world]!.nodes, script, until).trace;

/** `modelCheck` as a generator that yields regularly, for a thread that must stay responsive. */
export function* modelCheckInSteps(
  exercise: string,
  learnerExports: LearnerExports,
): Steps<ModelCheckResult> {
  const { of, within, worlds } = specOf(exercise);
  const fallbacks: string[] = [];
  let stateCount = 0;
  let isComplete = true;
  const all = worlds(
    learnerExports,
    dedupeFallbackReports((name) => fallbacks.push(name)),
  );
  for (const [index, world] of all.entries()) {
    const space = stateSpaceOf(catchLearnerErrors(world));
    const { counterexample: path, ...found } = yield* findCounterexampleIncrementally(space, maxStates);
    stateCount += found.stateCount;
    isComplete &&= found.isComplete;
    if (path)
      return {
        of,
        within,
        stateCount,
        isComplete,
        fallbacks,
        broken: yield* buildCounterexample(world, index, path),
      };
  }
  return { of, within, stateCount, isComplete, fallbacks };
}

/**
 * Builds a model's state space. It never duplicates one of two equal messages in flight, because a replay in
 * the simulator would duplicate both.
 */
export function stateSpaceOf(world: ModelInstance): StateSpace {
  const space = createStateSpace(world);
  const isUnique = ({ packets }: GlobalState, packet: Packet) =>
    packets.filter((each) => each === packet || JSON.stringify(each) === JSON.stringify(packet)).length === 1;
  return {
    ...space,
    moves: (at) => space.moves(at).filter((move) => move.kind !== 'copy' || isUnique(at, move.packet)),
  };
}

type ViolatingPath = NonNullable<CounterexampleSearchResult<ModelAction>['counterexample']>;

function* buildCounterexample(
  world: ModelInstance,
  index: number,
  first: ViolatingPath,
): Steps<Counterexample> {
  const { damage } = world;
  const damageSpace = stateSpaceOf(catchLearnerErrors({ ...world, broken: damage ?? (() => null) }));
  const damagePath =
    damage && (yield* findCounterexampleIncrementally(damageSpace, maxDamageStates)).counterexample;
  const space = damagePath ? damageSpace : stateSpaceOf(catchLearnerErrors(world));
  const { moves, broken: sentence } = damagePath ?? first;
  const { trace, error } = replayStateSpacePath(world.nodes, space, moves);
  const interleavings = countInterleavings(space);
  const counterexamplePath = { world: index, script: trace.script, until: trace.events.at(-1)?.at ?? 0 };
  return { sentence: error ?? sentence, trace, counterexamplePath, ...(interleavings && { interleavings }) };
}

/** Counts the interleavings. Returns undefined if there are too many states, or if a path never ends. */
function countInterleavings(space: StateSpace): Counterexample['interleavings'] {
  const tooMany = new Error();
  let left = maxCountedTransitions;
  const counting = {
    ...space,
    after(at: GlobalState, move: ModelAction) {
      if (left-- === 0) throw tooMany;
      return space.after(at, move);
    },
  };
  try {
    const { all, broken } = createPathCounter(counting).count(space.start);
    return { all, broken };
  } catch (error) {
    if (error === tooMany || error instanceof RangeError) return undefined;
    throw error;
  }
}
