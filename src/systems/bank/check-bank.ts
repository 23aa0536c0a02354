import {
  printScenario,
  runScenario,
  shrinkInSteps,
  describeShrunk,
  type RunViolation,
  type Intervention,
  type Scenario,
  type Shrunk,
  type Steps,
  type Time,
  type World,
} from '../../sim/index.ts';
import type { BankProperty, Said } from './audit.ts';
import { isOfPart } from './guarded-apply.ts';
import { bankSystem, type BankSystem } from './cluster.ts';
import type { BankParts } from './parts.ts';
import { createRaftNode } from './reference.ts';
import { shortestCalm } from './shrink.ts';
import { drawBankStorm } from './storm.ts';

/** A storm that broke a promise, in its shortest form. */
export interface BrokenStorm {
  readonly promise: BankProperty;
  /** What went wrong, and the lines that cause it. */
  readonly story: string;
  /** The text of the shortest scenario. */
  readonly scenario: string;
}

/** How often a failing storm may be repeated to find a shorter one. Someone is waiting for the result. */
const enough = { runs: 45, events: 5_000, fewest: 4 };

/**
 * Runs the storm of a seed over a learner’s bank. If it breaks a promise, leaves out one line of the storm after another, as long as the same
 * promise still breaks. Yields before each attempt, for callers that must not block for long.
 */
export function* stormInSteps(parts: BankParts, seed: number): Steps<BrokenStorm | null> {
  const scenario = drawBankStorm(seed);
  const first = attempt(parts, scenario);
  if (!first) return null;
  const { promise } = first;
  const shrunk =
    (yield* shortestCalm(parts, promise, first.heard, scenario)) ??
    (yield* shortestStorm(parts, promise, upTo(first.at, scenario)));
  if (!shrunk)
    return {
      promise,
      story: `With seed ${seed}: ${first.sentence} This didn’t happen again when the run was repeated, so the bank is not deterministic.`,
      scenario: printScenario(scenario),
    };
  yield;
  const [sentence, ...story] = describeShrunk(shrunk);
  return {
    promise,
    story: [sentence, ...blameRaft(parts, scenario, first), ...story].join('\n'),
    scenario: printScenario(shrunk.scenario),
  };
}

/** Leaves out all faults of one kind first, and then one after another. */
function* shortestStorm(parts: BankParts, promise: BankProperty, storm: Scenario): Steps<Shrunk | null> {
  const system = bankSystem(parts, promise);
  let scenario = storm;
  for (const kinds of kindsOfFaults) {
    const script = scenario.script.filter(({ do: what }) => !kinds.includes(what.kind));
    if (script.length === scenario.script.length) continue;
    yield;
    const { failure, world } = runScenario(system, { ...scenario, script });
    if (failure && (failure.of === 'rule') === (promise === 'rules'))
      scenario = upTo(world.now, { ...scenario, script });
  }
  return yield* shrinkInSteps(system, scenario, enough);
}

const kindsOfFaults: readonly (readonly Intervention['kind'][])[] = [
  ['delay', 'duplicate', 'lose'],
  ['clock', 'disk'],
  ['network'],
  ['storm'],
  ['crash', 'stop', 'restart'],
  ['pause', 'resume'],
  ['heal-all'],
  ['fire'],
];

/** What comes after the failure did not cause it. */
const upTo = (end: Time, scenario: Scenario): Scenario => ({
  ...scenario,
  script: scenario.script.filter(({ at }) => at <= end),
  until: end,
});

/** The promise that the storm of a seed breaks; null if it breaks none. */
export const brokenBy = (parts: BankParts, seed: number): Attempt | null =>
  attempt(parts, drawBankStorm(seed));

interface Attempt {
  readonly promise: BankProperty;
  readonly sentence: string;
  readonly at: Time;
  /** What the bank had heard when the promise broke. */
  readonly heard: readonly Said[];
}

function attempt(parts: BankParts, scenario: Scenario): Attempt | null {
  const system = bankSystem(parts);
  const { failure, world } = runScenario(system, scenario);
  if (!failure) return null;
  const { heard } = system.auditOf(world);
  return { promise: promiseIn(system, world, failure), sentence: failure.sentence, at: world.now, heard };
}

/** A machine that throws, or returns nonsense, breaks the rules that every state machine has. */
const promiseIn = (system: BankSystem, world: World, { of }: RunViolation): BankProperty =>
  of === 'rule' ? 'rules' : system.flawIn(world)!.promise;

/**
 * The bank is not to blame for a storm that it survives on the course’s servers. What the bank does with the lines of the log is its own fault,
 * whatever server brings them.
 */
function blameRaft(parts: BankParts, scenario: Scenario, { promise, sentence }: Attempt): readonly string[] {
  const mayBeRaft =
    promise === 'raft' || promise === 'answered' || (promise === 'rules' && !isOfPart(sentence));
  if (!mayBeRaft || attempt({ ...parts, createRaftNode }, scenario)) return [];
  return [
    'The bug isn’t in your bank: this run passes on the reference Raft servers. Check your solution to raft/raft-node.',
  ];
}
