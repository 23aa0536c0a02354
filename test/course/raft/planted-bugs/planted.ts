import type { InjectedBug } from '../../../../src/systems/raft/hunts/inject-bug.ts';

/** A plausible wrong decision, and a run in which it breaks an invariant. Some of them are the bugs of hunts. */
export type PlantedBug = InjectedBug & (FoundByScenario | FoundByStorm);

/** A scenario in src/systems/raft/scenarios that keeps every invariant, except with the bug. */
export interface FoundByScenario {
  readonly scenario: string;
}

export interface FoundByStorm {
  /** The seed of a storm, see `runStorm`. */
  readonly seed: number;
}
