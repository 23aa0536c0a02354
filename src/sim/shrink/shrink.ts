/**
 * Test case reduction for failing scenarios: delta debugging on the script, then simpler lines, fewer nodes
 * and an earlier end.
 */
import type { NodeId } from '../program.ts';
import { runScenario, type RunViolation, type ScenarioRun, type System } from '../scenario/run.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { WorldError } from '../world/errors.ts';
import { ddmin } from './ddmin.ts';
import { pinRandomness } from './pin-randomness.ts';
import { simplerScriptLineCandidates } from './simplify-line.ts';
import { runToCompletion, type Steps } from '../../lib/data/generator-task.ts';

/** The shortest scenario that was found to fail in the same way. */
export interface ShrinkResult {
  readonly scenario: Scenario;
  readonly failure: RunViolation;
  /** The script's length after `pinRandomness`. `runs` is how many times the system was run. */
  readonly lines: number;
  readonly runs: number;
}

export interface ShrinkScenarioOptions {
  /** How often the system may be run. The default is 2,000. */
  readonly runs?: number;
  /** How many events a run may have. A longer one is discarded, because it is not a simpler example. The default is the limit of `runScenario`. */
  readonly events?: number;
  /** The smallest number of nodes with which the scenario makes sense. The default is 1. */
  readonly minNodes?: number;
  /** Whether the requests that remain keep their times and amounts, by which a reader tells them apart. */
  readonly keepsRequests?: boolean;
  /**
   * A correct system. A candidate that also fails on it, for example because it ends too early, is rejected.
   */
  readonly reference?: System;
}

/** Shrinks a failing scenario to a minimal one that fails the same check. Returns null if it doesn't fail. */
export const shrink = <State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  scenario: Scenario,
  options?: ShrinkScenarioOptions,
): ShrinkResult | null => runToCompletion(shrinkInSteps(system, scenario, options));

/** Does the same as `shrink`, but yields before each run. */
export function* shrinkInSteps<State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  scenario: Scenario,
  { runs = 2000, events, minNodes = 1, keepsRequests = false, reference }: ShrinkScenarioOptions = {},
): Steps<ShrinkResult | null> {
  yield;
  const first = attempt(system, scenario, events);
  if (!first?.failure) return null;
  let best = { scenario, failure: first.failure, now: first.world.now };
  let runCount = 1;

  /** Keeps the candidate if it fails in the same way. */
  function* fails(candidate: Scenario): Steps<boolean> {
    if (runCount >= runs) return false;
    yield;
    runCount += 1;
    const run = attempt(system, candidate, events);
    if (run?.failure?.source !== best.failure.source) return false;
    if (reference && attempt(reference, candidate, events)?.failure !== null) return false;
    best = { scenario: candidate, failure: run.failure, now: run.world.now };
    return true;
  }

  function* keepFirstFailing(changes: readonly Partial<Scenario>[]): Steps<void> {
    for (const change of changes) if (yield* fails({ ...best.scenario, ...change })) return;
  }

  yield* fails(pinRandomness(scenario, first.trace, namesOf(system, scenario)));
  const lines = best.scenario.script.length;
  for (let before; before !== best.scenario;) {
    before = best.scenario;
    yield* ddmin(best.scenario.script, (script) => fails({ ...best.scenario, script }));
    for (const [index, { intervention }] of best.scenario.script.entries())
      if (!keepsRequests || intervention.kind !== 'request')
        yield* keepFirstFailing(withSimplerLine(best.scenario, index));
    const nodes = namesOf(system, best.scenario);
    if (nodes.length > minNodes) yield* keepFirstFailing(withoutIdleNode(best.scenario, nodes));
    const ends = best.scenario.until ?? best.now;
    const earlier = [best.now, Math.floor(ends / 2), Math.floor((ends * 9) / 10)].filter(
      (until) => until < (best.scenario.until ?? 0),
    );
    yield* keepFirstFailing(earlier.map((until) => ({ until })));
  }
  return { scenario: best.scenario, failure: best.failure, lines, runs: runCount };
}

/** Undefined if the run has too many events, or the scenario is invalid, for example because it names a node that was left out. */
function attempt(system: System, scenario: Scenario, budget: number | undefined): ScenarioRun | undefined {
  try {
    const run = runScenario(system, scenario, { budget });
    return budget !== undefined && run.world.events > budget ? undefined : run;
  } catch (error) {
    if (error instanceof WorldError) return undefined;
    throw error;
  }
}

const namesOf = (system: { readonly nodes: readonly NodeId[] }, { nodes }: Scenario): readonly NodeId[] =>
  nodes.length > 0 ? nodes : system.nodes;

function withSimplerLine({ script }: Scenario, index: number): Partial<Scenario>[] {
  const lines = simplerScriptLineCandidates(script[index]!, script[index - 1]?.at ?? 0);
  return lines.map((line) => ({ script: script.with(index, line) }));
}

function withoutIdleNode({ script }: Scenario, nodes: readonly NodeId[]): Partial<Scenario>[] {
  const text = JSON.stringify(script);
  const idle = nodes.filter((node) => !text.includes(`"${node}"`));
  return idle.map((node) => ({ nodes: nodes.filter((each) => each !== node) }));
}
