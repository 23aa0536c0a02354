import type { Script } from '../intervention.ts';
import type { NodeId } from '../program.ts';
import type { Time } from '../time.ts';

/** The description of a run: its system, seed, nodes and script. As text, it has one command per line. */
export interface Scenario {
  readonly title: string;
  /** The name of the system that runs. Empty if the caller provides the system. */
  readonly system: string;
  readonly seed: number;
  /** Empty to use the nodes of the system. */
  readonly nodes: readonly NodeId[];
  readonly script: Script;
  /** When the run ends. Null to continue until there are no more events. */
  readonly until: Time | null;
}

/** A parse error: what's wrong with a line, and what to write instead. */
export interface ScenarioProblem {
  /** The first line is 1. */
  readonly line: number;
  readonly message: string;
}

/** A scenario that cannot be parsed. The message lists every problem with its line. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  readonly problems: readonly ScenarioProblem[];

  constructor(problems: readonly ScenarioProblem[]) {
    super(problems.map(({ line, message }) => `Line ${line}: ${message}`).join('\n'));
    this.problems = problems;
  }
}
