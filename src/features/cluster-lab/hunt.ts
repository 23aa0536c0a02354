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
  type Problem,
  type Scenario,
  type Time,
} from '../../sim/index.ts';
import { byTimeAlone } from './script.ts';

/** The hunt whose cluster runs in the lab. */
export interface Hunted {
  readonly hunt: Hunt;
  /** Whether the servers run without the bug, so that the reader can compare. */
  readonly isRepaired: boolean;
}

export function huntIn({ system }: Pick<Scenario, 'system'>): Hunted | undefined {
  for (const hunt of hunts)
    for (const isRepaired of [false, true])
      if (system === huntSystemName(hunt, isRepaired)) return { hunt, isRepaired };
  return undefined;
}

export const exerciseOf = ({ name }: Hunt): ExerciseId => `hunts/${name}`;

/** A run in which nothing fails, so that the bug does no harm. */
export const quietDay = (hunt: Hunt): string => `scenario A quiet day
system ${huntSystemName(hunt)}
seed 1
fire election of n1
at 100ms client c1 sends set x 1 to n1
at 200ms client c2 sends get x to n1
until 300ms
`;

/** How long a run goes on after its last command, or after the promise that broke, in milliseconds. */
const rest = 500;

/**
 * A run of the lab as the answer to its hunt. It ends soon after the broken promise, or after the last command if none
 * is broken. The lab says after which event a command came; the answer says it only if the time alone is not enough.
 */
export function answerOf(hunt: Hunt, scenario: Scenario, brokenAt: Time | undefined): string {
  const last = Math.max(0, brokenAt ?? 0, ...scenario.script.map(({ at }) => at));
  const until = Math.max(scenario.until ?? 0, Math.ceil((last + rest) / 100) * 100);
  const exact = { ...scenario, system: huntSystemName(hunt), until };
  const plain = printScenario({ ...exact, script: byTimeAlone(scenario.script) });
  return isSolvedBy(hunt, plain) ? plain : printScenario(exact);
}

function isSolvedBy(hunt: Hunt, text: string): boolean {
  const judged = runHunt(hunt, text);
  return 'hunted' in judged && isSolved(judged);
}

/** The moment at which an answer without commands opens in the lab: a leader has been elected. */
const early = 300;

/** The hash that opens an answer in the cluster lab, at its last command. @throws ScenarioError if it cannot be read */
export function hashOf(name: string, text: string): string {
  const system = huntSystemName(huntNamed(name));
  const scenario = parseScenario(text, systemFor({ system, nodes: [] }));
  const time = Math.max(0, ...scenario.script.map(({ at }) => at)) || early;
  return labHash({ scenario: printScenario({ ...scenario, system }), time });
}

/** What is wrong with the text of an answer, line by line. It may still not be the answer. */
export function problemsIn(name: string, text: string): readonly Problem[] {
  const hunt = huntNamed(name);
  try {
    parseScenario(text, systemFor({ system: huntSystemName(hunt), nodes: [] }));
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
  const read = parseHuntScenario(hunt, text);
  return 'sentence' in read ? [{ line: read.line ?? text.trimEnd().split('\n').length, ...read }] : [];
}
