import type { NodeId, System } from '../../sim/index.ts';

/** What a learner's file exports, by name. */
export type Exports = Readonly<Record<string, unknown>>;

/** A system in which the answer to an exercise does its part. */
export interface AnswerSystem extends ExerciseSystem {
  /** For example `total-ordering/sequencer`. */
  readonly exercise: string;
}

/** What `system.ts` beside an exercise exports as `system`: programs of the simulated world, and the answer among them. */
export interface ExerciseSystem {
  /**
   * Other exercises whose answers take part. `build` gets their exports too, in the same record; without them, the reference does their part.
   */
  readonly also?: readonly string[];
  /** What there is to see, in one sentence: “Three replicas apply what your sequencer orders.” */
  readonly about: string;
  /** The nodes that run the learner's code. */
  readonly runsOn: readonly NodeId[];
  /** What it does on each of them: “gives each request its number”. */
  readonly does: string;
  /** A scenario without its faults: seed, latency, clients' commands, end. */
  readonly scenario: string;
  /** Faults that the reader can switch on and off. */
  readonly faults: readonly FaultSwitch[];
  /**
   * Builds the system. Each function that the answer does not export, or that still calls `unfinished`, is taken from
   * the reference; its name is passed to `lent` when it is first used.
   */
  build(own: Exports, lent: (name: string) => void): System;
}

export interface FaultSwitch {
  /** “Lose one message in five” */
  readonly name: string;
  /** The lines that it adds to the scenario. */
  readonly lines: string;
  /** Whether it is on at first. */
  readonly on?: boolean;
}
