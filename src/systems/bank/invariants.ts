import { sameState } from '../voting/index.ts';
import { createChecker, observe, watchInvariants, type RaftServerView } from '../raft/index.ts';
import type { NodeId, World } from '../../sim/index.ts';
import { createAudit, type Audit, type BankViolation } from './audit.ts';
import { explained } from './guarded-apply.ts';
import { feeRules, inMoney } from './line.ts';
import { machineOf, type BankParts, type View } from './parts.ts';
import { balanceOf } from './reference.ts';
import { statementNode, type StatementState } from './statement.ts';
import type { Bank } from './types.ts';

/** Checks one run after every event. */
export interface Watch {
  readonly audit: Audit;
  look(): BankViolation | undefined;
}

export function createWatch(parts: BankParts, world: World): Watch {
  const checker = createChecker({ machines: false });
  const lookAtRaft = watchInvariants(world, checker);
  const audit = createAudit(machineOf(parts, feeRules));
  const lookAtStatement = watchStatement(parts, world, audit);
  const members = world.nodes
    .filter((node) => node !== statementNode)
    .map((node) => ({ node, view: world.view(node), state: null as unknown }));
  return {
    audit,
    look() {
      const broken = lookAtRaft();
      if (broken) return { promise: 'raft', sentence: broken.sentence };
      const changed = members.filter(({ view, state }) => view.state !== state);
      for (const member of changed) member.state = member.view.state;
      const flaw = audit.follow(checker.committed);
      if (flaw) return flaw;
      for (const { node, state } of changed) {
        const flaw = flawOfMember(node, observe(state)!, audit);
        if (flaw) return flaw;
      }
      return lookAtStatement();
    },
  };
}

/** Every member must hold the bank that its entries make. Whole banks are compared at the end. */
function flawOfMember(
  node: NodeId,
  { machine, lastApplied }: RaftServerView,
  { after }: Audit,
): BankViolation | undefined {
  const [own, alone] = [machine as Bank, after(lastApplied)];
  if (!alone) return undefined;
  const name = Object.keys(alone.book.accounts).find(
    (name) => balanceOf(own.book.accounts, name) !== balanceOf(alone.book.accounts, name),
  );
  if (name === undefined && own.trail.length === alone.trail.length) return undefined;
  return { promise: 'raft', sentence: tellMember(node, lastApplied, own, alone, name) };
}

function tellMember(node: string, entries: number, own: Bank, alone: Bank, name: string | undefined): string {
  if (name === undefined)
    return `After ${entries} log entries, the audit trail on ${node} has ${own.trail.length} entries, but should have ${alone.trail.length}.`;
  const [is, should] = [own, alone].map(({ book }) => inMoney(balanceOf(book.accounts, name)));
  return `After ${entries} log entries, ${name} has ${is} on ${node}, but should have ${should}.`;
}

/** The whole banks of all members that are up. */
export function flawOfMembers({ nodes, state, status }: World, { after }: Audit): BankViolation | undefined {
  for (const node of nodes) {
    const seen = status(node) === 'down' ? null : observe(state(node));
    const alone = seen && after(seen.lastApplied);
    if (!alone || sameState(seen.machine, alone)) continue;
    return {
      promise: 'raft',
      sentence: `After ${seen.lastApplied} log entries, the bank on ${node} differs from a replay of the same entries.`,
    };
  }
  return undefined;
}

/** A statement that was final must never change. */
function watchStatement(parts: BankParts, world: World, audit: Audit): () => BankViolation | undefined {
  if (!world.nodes.includes(statementNode)) return () => undefined;
  const node = world.view(statementNode);
  const final = new Map<string, string>();
  let position = -1;
  return () => {
    const { view } = node.state as StatementState;
    if (view.position === position) return undefined;
    position = view.position;
    const bank = audit.after(audit.length - 1)!;
    for (const name of Object.keys(bank.book.accounts))
      for (let day = 1; day < bank.book.today; day++) {
        const { closing, isFinal } = statementIn(parts, view, name, day);
        // After a crash, a view can be older than before. Then it must not call this day final.
        if (!isFinal) continue;
        const [key, now] = [`${name} ${day}`, inMoney(closing)];
        const before = final.get(key);
        if (before !== undefined && before !== now)
          return {
            promise: 'statement',
            sentence: `The statement of ${name} for day ${day} was final, and ended with ${before}. Now it ends with ${now}.`,
          };
        final.set(key, now);
      }
    return undefined;
  };
}

const statementIn = (parts: BankParts, view: View, name: string, day: number) =>
  explained('statementOf', `for ${name} on day ${day}`, () => parts.statementOf(view, name, day));

/** A statement that has caught up with the trail shows the balances of the bank. */
export function flawOfStatement(
  parts: BankParts,
  { nodes, state }: World,
  bank: Bank,
): BankViolation | undefined {
  if (!nodes.includes(statementNode)) return undefined;
  const { view } = state(statementNode) as StatementState;
  const { book, trail } = bank;
  if (view.position !== trail.length) {
    const missing = trail[view.position];
    return {
      promise: 'statement',
      sentence: `The statement is stuck at entry ${view.position} of ${trail.length} in the audit trail.${missing ? ` Order ${missing.order} never reached it.` : ''}`,
    };
  }
  for (const name of Object.keys(book.accounts)) {
    const { closing } = statementIn(parts, view, name, book.today);
    const balance = balanceOf(book.accounts, name);
    if (closing !== balance)
      return {
        promise: 'statement',
        sentence: `${name} has ${inMoney(balance)} in the bank, but the statement’s closing balance is ${inMoney(closing)}.`,
      };
  }
  return undefined;
}
