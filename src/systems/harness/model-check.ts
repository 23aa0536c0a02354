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
export interface ModelCheckResult extends Pick<ModelCheckSpec, 'subject' | 'bounds'> {
  readonly stateCount: number;
  /**
   * Whether every reachable state was explored. If there's no counterexample either, the property holds
   * within `bounds`.
   */
  readonly isComplete: boolean;
  /** The functions that fell back to the reference, because the solution doesn't implement them yet. */
  readonly fallbacks: readonly string[];
  readonly counterexample?: Counterexample;
}

/** A shortest execution in which the solution violates the property. */
export interface Counterexample {
  /** Describes the violation: “n1 and n3 are both leaders of term 1.” */
  readonly message: string;
  readonly trace: Trace;
  /**
   * The model's number of interleavings, and how many of them violate the property. Absent if there are too
   * many to count.
   */
  readonly interleavings?: { readonly all: number; readonly violating: number };
  /** The input for `replayCounterexample`. */
  readonly counterexamplePath: CounterexamplePath;
}

/** A counterexample in a form that can be replayed against another solution. */
export interface CounterexamplePath {
  /** The index of the model in `ModelCheckSpec.models`. */
  readonly modelIndex: number;
  readonly script: Script;
  readonly until: Time;
}

/** Per model. A correct solution reaches fewer than half as many. */
const maxStates = 60_000;
/** The limit for the second search, which looks for the `consequence` that a violation leads to. */
const maxConsequenceStates = 10_000;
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
  { modelIndex, script, until }: CounterexamplePath,
): Trace =>
  replayScript(specOf(exercise).models(learnerExports, () => {})[modelIndex]!.nodes, script, until).trace;

/** `modelCheck` as a generator that yields regularly, for a thread that must stay responsive. */
export function* modelCheckInSteps(
  exercise: string,
  learnerExports: LearnerExports,
): Steps<ModelCheckResult> {
  const { subject, bounds, models } = specOf(exercise);
  const fallbacks: string[] = [];
  let stateCount = 0;
  let isComplete = true;
  const instances = models(
    learnerExports,
    dedupeFallbackReports((name) => fallbacks.push(name)),
  );
  for (const [index, model] of instances.entries()) {
    const space = stateSpaceOf(catchLearnerErrors(model));
    const { counterexample: path, ...found } = yield* findCounterexampleIncrementally(space, maxStates);
    stateCount += found.stateCount;
    isComplete &&= found.isComplete;
    if (path)
      return {
        subject,
        bounds,
        stateCount,
        isComplete,
        fallbacks,
        counterexample: yield* buildCounterexample(model, index, path),
      };
  }
  return { subject, bounds, stateCount, isComplete, fallbacks };
}

/**
 * Builds a model's state space. It never duplicates one of two equal messages in flight, because a replay in
 * the simulator would duplicate both.
 */
export function stateSpaceOf(model: ModelInstance): StateSpace {
  const space = createStateSpace(model);
  const isUnique = ({ packets }: GlobalState, packet: Packet) =>
    packets.filter((each) => each === packet || JSON.stringify(each) === JSON.stringify(packet)).length === 1;
  return {
    ...space,
    actions: (state) =>
      space.actions(state).filter((action) => action.kind !== 'copy' || isUnique(state, action.packet)),
  };
}

type ViolatingPath = NonNullable<CounterexampleSearchResult<ModelAction>['counterexample']>;

function* buildCounterexample(
  model: ModelInstance,
  index: number,
  first: ViolatingPath,
): Steps<Counterexample> {
  const { consequence } = model;
  const consequenceSpace = stateSpaceOf(
    catchLearnerErrors({ ...model, violation: consequence ?? (() => null) }),
  );
  const consequencePath =
    consequence &&
    (yield* findCounterexampleIncrementally(consequenceSpace, maxConsequenceStates)).counterexample;
  const space = consequencePath ? consequenceSpace : stateSpaceOf(catchLearnerErrors(model));
  const { actions, violation: message } = consequencePath ?? first;
  const { trace, error } = replayStateSpacePath(model.nodes, space, actions);
  const interleavings = countInterleavings(space);
  const counterexamplePath = { modelIndex: index, script: trace.script, until: trace.events.at(-1)?.at ?? 0 };
  return { message: error ?? message, trace, counterexamplePath, ...(interleavings && { interleavings }) };
}

/** Counts the interleavings. Returns undefined if there are too many states, or if a path never ends. */
function countInterleavings(space: StateSpace): Counterexample['interleavings'] {
  const tooMany = new Error();
  let remaining = maxCountedTransitions;
  const boundedSpace = {
    ...space,
    after(state: GlobalState, action: ModelAction) {
      if (remaining-- === 0) throw tooMany;
      return space.after(state, action);
    },
  };
  try {
    const { all, violating } = createPathCounter(boundedSpace).count(space.start);
    return { all, violating };
  } catch (error) {
    if (error === tooMany || error instanceof RangeError) return undefined;
    throw error;
  }
}
