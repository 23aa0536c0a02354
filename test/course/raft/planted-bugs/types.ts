import type { InjectedBug } from '../../../../src/systems/raft/hunts/inject-bug.ts';

/** A plausible bug, and a run in which it violates an invariant. Some are also the bugs of hunts. */
export type PlantedBug = InjectedBug & (FoundByScenario | FoundByFuzzing);

/** Names a scenario in src/systems/raft/scenarios that violates an invariant only with the bug. */
export interface FoundByScenario {
  readonly scenario: string;
}

export interface FoundByFuzzing {
  /** The seed of a fuzz case, see `runFuzzCase`. */
  readonly seed: number;
}
