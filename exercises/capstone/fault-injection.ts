/**
 * Your colleague's glue code now connects your components into one state
 * machine, which runs on your Raft servers. It has three bugs. One is in the
 * lesson, and is shown below. For the others, the tests inject random faults,
 * and shrink a failing run to a few lines. Use those reports to fix them.
 *
 * ```text
 * a3 on day 1: Ana pays 40.00 to Ben      (from her phone)
 * day 2
 * a3 on day 1: Ana pays 40.00 to Ben      (from her laptop)
 *   → Ana was charged twice
 * ```
 *
 * - A request takes effect once, and every retry gets the same response until
 *   the request expires.
 * - Only the log decides the balances. A transfer pays the fee of the rule that
 *   the log chose last, on every server and in every later release.
 * - The audit trail has an entry for each request that moved money, with the
 *   day on which it moved.
 * - The statements catch up with the trail, and a final one never changes.
 */
// Lesson: docs/09-capstone/03-fault-injection/index.mdx
import { appendEntry, type Entry } from '#exercise/capstone/audit-trail';
import {
  handleRequest,
  startDay,
  type BankState,
  type PaymentRequest,
} from '#exercise/capstone/idempotency-keys';
import { StatementReadModel } from '#exercise/capstone/statement';
import { createRaftNode } from '#exercise/raft/raft-node';

export interface Bank extends BankState {
  feeRule: number;
  trail: Entry[];
}

export type BankCommand =
  | { kind: 'request'; request: PaymentRequest }
  | { kind: 'day'; day: number }
  | { kind: 'fee-rule'; rule: number };

/** Rule number → the fee for an amount. A later release can add rules. */
export type FeeRules = Map<number, (cents: number) => number>;

/** Every server calls this for each committed command. Returns the response. */
export function applyCommand(
  bank: Bank,
  command: BankCommand,
  rules: FeeRules,
): string {
  if (command.kind === 'day') {
    startDay(bank, command.day);
    bank.records.clear();
    return 'done';
  }
  if (command.kind === 'fee-rule') {
    bank.feeRule = command.rule;
    return 'done';
  }
  const { request } = command;
  const feeFor = rules.get(bank.feeRule)!;
  const fee =
    request.command.kind === 'transfer' ? feeFor(request.command.cents) : 0;
  const before = balancesOf(bank);
  const outcome = handleRequest(bank, request, fee);
  appendEntry(bank.trail, bank.today, request.key, before, balancesOf(bank));
  return outcome;
}

/** Polled by the read model, which has applied the trail up to `position`. */
export function entriesAfter(bank: Bank, position: number): Entry[] {
  const recent = bank.trail.filter((entry) => entry.day === bank.today);
  return recent.filter((entry) => entry.position > position);
}

/** Fills the new, empty bank of a server that restarts from a snapshot. */
export function restoreBank(bank: Bank, snapshot: Bank): void {
  bank.accounts = snapshot.accounts;
  bank.records = snapshot.records;
  bank.today = snapshot.today;
  bank.trail = snapshot.trail;
}

function balancesOf({ accounts }: Bank): Map<string, number> {
  return new Map([...accounts].map(([id, { balance }]) => [id, balance]));
}

/** The tests also run these solutions of yours. */
export const components = { createRaftNode, StatementReadModel };
