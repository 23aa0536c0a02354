import { retryingClients } from '../raft/index.ts';
import { toCheckResult, type System, type Trace, type World } from '../../sim/index.ts';
import { checkResponses, checkLiveness, hasClusterRecovered } from './response-checks.ts';
import type { DifferentialChecker, BankProperty, BankViolation } from './differential-check.ts';
import { memberProgram } from './member-program.ts';
import type { BankComponents } from './components.ts';
import { checkNextRelease } from './release-check.ts';
import { statementNodeId, statementProgram } from './statement-node.ts';
import { createBankMonitor, checkMemberStates, checkStatement, type BankMonitor } from './invariants.ts';

export interface BankSystem extends System {
  /** The property violation in this run, if there is one. */
  violationIn(world: World): BankViolation | undefined;
  /** What the bank did in this run. */
  checkerOf(world: World): DifferentialChecker;
}

/**
 * A cluster that runs a bank, and the node that builds its statements. Each property is checked after every
 * event where possible, and otherwise at the end.
 *
 * @param onlyProperty the only property whose violation ends a run, for shrinking, which must reproduce the same
 * failure
 */
export function bankSystem(components: BankComponents, onlyProperty?: BankProperty): BankSystem {
  const runs = new WeakMap<World, { readonly monitor: BankMonitor; violation?: BankViolation }>();
  const runOf = (world: World) => {
    let run = runs.get(world);
    if (!run) runs.set(world, (run = { monitor: createBankMonitor(components, world) }));
    return run;
  };
  /** Checking stops at the first violation, because later results would be meaningless. */
  const check = (
    world: World,
    find: (monitor: BankMonitor) => BankViolation | undefined,
  ): string | undefined => {
    const run = runOf(world);
    run.violation ??= find(run.monitor);
    return onlyProperty === undefined || run.violation?.property === onlyProperty
      ? run.violation?.message
      : undefined;
  };
  return {
    nodes: ['n1', 'n2', 'n3', statementNodeId],
    program: (node) => (node === statementNodeId ? statementProgram() : memberProgram(components, node)),
    clients: retryingClients,
    invariant: (world) => check(world, (monitor) => monitor.check()),
    finalCheck: (trace, world) =>
      toCheckResult(check(world, ({ checker }) => checkFinalState(components, checker, trace, world))),
    violationIn: (world) => runOf(world).violation,
    checkerOf: (world) => runOf(world).monitor.checker,
  } as BankSystem;
}

function checkFinalState(
  components: BankComponents,
  checker: DifferentialChecker,
  trace: Trace,
  world: World,
): BankViolation | undefined {
  const bank = checker.stateAfter(checker.length - 1)!;
  return (
    checkResponses(trace, checker.applied) ??
    checkMemberStates(world, checker) ??
    checkNextRelease(components, checker) ??
    // Liveness is only checked after the faults have ended.
    (hasClusterRecovered(trace, world)
      ? (checkLiveness(trace) ?? checkStatement(components, world, bank))
      : undefined)
  );
}
