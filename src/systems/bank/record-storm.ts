import { observe } from '../raft/index.ts';
import { runScenario, type NodeId, type Time, type Trace } from '../../sim/index.ts';
import { bankSystem } from './cluster.ts';
import { feeRules } from './commands-and-fees.ts';
import type { BankParts } from './parts.ts';
import { balanceOf } from './reference.ts';
import { reportOf, type BankReport } from './report.ts';
import { generateBankStorm } from './storm.ts';
import type { Bank, Command } from './types.ts';

/** The results of one storm, from which the exercise page renders the learner's run. */
export interface StormRecord {
  readonly report: BankReport;
  /** The violation message, or null if the bank satisfied every property. */
  readonly broken: string | null;
  readonly members: readonly MemberStatusHistory[];
  /** In the order of their names, the bank’s own account last. */
  readonly accounts: readonly AccountRecord[];
}

/** A member's status over the whole storm, as consecutive intervals. */
export interface MemberStatusHistory {
  readonly member: NodeId;
  readonly stretches: readonly MemberStatusInterval[];
}

export interface MemberStatusInterval {
  readonly from: Time;
  readonly until: Time;
  readonly as: 'leader' | 'follower' | 'paused' | 'down';
}

/** An account's totals, in cents. All accounts are opened during the run, with a zero balance. */
export interface AccountRecord {
  readonly account: string;
  /** Deposits and payments to the account, less withdrawals and payments from it. */
  readonly moved: number;
  /** Negative for customers, who pay them to the bank’s own account. */
  readonly fees: number;
  readonly closing: number;
}

/** Runs the storm of a seed against a bank, and records the results. */
export function recordStorm(parts: BankParts, seed: number): StormRecord {
  const system = bankSystem(parts);
  const { trace, failure, world } = runScenario(system, generateBankStorm(seed));
  const report = reportOf(trace);
  const audit = system.auditOf(world);
  const commands = new Map(
    audit.applied.flatMap(({ line }) =>
      line?.kind === 'order' ? [[line.order.id, line.order.command]] : [],
    ),
  );
  return {
    report,
    broken: failure?.sentence ?? null,
    members: memberStatusHistory(trace, report.members),
    accounts: summarizeAccounts(audit.after(audit.length - 1)!, commands),
  };
}

export function summarizeAccounts(
  { book, trail }: Bank,
  commands: ReadonlyMap<string, Command>,
): readonly AccountRecord[] {
  const fees = new Map<string, number>();
  const add = (account: string, cents: number) => fees.set(account, (fees.get(account) ?? 0) + cents);
  for (const { order, rule } of trail) {
    const command = commands.get(order);
    if (command?.kind !== 'transfer') continue;
    const fee = feeRules[rule]!(command.cents);
    add(command.from, -fee);
    add(bankAccount, fee);
  }
  const isCustomer = (name: string) => Number(name !== bankAccount);
  return Object.keys(book.accounts)
    .sort((one, other) => isCustomer(other) - isCustomer(one) || (one < other ? -1 : 1))
    .map((account) => {
      const closing = balanceOf(book.accounts, account);
      const feeTotal = fees.get(account) ?? 0;
      return { account, moved: closing - feeTotal, fees: feeTotal, closing };
    });
}

/** The account that receives the customers' fees. */
const bankAccount = 'fees';

/** Only the leader of the latest term counts as a leader, because an older one can't commit anything. */
function memberStatusHistory({ events }: Trace, members: readonly NodeId[]): readonly MemberStatusHistory[] {
  const statuses = new Map(members.map((member) => [member, { isUp: true, isPaused: false, term: 0 }]));
  const intervals = new Map<NodeId, MemberStatusInterval[]>(members.map((member) => [member, []]));
  let latest = 1;
  for (const event of events) {
    const member = 'node' in event ? statuses.get(event.node) : undefined;
    if (!member) continue;
    if (event.kind === 'crash' || event.kind === 'stop') Object.assign(member, { isUp: false, term: 0 });
    if (event.kind === 'start') Object.assign(member, { isUp: true, isPaused: false });
    if (event.kind === 'pause' || event.kind === 'resume') member.isPaused = event.kind === 'pause';
    const state = 'state' in event ? observe(event.state) : undefined;
    if (state) member.term = state.role === 'leader' ? state.currentTerm : 0;
    latest = Math.max(latest, member.term);
    for (const [name, { isUp, isPaused, term }] of statuses)
      extend(
        intervals.get(name)!,
        event.at,
        !isUp ? 'down' : isPaused ? 'paused' : term === latest ? 'leader' : 'follower',
      );
  }
  return members.map((member) => ({
    member,
    stretches: intervals.get(member)!.filter(({ from, until }) => from < until),
  }));
}

/** Extends the last interval to `now`, and starts a new one if the status has changed. */
function extend(intervals: MemberStatusInterval[], now: Time, as: MemberStatusInterval['as']): void {
  const last = intervals.pop();
  if (last) intervals.push({ ...last, until: now });
  if (last?.as !== as) intervals.push({ from: last ? now : 0, until: now, as });
}
