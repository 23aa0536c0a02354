import { ddmin } from '../../sim/shrink/ddmin.ts';
import { runScenario, WorldError, type Scenario, type ShrinkResult, type Steps } from '../../sim/index.ts';
import { createDifferentialChecker, type BankProperty, type SubmittedCommand } from './differential-check.ts';
import { bankSystem } from './cluster.ts';
import { feeRules } from './fees.ts';
import { toBankMachine, type BankComponents } from './components.ts';
import { parseCommand } from './parse-command.ts';
import { checkNextRelease } from './release-check.ts';

/**
 * Shrinks a failure with delta debugging (ddmin, Zeller and Hildebrandt 2002). Most bugs in a bank or a
 * statement also occur without faults, so this removes all faults and then minimizes the customers' commands.
 * It applies them directly to the bank, which is fast, or to a fault-free cluster if only the statement is
 * wrong. A bug in recovery needs one fault, so there a member restarts after the last command.
 *
 * @param received the commands that the bank had received when the property was violated
 * @returns null if the violation needs other faults
 */
export function* shrinkCommands(
  components: BankComponents,
  property: BankProperty,
  received: readonly SubmittedCommand[],
  { seed, script }: Scenario,
): Steps<ShrinkResult | null> {
  const system = bankSystem(components, property);
  const scenarioOf = property === 'recovery' ? restartScenario : faultFreeScenario;
  const needsCluster = property === 'statement' || property === 'recovery';
  const runOnCluster = (lines: readonly SubmittedCommand[]) =>
    runScenario(system, scenarioOf(lines, seed)).failure;
  const isViolated = needsCluster
    ? (lines: readonly SubmittedCommand[]) => runOnCluster(lines) !== null
    : (lines: readonly SubmittedCommand[]) => propertyViolatedBy(components, lines) === property;
  let runs = 0;
  function* stillFails(lines: readonly SubmittedCommand[]): Steps<boolean> {
    runs += 1;
    // Without a cluster, a run takes less than a millisecond, so yield less often.
    if (needsCluster || runs % 10 === 0) yield;
    return isViolated(lines);
  }
  // A request from a day that hasn't started is valid, but in a report it looks like the cause.
  function* failsInDayOrder(lines: readonly SubmittedCommand[]): Steps<boolean> {
    return withoutFutureRequests(lines).length === lines.length && (yield* stillFails(lines));
  }
  const inDayOrder = withoutFutureRequests(received);
  const isReproduced = yield* stillFails(inDayOrder);
  if (!isReproduced && !(yield* stillFails(received))) return null;
  const lines = yield* isReproduced ? ddmin(inDayOrder, failsInDayOrder) : ddmin(received, stillFails);
  const failure = runOnCluster(lines);
  return failure && { scenario: scenarioOf(lines, seed), failure, lines: script.length, runs };
}

function withoutFutureRequests(lines: readonly SubmittedCommand[]): readonly SubmittedCommand[] {
  let today = 1;
  return lines.filter(({ text }) => {
    const command = parseCommand(text);
    if (command?.kind === 'day') today = Math.max(today, command.day);
    return command?.kind !== 'request' || command.request.day <= today;
  });
}

/** The cluster has a leader by then, and commits each command before the next one arrives. */
const firstRequestMs = 600;
const requestIntervalMs = 60;

const faultFreeScenario = (lines: readonly SubmittedCommand[], seed: number, to = 'n1'): Scenario => ({
  title: '',
  system: '',
  seed,
  nodes: [],
  script: lines.map(({ client, text: command }, index) => ({
    at: firstRequestMs + index * requestIntervalMs,
    intervention: { kind: 'request', client, to, command },
  })),
  until: firstRequestMs + lines.length * requestIntervalMs + 1_600,
});

/** The same commands on members that take snapshots, followed by a crash and a restart. */
function restartScenario(lines: readonly SubmittedCommand[], seed: number): Scenario {
  const node = 's1';
  const scenario = faultFreeScenario(lines, seed, node);
  const at = firstRequestMs + lines.length * requestIntervalMs + 200;
  return {
    ...scenario,
    nodes: [node, 's2', 's3'],
    script: [
      ...scenario.script,
      { at, intervention: { kind: 'crash', node } },
      { at: at + 100, intervention: { kind: 'restart', node } },
    ],
    until: at + 200,
  };
}

function propertyViolatedBy(
  components: BankComponents,
  lines: readonly SubmittedCommand[],
): BankProperty | undefined {
  const audit = createDifferentialChecker(toBankMachine(components, feeRules));
  try {
    for (const line of lines) {
      const violation = audit.apply(line);
      if (violation) return violation.property;
    }
    return checkNextRelease(components, audit)?.property;
  } catch (error) {
    if (error instanceof WorldError) return 'execution';
    throw error;
  }
}
