import { deepEqual } from '../../lib/data/deep-equal.ts';
import { describeFirstDifference } from '../../lib/text/describe-value.ts';
import { createChecker, observe, watchInvariants, type RaftServerView } from '../raft/index.ts';
import type { NodeId, World } from '../../sim/index.ts';
import {
  createDifferentialChecker,
  type DifferentialChecker,
  type BankViolation,
} from './differential-check.ts';
import { withErrorContext } from './guarded-apply.ts';
import { feeRules, formatMoney } from './fees.ts';
import { buildReadModel, toBankMachine, type BankComponents } from './components.ts';
import { takesSnapshots, type SnapshottingMember } from './member-program.ts';
import { balanceOf } from './reference.ts';
import { statementNodeId, type StatementState } from './statement-node.ts';
import type { BankSnapshot } from './types.ts';

/** Checks the invariants of one run. Call `check` after every event. */
export interface BankMonitor {
  readonly checker: DifferentialChecker;
  check(): BankViolation | undefined;
}

export function createBankMonitor(components: BankComponents, world: World): BankMonitor {
  const raftChecker = createChecker({ compareMachines: false });
  const checkRaft = watchInvariants(world, raftChecker);
  const checker = createDifferentialChecker(toBankMachine(components, feeRules));
  const checkFinalStatements = watchStatement(components, world, checker);
  const members = world.nodes
    .filter((node) => node !== statementNodeId)
    .map((node) => ({ node, view: world.view(node), state: null as unknown }));
  return {
    checker,
    check() {
      const raftViolation = checkRaft();
      if (raftViolation) return { property: 'raft', message: raftViolation.message };
      const changed = members.filter(({ view, state }) => view.state !== state);
      for (const member of changed) member.state = member.view.state;
      const violation = checker.catchUp(raftChecker.committed);
      if (violation) return violation;
      for (const { node, state } of changed) {
        const violation = checkRecovery(node, state) ?? checkMember(node, observe(state)!, checker);
        if (violation) return violation;
      }
      return checkFinalStatements();
    },
  };
}

/** A member that has applied nothing since its snapshot must have the snapshot's bank. Only `restoreBank` can break that. */
function checkRecovery(node: NodeId, state: unknown): BankViolation | undefined {
  if (!takesSnapshots(node)) return undefined;
  const { snapshot, lastApplied, machine } = state as SnapshottingMember;
  if (snapshot?.last.index !== lastApplied || machine === snapshot.machine) return undefined;
  const difference = describeFirstDifference({ bank: machine }, { bank: snapshot.machine });
  if (!difference) return undefined;
  return {
    property: 'recovery',
    message: `${node} restarted, and no longer agrees with the log: after ${lastApplied} entries, its ${difference.path} is ${difference.one} instead of ${difference.other}.`,
  };
}

/**
 * A member's bank must match a replay of its applied entries. This compares balances and the trail's length;
 * full states are compared at the end.
 */
function checkMember(
  node: NodeId,
  { machine, lastApplied }: RaftServerView,
  { stateAfter }: DifferentialChecker,
): BankViolation | undefined {
  const [actual, replayed] = [machine as BankSnapshot, stateAfter(lastApplied)];
  if (!replayed) return undefined;
  const name = Object.keys(replayed.accounts).find(
    (name) => balanceOf(actual.accounts, name) !== balanceOf(replayed.accounts, name),
  );
  if (name === undefined && actual.trail.length === replayed.trail.length) return undefined;
  const mismatch =
    name === undefined
      ? `the audit trail on ${node} has ${actual.trail.length} entries, but should have ${replayed.trail.length}`
      : `${name} has ${formatMoney(balanceOf(actual.accounts, name))} on ${node}, but should have ${formatMoney(balanceOf(replayed.accounts, name))}`;
  return { property: 'raft', message: `After ${lastApplied} log entries, ${mismatch}.` };
}

/** Compares the full state of each running member with a replay of the same entries. */
export function checkMemberStates(
  { nodes, state, status }: World,
  { stateAfter }: DifferentialChecker,
): BankViolation | undefined {
  for (const node of nodes) {
    const server = status(node) === 'down' ? null : observe(state(node));
    const replayed = server && stateAfter(server.lastApplied);
    if (!replayed || deepEqual(server.machine, replayed)) continue;
    return {
      property: 'raft',
      message: `After ${server.lastApplied} log entries, the bank on ${node} differs from a replay of the same entries.`,
    };
  }
  return undefined;
}

/** A statement that was final must never change. */
function watchStatement(
  components: BankComponents,
  world: World,
  checker: DifferentialChecker,
): () => BankViolation | undefined {
  if (!world.nodes.includes(statementNodeId)) return () => undefined;
  const node = world.view(statementNodeId);
  const finalBalances = new Map<string, string>();
  let position = -1;
  return () => {
    const state = node.state as StatementState;
    if (state.position === position) return undefined;
    position = state.position;
    const getStatement = statementsOf(components, state);
    const bank = checker.stateAfter(checker.length - 1)!;
    for (const name of Object.keys(bank.accounts))
      for (let day = 1; day < bank.today; day++) {
        const { closing, isFinal } = getStatement(name, day);
        // After a crash, the read model can be older than before, and then it doesn't report this day as final.
        if (!isFinal) continue;
        const [key, current] = [`${name} ${day}`, formatMoney(closing)];
        const before = finalBalances.get(key);
        if (before !== undefined && before !== current)
          return {
            property: 'statement',
            message: `The statement of ${name} for day ${day} was final, and ended with ${before}. Now it ends with ${current}.`,
          };
        finalBalances.set(key, current);
      }
    return undefined;
  };
}

/** Builds the read model of the statement node, and returns its query. */
function statementsOf(components: BankComponents, { entries, position }: StatementState) {
  const model = withErrorContext('StatementReadModel', `while applying entries 1 to ${position}`, () =>
    buildReadModel(components, entries.slice(0, position)),
  );
  return (name: string, day: number) =>
    withErrorContext('StatementReadModel', `for ${name} on day ${day}`, () => model.getStatement(name, day));
}

/** A statement that has caught up with the trail shows the balances of the bank. */
export function checkStatement(
  components: BankComponents,
  { nodes, state }: World,
  bank: BankSnapshot,
): BankViolation | undefined {
  if (!nodes.includes(statementNodeId)) return undefined;
  const node = state(statementNodeId) as StatementState;
  const missing = bank.trail[node.position];
  if (missing)
    return {
      property: 'statement',
      message: `The statements are stuck after ${node.position} of ${bank.trail.length} audit trail entries. They never received request ${missing.key}, from day ${missing.day}, and it’s now day ${bank.today}.`,
    };
  const getStatement = statementsOf(components, node);
  for (const name of Object.keys(bank.accounts)) {
    const { closing } = getStatement(name, bank.today);
    const balance = balanceOf(bank.accounts, name);
    if (closing !== balance)
      return {
        property: 'statement',
        message: `${name} has ${formatMoney(balance)} in the bank, but the statement’s closing balance is ${formatMoney(closing)}.`,
      };
  }
  return undefined;
}
