import { retryingClients } from '../raft/index.ts';
import { keptUnless, type System, type Trace, type World } from '../../sim/index.ts';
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
  auditOf(world: World): DifferentialChecker;
}

/**
 * A cluster that runs a bank, and the node that builds its statements. Each property is checked after every
 * event where possible, and otherwise at the end.
 *
 * @param only the only property whose violation ends a run, for shrinking, which must reproduce the same
 * failure
 */
export function bankSystem(components: BankComponents, only?: BankProperty): BankSystem {
  const runs = new WeakMap<World, { readonly watch: BankMonitor; violation?: BankViolation }>();
  const runIn = (world: World) => {
    let run = runs.get(world);
    if (!run) runs.set(world, (run = { watch: createBankMonitor(components, world) }));
    return run;
  };
  /** Checking stops at the first violation, because later results would be meaningless. */
  const check = (
    world: World,
    find: (watch: BankMonitor) => BankViolation | undefined,
  ): string | undefined => {
    const run = runIn(world);
    run.violation ??= find(run.watch);
    return only === undefined || run.violation?.property === only ? run.violation?.sentence : undefined;
  };
  return {
    nodes: ['n1', 'n2', 'n3', statementNodeId],
    program: (node) => (node === statementNodeId ? statementProgram() : memberProgram(components, node)),
    clients: retryingClients,
    always: (world) => check(world, (monitor) => monitor.check()),
    inTheEnd: (trace, world) =>
      keptUnless(check(world, ({ audit }) => checkFinalState(components, audit, trace, world))),
    violationIn: (world) => runIn(world).violation,
    auditOf: (world) => runIn(world).watch.audit,
  } as BankSystem;
}

function checkFinalState(
  components: BankComponents,
  audit: DifferentialChecker,
  trace: Trace,
  world: World,
): BankViolation | undefined {
  const bank = audit.after(audit.length - 1)!;
  return (
    checkResponses(trace, audit.applied) ??
    checkMemberStates(world, audit) ??
    checkNextRelease(components, audit) ??
    // Liveness is only checked after the faults have ended.
    (hasClusterRecovered(trace, world)
      ? (checkLiveness(trace) ?? checkStatement(components, world, bank))
      : undefined)
  );
}
