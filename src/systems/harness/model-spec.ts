import type { ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';
import type { LearnerExports } from './exercise-system.ts';
import type { SystemDescription } from '../../sim/trace/description.ts';

export type { GlobalState };

/** An `ExerciseModelCheck` with the ID of its exercise, as listed in the registry. */
export interface ModelCheckSpec extends ExerciseModelCheck {
  /** For example `raft/run-election`. */
  readonly exercise: string;
}

/** How to model check an exercise. Its `model-check.ts` exports one as `modelCheckSpec`. */
export interface ExerciseModelCheck {
  /** What's being interleaved, for display: “two elections”. */
  readonly subject: string;
  /** How the diagram shows a counterexample, if the exercise has no `system.ts` that says so. */
  readonly description?: SystemDescription;
  /**
   * The bounds of the check, for display: “one crash, one duplicated message”. List only what every model
   * covers, so that the page never claims too much.
   */
  readonly bounds: string;
  /**
   * Builds the models, smallest first. Each one's `violation` returns a violation message: “n1 and n3 are both
   * leaders of term 1.” Unimplemented functions fall back to the reference, as in an `ExerciseSystem`.
   */
  models(learnerExports: LearnerExports, onFallback: (name: string) => void): readonly ModelInstance[];
}

/** A bounded model in which every event is an explicit action, so that the simulator can replay any path. */
export interface ModelInstance extends Omit<ModelSpec, 'idleTimeoutNodes' | 'isIgnored' | 'initialActions'> {
  /**
   * Detects the consequence of a `violation` invariant, such as two leaders after a forgotten vote. If it's
   * reachable, the learner sees that counterexample, even if it's longer.
   */
  readonly consequence?: ModelSpec['violation'];
}
