import {
  formatTrace,
  printScenario,
  runScenario,
  shrinkInSteps,
  describeShrunk,
  type RunViolation,
  type Intervention,
  type Scenario,
  type ScenarioRun,
  type ShrinkResult,
  type Steps,
  type Time,
  type World,
} from '../../sim/index.ts';
import { describeFinalStates } from '../raft/describe-servers.ts';
import type { BankProperty, SubmittedCommand } from './differential-check.ts';
import { isBankFunctionError } from './guarded-apply.ts';
import { bankSystem, type BankSystem } from './cluster.ts';
import type { BankComponents } from './components.ts';
import { createRaftNode } from './reference.ts';
import { shrinkCommands } from './shrink.ts';
import { generateBankScenario } from './generate-scenario.ts';

/** A run that violated a property, shrunk to a minimal scenario. */
export interface FailingRun {
  readonly property: BankProperty;
  /** What went wrong, the scenario lines that cause it, and each server's final state. */
  readonly report: string;
  /** The text of the shortest scenario. */
  readonly scenario: string;
  /** Leads to what the learner's code threw, if it did. */
  readonly cause: unknown;
  /** The events of the scenario's run, one per line. */
  formatTrace(): string;
}

/** Limits the shrinking of a failing run, because the learner is waiting for the result. */
const shrinkBudget = { runs: 45, events: 5_000, minNodes: 4 };

/**
 * Runs the scenario of a seed against a learner's bank. If a property is violated, shrinks the scenario by
 * removing lines for as long as the same property is still violated. Yields before each attempt, so that
 * callers can stay responsive.
 *
 * @returns null if the bank passes
 */
export function* checkSeedInSteps(components: BankComponents, seed: number): Steps<FailingRun | null> {
  const scenario = generateBankScenario(seed);
  const failure = runOnce(components, scenario);
  if (!failure) return null;
  const { property } = failure;
  const shrunk =
    (yield* shrinkCommands(components, property, failure.receivedCommands, scenario)) ??
    (yield* shrinkWithFaults(components, property, truncateAt(failure.at, scenario)));
  const failingRun = (
    lines: readonly string[],
    scenario: Scenario,
    { world, trace, error }: ScenarioRun,
  ) => ({
    property,
    report: [...lines, ...describeFinalStates(world)].join('\n'),
    scenario: printScenario(scenario),
    cause: error,
    formatTrace: () => formatTrace(trace),
  });
  if (!shrunk) {
    const message = `With seed ${seed}: ${failure.message} This didn’t happen again when the run was repeated, so the bank is not deterministic.`;
    return failingRun([message], scenario, failure.run);
  }
  yield;
  const [message, ...details] = describeShrunk(shrunk);
  const lines = [message!, ...raftBugHint(components, scenario, failure), ...details];
  yield;
  return failingRun(lines, shrunk.scenario, runScenario(bankSystem(components, property), shrunk.scenario));
}

/** Shrinks a scenario: first removes all faults of one kind at a time, and then single lines. */
function* shrinkWithFaults(
  components: BankComponents,
  property: BankProperty,
  original: Scenario,
): Steps<ShrinkResult | null> {
  const system = bankSystem(components, property);
  let scenario = original;
  for (const kinds of faultKindGroups) {
    const script = scenario.script.filter(({ intervention }) => !kinds.includes(intervention.kind));
    if (script.length === scenario.script.length) continue;
    yield;
    const { failure, world } = runScenario(system, { ...scenario, script });
    // The system checks only `property`, but a thrown error ends any run, and counts as `execution`.
    const violated = failure && violatedPropertyIn(system, world, failure);
    if (violated === property) scenario = truncateAt(world.now, { ...scenario, script });
  }
  return yield* shrinkInSteps(system, scenario, shrinkBudget);
}

const faultKindGroups: readonly (readonly Intervention['kind'][])[] = [
  ['delay', 'duplicate', 'lose'],
  ['clock', 'disk'],
  ['network'],
  ['random-faults'],
  ['crash', 'stop', 'restart'],
  ['pause', 'resume'],
  ['heal-all'],
  ['fire'],
];

/** Drops the script lines after `end`, because they can't have caused the failure. */
const truncateAt = (end: Time, scenario: Scenario): Scenario => ({
  ...scenario,
  script: scenario.script.filter(({ at }) => at <= end),
  until: end,
});

/** The violation in the run of a seed, or null if there is none. */
export const findViolation = (components: BankComponents, seed: number): RunFailure | null =>
  runOnce(components, generateBankScenario(seed));

interface RunFailure {
  readonly property: BankProperty;
  readonly message: string;
  readonly at: Time;
  readonly run: ScenarioRun;
  /** The commands that the bank had received when the property was violated. */
  readonly receivedCommands: readonly SubmittedCommand[];
}

function runOnce(components: BankComponents, scenario: Scenario): RunFailure | null {
  const system = bankSystem(components);
  const run = runScenario(system, scenario);
  const { failure, world } = run;
  if (!failure) return null;
  const { receivedCommands } = system.checkerOf(world);
  return {
    property: violatedPropertyIn(system, world, failure),
    message: failure.message,
    at: world.now,
    run,
    receivedCommands,
  };
}

/** A state machine that throws or returns an invalid result violates the `execution` property. */
const violatedPropertyIn = (system: BankSystem, world: World, { source }: RunViolation): BankProperty =>
  source === 'error' ? 'execution' : system.violationIn(world)!.property;

/**
 * Adds a hint if the bug is in the learner's Raft server, which is the case if the same scenario passes on the
 * reference servers. How the bank applies the log doesn't depend on the server, so only some violations
 * qualify.
 */
function raftBugHint(
  components: BankComponents,
  scenario: Scenario,
  { property, message }: RunFailure,
): readonly string[] {
  const mayBeRaft =
    property === 'raft' ||
    property === 'liveness' ||
    (property === 'execution' && !isBankFunctionError(message));
  if (!mayBeRaft || runOnce({ ...components, createRaftNode }, scenario)) return [];
  return [
    'The bug isn’t in your bank: this run passes on the reference Raft servers. Check your solution to raft/raft-node.',
  ];
}
