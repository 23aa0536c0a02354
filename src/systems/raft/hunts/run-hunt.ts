import {
  printScenario,
  runScenario,
  WorldError,
  type CheckResult,
  type LinearizabilityViolation,
  type Scenario,
  type ScenarioRun,
} from '../../../sim/index.ts';
import { findViolation, labHash, watchInvariants } from '../index.ts';
import { labPath } from '../lab-link.ts';
import type { Hunt } from './hunt.ts';
import { huntSystemName, maxHuntClients, buildHuntSystem } from './hunts.ts';
import { huntLimits, parseHuntScenario, type HuntProblem } from './parse-scenario.ts';
import { summarizeRun } from './summarize-run.ts';

/** One run of a learner's scenario. */
interface HuntRun {
  readonly scenario: Scenario;
  readonly run: ScenarioRun;
  /** Names the guarantee, if one is violated. */
  readonly checkResult: CheckResult<{ readonly guarantee: string } & Partial<LinearizabilityViolation>>;
}

/** The runs of a scenario on the hunt's cluster, and on the same cluster without the bug. */
export interface HuntRuns {
  readonly buggy: HuntRun;
  readonly repaired: HuntRun;
}

/** Whether only the cluster with the bug violates a guarantee. */
export const isSolved = ({ buggy, repaired }: HuntRuns): boolean =>
  buggy.checkResult.kind === 'violated' && repaired.checkResult.kind === 'ok';

/** Runs a scenario on both clusters. Returns the problem instead if it can't be run. */
export function runHunt(hunt: Hunt, text: string): HuntRuns | HuntProblem {
  const scenario = parseHuntScenario(hunt, text);
  if ('message' in scenario) return scenario;
  try {
    return runOnBothClusters(hunt, scenario);
  } catch (error) {
    if (error instanceof WorldError) return { message: error.message };
    throw error;
  }
}

function runOnBothClusters(hunt: Hunt, scenario: Scenario): HuntRuns | HuntProblem {
  const buggy = runOnCluster(hunt, scenario, false);
  const repaired = runOnCluster(hunt, scenario, true);
  const oversized = [buggy, repaired].find(exceedsEventLimit);
  return oversized
    ? {
        message: `This run is too large: ${huntLimits.events} events by ${oversized.run.world.now} ms. Send fewer requests, or end the run earlier.`,
      }
    : { buggy, repaired };
}

function runOnCluster(hunt: Hunt, solution: Scenario, isRepaired: boolean): HuntRun {
  const scenario = { ...solution, system: huntSystemName(hunt, isRepaired) };
  const run = runScenario(buildHuntSystem(hunt, isRepaired), scenario, { budget: huntLimits.events });
  return { scenario, run, checkResult: checkResultOf(run) };
}

/**
 * A run stops at its first violation, so a double vote ends it before it can elect a second leader. This repeats such a
 * run without stopping there. It doesn't affect the verdict.
 *
 * @returns the run up to the second leader of a term, or undefined if none is elected
 */
export function runUntilTwoLeaders(hunt: Hunt, scenario: Scenario): HuntRun | undefined {
  const guarantee = 'Election Safety';
  let check: ReturnType<typeof watchInvariants> | undefined;
  const { finalCheck: _, ...system } = buildHuntSystem(hunt);
  system.invariant = (world) => {
    const violation = (check ??= watchInvariants(world))();
    return violation?.invariant === guarantee ? violation.message : undefined;
  };
  const run = runScenario(system, scenario, { budget: huntLimits.events });
  const { checkResult } = run;
  return checkResult.kind === 'violated' && checkResult.source === 'invariant'
    ? { scenario, run, checkResult: { ...checkResult, guarantee } }
    : undefined;
}

function checkResultOf({ checkResult, trace }: ScenarioRun): HuntRun['checkResult'] {
  if (checkResult.kind !== 'violated') return checkResult;
  if (checkResult.source === 'finalCheck') return { ...checkResult, guarantee: 'Linearizability' };
  return { ...checkResult, guarantee: findViolation(trace)?.invariant ?? 'Simulator rules' };
}

const exceedsEventLimit = ({ run }: HuntRun): boolean => run.world.events >= huntLimits.events;

/** The problem with a scenario in which the buggy cluster doesn't violate a guarantee. */
function checkBuggyRun({ buggy, repaired }: HuntRuns): HuntProblem | undefined {
  if (buggy.checkResult.kind === 'violated') return undefined;
  if (buggy.checkResult.kind === 'unknown')
    return {
      message: `The checker couldn’t decide whether this cluster violates a guarantee. ${describeRun(buggy)}`,
    };
  if (repaired.checkResult.kind === 'violated')
    return {
      message: `This scenario violates a guarantee only on the correct cluster, not on the buggy one. ${describeRun(repaired)}`,
    };
  const { world } = buggy.run;
  const down = world.nodes.filter((node) => world.status(node) === 'down');
  const advice =
    2 * down.length >= world.nodes.length
      ? ` At the end, ${down.join(' and ')} ${down.length === 1 ? 'is' : 'are'} down. No cluster can respond without a majority, so that isn’t a bug. Restart a server.`
      : '';
  return {
    message: `No guarantee was violated in ${world.now} ms. ${summarizeRun(buggy.run.trace)}${advice}${labLinkLine(buggy)}`,
  };
}

/** The problem with a scenario in which the correct cluster violates a guarantee too, or might. */
function checkCorrectRun({ repaired }: HuntRuns): HuntProblem | undefined {
  if (repaired.checkResult.kind === 'ok') return undefined;
  const summary =
    repaired.checkResult.kind === 'violated'
      ? 'This scenario also violates a guarantee on a correct cluster.'
      : 'The checker couldn’t decide whether this scenario violates a guarantee on a correct cluster.';
  return { message: `${summary} ${describeRun(repaired)}` };
}

/**
 * Explains a run's violation or undecided result. A correct cluster violates a guarantee only if its session
 * table overflows.
 */
function describeRun(huntRun: HuntRun): string {
  const { checkResult, scenario } = huntRun;
  const guarantee = checkResult.kind === 'violated' ? `${checkResult.guarantee}: ` : '';
  const reason = checkResult.kind === 'ok' ? '' : checkResult.message;
  const { script } = scenario;
  const clients = new Set(
    script.flatMap(({ intervention }) => (intervention.kind === 'request' ? [intervention.client] : [])),
  );
  const advice =
    clients.size > maxHuntClients
      ? ` The cluster keeps sessions for ${maxHuntClients} clients, but your scenario has ${clients.size}. Use fewer clients.`
      : '';
  return `${guarantee}${reason}${advice}${labLinkLine(huntRun)}`;
}

/**
 * How many events lead up to a run's violation. An invariant stops the run, but linearizability is checked at its end,
 * which can be long after the wrong response.
 */
export const eventsUntilViolation = ({ run, checkResult }: HuntRun): number =>
  checkResult.kind === 'violated' && checkResult.event !== undefined
    ? checkResult.event + 1
    : run.trace.events.length;

/**
 * The last line of a message: a link that opens a failing run at the violation, and any other at its start.
 */
function labLinkLine(huntRun: HuntRun): string {
  const { scenario, run, checkResult } = huntRun;
  const event = eventsUntilViolation(huntRun);
  const playhead = checkResult.kind === 'violated' && { event, time: run.trace.events[event - 1]!.at };
  return `\nOpen in the cluster lab: ${labPath}${labHash({ scenario: printScenario(scenario), ...playhead })}`;
}

/** The tests that grade a solution to a hunt, in order. */
export interface HuntTests {
  /** The stub's to-do text, if the learner hasn't written a command yet. */
  readonly todo: string | undefined;
  /** Each returns the problem, or undefined if the test passes. */
  readonly tests: Readonly<Record<'buggyCluster' | 'correctCluster', () => HuntProblem | undefined>>;
}

/** Creates the tests for a scenario. They share one pair of runs, which happens on first use. */
export function createHuntTests(hunt: Hunt, text: string): HuntTests {
  let result: HuntRuns | HuntProblem | undefined;
  const testWith = (find: (runs: HuntRuns) => HuntProblem | undefined) => () => {
    result ??= runHunt(hunt, text);
    return 'message' in result ? result : find(result);
  };
  return {
    todo: 'message' in parseHuntScenario(hunt, text) ? undefined : todoIn(text),
    tests: {
      buggyCluster: testWith(checkBuggyRun),
      correctCluster: testWith(checkCorrectRun),
    },
  };
}

/** The text of the stub's “To do” line, as long as the scenario has no command. */
function todoIn(text: string): string | undefined {
  const isCommand = (line: string) => /^\s*(?!#|system\b|scenario\b|seed\b|until\b)\S/.test(line);
  return text.split('\n').some(isCommand) ? undefined : /^# To do: (.+)$/m.exec(text)?.[1];
}
