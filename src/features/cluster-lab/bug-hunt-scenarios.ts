import {
  huntNamed,
  hunts,
  huntSystemName,
  isSolved,
  runHunt,
  type Hunt,
} from '../../systems/raft/hunts/index.ts';
import { labHash } from '../../systems/raft/lab-link.ts';
import { parseHuntScenario } from '../../systems/raft/hunts/parse-scenario.ts';
import { systemFor } from '../../systems/raft/systems.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import {
  parseScenario,
  printScenario,
  ScenarioError,
  type ScenarioProblem,
  type Scenario,
  type Time,
} from '../../sim/index.ts';
import { isChapterEnabled } from '../course/enabled-chapters.ts';
import { withoutEventNumbers } from './insert-interventions.ts';

/** The bug hunt whose cluster is running in the lab. */
export interface ActiveHunt {
  readonly hunt: Hunt;
  /** Whether the servers run without the bug, for comparison. */
  readonly isRepaired: boolean;
}

export function findActiveHunt({ system }: Pick<Scenario, 'system'>): ActiveHunt | undefined {
  for (const hunt of hunts)
    for (const isRepaired of [false, true])
      if (system === huntSystemName(hunt, isRepaired)) return { hunt, isRepaired };
  return undefined;
}

/** Like `findActiveHunt`, if the hunt has a page. A link from before its chapter was disabled opens as an ordinary run. */
export const findEnabledHunt = (scenario: Pick<Scenario, 'system'>): ActiveHunt | undefined =>
  isChapterEnabled('hunts') ? findActiveHunt(scenario) : undefined;

export const huntExerciseId = ({ name }: Hunt): ExerciseId => `hunts/${name}`;

/** A scenario without faults, in which the bug has no effect. */
export const faultFreeHuntScenarioText = (hunt: Hunt): string => `scenario A quiet day
system ${huntSystemName(hunt)}
seed 1
fire election of n1
at 100ms client c1 sends set x 1 to n1
at 200ms client c2 sends get x to n1
until 300ms
`;

/** How long a run continues after its last command or its violation. */
const tailMs = 500;

/**
 * Converts a lab run to a solution for its bug hunt. The scenario ends shortly after the violation or the
 * last command. Commands keep their `after event` clauses unless their times alone reproduce the violation.
 */
export function toHuntSolution(hunt: Hunt, scenario: Scenario, violatedAt: Time | undefined): string {
  const last = Math.max(0, violatedAt ?? 0, ...scenario.script.map(({ at }) => at));
  const until = Math.max(scenario.until ?? 0, Math.ceil((last + tailMs) / 100) * 100);
  const exact = { ...scenario, system: huntSystemName(hunt), until };
  const plain = printScenario({ ...exact, script: withoutEventNumbers(scenario.script) });
  return isSolvedBy(hunt, plain) ? plain : printScenario(exact);
}

function isSolvedBy(hunt: Hunt, text: string): boolean {
  const result = runHunt(hunt, text);
  return 'buggy' in result && isSolved(result);
}

/** Where a scenario without commands opens in the lab: late enough that a leader has been elected. */
const defaultOpenMs = 300;

/**
 * The URL hash that opens a hunt's scenario in the cluster lab, at its last command.
 *
 * @throws ScenarioError if the scenario doesn't parse
 */
export function huntLabHash(name: string, text: string): string {
  const system = huntSystemName(huntNamed(name));
  const scenario = parseScenario(text, systemFor({ system, nodes: [] }));
  const time = Math.max(0, ...scenario.script.map(({ at }) => at)) || defaultOpenMs;
  return labHash({ scenario: printScenario({ ...scenario, system }), time });
}

/** The errors in a hunt's scenario, by line. A scenario without errors doesn't necessarily solve the hunt. */
export function findHuntScenarioProblems(name: string, text: string): readonly ScenarioProblem[] {
  const hunt = huntNamed(name);
  try {
    parseScenario(text, systemFor({ system: huntSystemName(hunt), nodes: [] }));
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
  const read = parseHuntScenario(hunt, text);
  return 'message' in read ? [{ line: read.line ?? text.trimEnd().split('\n').length, ...read }] : [];
}
