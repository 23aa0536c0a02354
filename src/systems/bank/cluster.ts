import { retryingClients } from '../raft/index.ts';
import { keptUnless, type System, type Trace, type World } from '../../sim/index.ts';
import { flawOfAnswers, flawOfSilence, isCalm } from './response-checks.ts';
import type { Audit, BankProperty, BankViolation } from './audit.ts';
import { memberProgram } from './members.ts';
import type { BankParts } from './parts.ts';
import { flawOfRelease } from './release.ts';
import { statementNode, statementProgram } from './statement.ts';
import { createWatch, flawOfMembers, flawOfStatement, type Watch } from './invariants.ts';

export interface BankSystem extends System {
  /** The promise that this run broke, if it broke one. */
  flawIn(world: World): BankViolation | undefined;
  /** What the bank did in this run. */
  auditOf(world: World): Audit;
}

/**
 * A cluster that runs a bank, and the node that keeps its statements. Every promise is checked after each event, if that is possible, and
 * otherwise in the end.
 *
 * @param only the one promise that ends a run, for a search that must find the same failure again
 */
export function bankSystem(parts: BankParts, only?: BankProperty): BankSystem {
  const runs = new WeakMap<World, { readonly watch: Watch; flaw?: BankViolation }>();
  const runIn = (world: World) => {
    let run = runs.get(world);
    if (!run) runs.set(world, (run = { watch: createWatch(parts, world) }));
    return run;
  };
  /** After the first flaw, the run is worth nothing, and is not checked any more. */
  const check = (world: World, find: (watch: Watch) => BankViolation | undefined): string | undefined => {
    const run = runIn(world);
    run.flaw ??= find(run.watch);
    return only === undefined || run.flaw?.promise === only ? run.flaw?.sentence : undefined;
  };
  return {
    nodes: ['n1', 'n2', 'n3', statementNode],
    program: (node) => (node === statementNode ? statementProgram(parts) : memberProgram(parts, node)),
    clients: retryingClients,
    always: (world) => check(world, ({ look }) => look()),
    inTheEnd: (trace, world) =>
      keptUnless(check(world, ({ audit }) => flawOfEnd(parts, audit, trace, world))),
    flawIn: (world) => runIn(world).flaw,
    auditOf: (world) => runIn(world).watch.audit,
  } as BankSystem;
}

function flawOfEnd(parts: BankParts, audit: Audit, trace: Trace, world: World): BankViolation | undefined {
  const bank = audit.after(audit.length - 1)!;
  return (
    flawOfAnswers(trace, audit.applied) ??
    flawOfMembers(world, audit) ??
    flawOfRelease(parts, audit) ??
    // Nothing can be answered, or catch up, while the storm lasts.
    (isCalm(trace, world) ? (flawOfSilence(trace) ?? flawOfStatement(parts, world, bank)) : undefined)
  );
}
