import type { ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';
import type { Exports } from './exercise-system.ts';

export type { GlobalState };

/** Small worlds in which the answer to an exercise does its part, and every order of what can happen is tried. */
export interface ModelCheckSpec extends ExerciseOrders {
  /** For example `raft/run-election`. */
  readonly exercise: string;
}

/** What `orders.ts` beside an exercise exports as `orders`. */
export interface ExerciseOrders {
  /** What happens in every order: “two elections”. */
  readonly of: string;
  /**
   * The limits within which this is a proof: “one crash, one copied message”. Leave out what only some of the worlds try, so that the page never
   * claims too much.
   */
  readonly within: string;
  /**
   * The worlds, from the smallest. `broken` says in a sentence what went wrong: “n1 and n3 both lead term 1.” Functions that the answer
   * lacks are taken from the reference, as in an `ExerciseSystem`.
   */
  worlds(own: Exports, lent: (name: string) => void): readonly ModelInstance[];
}

/** Everything that happens is a move of its own, so that the simulated world can repeat it. */
export interface ModelInstance extends Omit<ModelSpec, 'impatient' | 'isSilent' | 'opening'> {
  /**
   * The damage that `broken` leads to: two leaders, and not only a vote that was forgotten. If an answer can do it, the learner sees this, even
   * if it takes more moves.
   */
  readonly damage?: ModelSpec['broken'];
}
