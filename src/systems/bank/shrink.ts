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
  const runOnCluster = (commands: readonly SubmittedCommand[]) =>
    runScenario(system, scenarioOf(commands, seed)).failure;
  const isViolated = needsCluster
    ? (commands: readonly SubmittedCommand[]) => runOnCluster(commands) !== null
    : (commands: readonly SubmittedCommand[]) => propertyViolatedBy(components, commands) === property;
  let runs = 0;
  function* stillFails(commands: readonly SubmittedCommand[]): Steps<boolean> {
    runs += 1;
    // Without a cluster, a run takes less than a millisecond, so yield less often.
    if (needsCluster || runs % 10 === 0) yield;
    return isViolated(commands);
  }
  // A request from a day that hasn't started is valid, but in a report it looks like the cause.
  function* failsInDayOrder(commands: readonly SubmittedCommand[]): Steps<boolean> {
    return withoutFutureRequests(commands).length === commands.length && (yield* stillFails(commands));
  }
  const inDayOrder = withoutFutureRequests(received);
  const isReproduced = yield* stillFails(inDayOrder);
  if (!isReproduced && !(yield* stillFails(received))) return null;
  const commands = yield* isReproduced ? ddmin(inDayOrder, failsInDayOrder) : ddmin(received, stillFails);
  const failure = runOnCluster(commands);
  return failure && { scenario: scenarioOf(commands, seed), failure, lines: script.length, runs };
}

function withoutFutureRequests(commands: readonly SubmittedCommand[]): readonly SubmittedCommand[] {
  let today = 1;
  return commands.filter(({ text }) => {
    const command = parseCommand(text);
    if (command?.kind === 'day') today = Math.max(today, command.day);
    return command?.kind !== 'request' || command.request.day <= today;
  });
}

/** The cluster has a leader by then, and commits each command before the next one arrives. */
const firstRequestMs = 600;
const requestIntervalMs = 60;

const faultFreeScenario = (commands: readonly SubmittedCommand[], seed: number, to = 'n1'): Scenario => ({
  title: '',
  system: '',
  seed,
  nodes: [],
  script: commands.map(({ client, text: command }, index) => ({
    at: firstRequestMs + index * requestIntervalMs,
    intervention: { kind: 'request', client, to, command },
  })),
  until: firstRequestMs + commands.length * requestIntervalMs + 1_600,
});

/** The same commands on members that take snapshots, followed by a crash and a restart. */
function restartScenario(commands: readonly SubmittedCommand[], seed: number): Scenario {
  const node = 's1';
  const scenario = faultFreeScenario(commands, seed, node);
  const at = firstRequestMs + commands.length * requestIntervalMs + 200;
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
  commands: readonly SubmittedCommand[],
): BankProperty | undefined {
  const checker = createDifferentialChecker(toBankMachine(components, feeRules));
  try {
    for (const command of commands) {
      const violation = checker.apply(command);
      if (violation) return violation.property;
    }
    return checkNextRelease(components, checker)?.property;
  } catch (error) {
    if (error instanceof WorldError) return 'execution';
    throw error;
  }
}
