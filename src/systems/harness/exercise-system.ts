import type { System } from '../../sim/index.ts';
import type { SystemDescription } from '../../sim/trace/description.ts';

/** What a learner's file exports, by name. */
export type LearnerExports = Readonly<Record<string, unknown>>;

/** An `ExerciseSystem` with the ID of its exercise, as listed in the registry. */
export interface RegisteredSystem extends ExerciseSystem {
  /** For example `total-ordering/sequencer`. */
  readonly exercise: string;
}

/**
 * A simulated system in which some nodes run the learner's solution. An exercise's `system.ts` exports one as
 * `system`.
 */
export interface ExerciseSystem {
  /**
   * The IDs of other exercises whose solutions also run in this system. `build` receives their exports in the
   * same record. Missing ones fall back to the reference.
   */
  readonly otherExercises?: readonly string[];
  /** A one-sentence description for the learner: “Three replicas apply what your sequencer orders.” */
  readonly about: string;
  /** How the diagram shows its runs. Without one, messages are labeled with their literal values. */
  readonly description?: SystemDescription;
  /** The scenario text without faults: seed, latency, client commands and end time. */
  readonly scenario: string;
  /** Faults that the reader can switch on and off. */
  readonly faults: readonly FaultToggle[];
  /**
   * Builds the system. A function that the solution doesn't export, or that still calls `unfinished`, falls
   * back to the reference. `onFallback` receives its name the first time that happens.
   */
  build(learnerExports: LearnerExports, onFallback: (name: string) => void): System;
}

/** A fault that the learner can toggle in an exercise's simulation. */
export interface FaultToggle {
  /** The label: “Drop one message in five”. */
  readonly name: string;
  /** The lines that it adds to the scenario. */
  readonly lines: string;
  /** Whether it's on by default. */
  readonly on?: boolean;
}
