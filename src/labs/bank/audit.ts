import { compareWithReferenceBank, type AppliedCommand } from '../../systems/bank/differential-check.ts';
import type { BankComponents, BankSnapshot } from '../../systems/bank/index.ts';
import { feeRules, formatMoney } from '../../systems/bank/fees.ts';
import { parseCommand } from '../../systems/bank/parse-command.ts';
import { buildReadModel, toBankMachine } from '../../systems/bank/components.ts';
import { balanceOf, FEES, referenceBank, totalBalance } from '../../systems/bank/reference.ts';
import type { SolutionInsideSandbox } from '../sandboxed-solution.ts';
import type { BankRequest } from './requests.ts';

/** The learner's capstone bank, and its read model for statements. */
export type LoadedBank = Pick<BankComponents, 'applyCommand' | 'StatementReadModel'>;

/** The result of auditing the bank after a run. */
export interface AuditResult {
  readonly passed: boolean;
  readonly messages: readonly string[];
}

/**
 * Differential testing: replays the log on the learner's bank and on the reference. After each command, it
 * compares the state and the last few entries of the audit trail, because comparing whole trails would take a
 * minute. At the end, it checks the total balance and the statements.
 *
 * @param log the commands in log order
 * @throws Error with a message for the learner if their code throws
 */
export function auditBank(
  solution: LoadedBank,
  guarded: SolutionInsideSandbox['guarded'],
  log: readonly BankRequest[],
): AuditResult {
  const machine = toBankMachine(solution, feeRules);
  const referenceMachine = toBankMachine(referenceBank, feeRules);
  const applied: AppliedCommand[] = [];
  /** The first successful execution of each request, by idempotency key. */
  const firstExecutions = new Map<string, readonly AppliedCommand[]>();
  let bank = machine.initial;
  let expected = referenceMachine.initial;
  for (const [index, { client, text }] of log.entries()) {
    const { state: after, output } = guarded(
      () => machine.apply(bank, text),
      () => ` The command was “${text}”.`,
    );
    const referenceResult = referenceMachine.apply(expected, text);
    const parsed = parseCommand(text);
    const since = Math.max(0, bank.trail.length - 5);
    const [before, next] = [bank, after].map((each) => ({ ...each, trail: each.trail.slice(since) }));
    const step = { text, parsed, before: before!, after: next!, output, expected, referenceResult };
    const id = parsed?.kind === 'request' ? parsed.request.key : text;
    const violation = compareWithReferenceBank(step, firstExecutions.get(id) ?? []);
    if (violation) return failed(violation.message);
    const record: AppliedCommand = { client, request: index, text, parsed, output };
    applied.push(record);
    if (output === 'done' && !firstExecutions.has(id)) firstExecutions.set(id, [record]);
    bank = after;
    expected = referenceResult.state;
  }
  const violation = checkConservation(bank, applied) ?? guarded(() => checkStatements(solution, bank));
  return violation === undefined ? { passed: true, messages: summarize(bank, applied) } : failed(violation);
}

const failed = (message: string): AuditResult => ({ passed: false, messages: [message] });

/** Checks that money is conserved: the accounts must hold all deposits minus all withdrawals. */
function checkConservation(bank: BankSnapshot, applied: readonly AppliedCommand[]): string | undefined {
  const { deposited, withdrawn } = cashFlowOf(applied);
  const held = totalBalance(bank.accounts);
  if (held === deposited - withdrawn) return undefined;
  return `Deposits total ${formatMoney(deposited)} and withdrawals ${formatMoney(withdrawn)}, but the accounts hold ${formatMoney(held)}.`;
}

/** Checks that the read model ends up with the bank's balances. */
function checkStatements(solution: LoadedBank, bank: BankSnapshot): string | undefined {
  const model = buildReadModel(solution, bank.trail);
  for (const name of Object.keys(bank.accounts)) {
    const balance = balanceOf(bank.accounts, name);
    const { closing } = model.getStatement(name, bank.today);
    if (closing !== balance)
      return `${name} has ${formatMoney(balance)} in the bank, but the statement’s closing balance is ${formatMoney(closing)}.`;
  }
  return undefined;
}

function summarize(bank: BankSnapshot, applied: readonly AppliedCommand[]): readonly string[] {
  const { deposited, withdrawn } = cashFlowOf(applied);
  const requests = applied.flatMap(({ parsed }) => (parsed?.kind === 'request' ? [parsed.request.key] : []));
  const { accounts } = bank;
  const distinctRequests = new Set(requests).size;
  return [
    `Deposited ${formatMoney(deposited)}, withdrew ${formatMoney(withdrawn)}, accounts hold ${formatMoney(totalBalance(accounts))} (including ${formatMoney(balanceOf(accounts, FEES))} in fees): no money was created or lost.`,
    `Customers submitted ${distinctRequests} requests and retried ${requests.length - distinctRequests} times from another device. No request was executed twice.`,
    `The closing balances on all ${Object.keys(accounts).length} statements match the ledger.`,
  ];
}

/** Total deposits and withdrawals in cents. A retried request counts once. */
function cashFlowOf(applied: readonly AppliedCommand[]): {
  readonly deposited: number;
  readonly withdrawn: number;
} {
  const seen = new Set<string>();
  const sums = { deposit: 0, withdraw: 0 };
  for (const { parsed, output } of applied) {
    if (parsed?.kind !== 'request' || output !== 'done' || seen.has(parsed.request.key)) continue;
    seen.add(parsed.request.key);
    const { command } = parsed.request;
    if (command.kind === 'deposit' || command.kind === 'withdraw') sums[command.kind] += command.cents;
  }
  return { deposited: sums.deposit, withdrawn: sums.withdraw };
}
