import { flawOf, type Applied } from '../../systems/bank/audit.ts';
import type { Bank, BankMachine, BankParts } from '../../systems/bank/index.ts';
import { feeRules, inMoney, readLine } from '../../systems/bank/line.ts';
import { machineOf } from '../../systems/bank/parts.ts';
import { balanceOf, feesAccount, reference, total } from '../../systems/bank/reference.ts';
import type { LoadedAnswer } from '../sandboxed-solution.ts';
import type { Sent } from './orders.ts';

/** The bank of the learner's last exercise, and its statements. */
export interface LoadedBank extends Pick<LoadedAnswer, 'guarded'> {
  readonly bank: BankMachine;
  readonly statements: Pick<BankParts, 'newView' | 'take' | 'statementOf'>;
}

/** What an auditor finds in the bank after a run. */
export interface Findings {
  readonly isRight: boolean;
  readonly sentences: readonly string[];
}

/**
 * Goes through the log once more, beside the reference, and compares the bank, the end of its trail and its statements in money. To compare
 * whole trails after each line would take a minute.
 *
 * @param log the lines in the order of the log
 * @throws Error with a sentence for the learner
 */
export function auditBank(
  { bank: machine, statements, guarded }: LoadedBank,
  log: readonly Sent[],
): Findings {
  const right = machineOf(reference, feeRules);
  const applied: Applied[] = [];
  /** By order, the time when it was carried out. */
  const firsts = new Map<string, readonly Applied[]>();
  let bank = machine.initial;
  let expected = right.initial;
  for (const [nth, { client, text }] of log.entries()) {
    const { state: after, output } = guarded(
      () => machine.apply(bank, text),
      () => ` The line was “${text}”.`,
    );
    const answer = right.apply(expected, text);
    const line = readLine(text);
    const since = Math.max(0, bank.trail.length - 5);
    const [before, next] = [bank, after].map((each) => ({ ...each, trail: each.trail.slice(since) }));
    const step = { client, text, line, before: before!, after: next!, output, expected, right: answer };
    const id = line?.kind === 'order' ? line.order.id : text;
    const flaw = flawOf(step, firsts.get(id) ?? []);
    if (flaw) return broken(flaw.sentence);
    const told: Applied = { client, request: nth, text, line, output };
    applied.push(told);
    if (output === 'done' && !firsts.has(id)) firsts.set(id, [told]);
    bank = after;
    expected = answer.state;
  }
  const flaw = flawOfMoney(bank, applied) ?? guarded(() => flawOfStatements(statements, bank));
  return flaw === undefined ? { isRight: true, sentences: inWords(bank, applied) } : broken(flaw);
}

const broken = (sentence: string): Findings => ({ isRight: false, sentences: [sentence] });

/** The money in all accounts must be what came from outside and has not left. */
function flawOfMoney(bank: Bank, applied: readonly Applied[]): string | undefined {
  const { paidIn, paidOut } = moneyIn(applied);
  const held = total(bank.book.accounts);
  if (held === paidIn - paidOut) return undefined;
  return `Deposits total ${inMoney(paidIn)} and withdrawals ${inMoney(paidOut)}, but the accounts hold ${inMoney(held)}.`;
}

/** The view gets the trail in batches that overlap, and must end with the balances of the bank. */
function flawOfStatements(
  { newView, take, statementOf }: LoadedBank['statements'],
  { book, trail }: Bank,
): string | undefined {
  let view = newView;
  for (let from = 0; from < trail.length; from += 40) view = take(view, trail.slice(from, from + 50));
  for (const name of Object.keys(book.accounts)) {
    const balance = balanceOf(book.accounts, name);
    const { closing } = statementOf(view, name, book.today);
    if (closing !== balance)
      return `${name} has ${inMoney(balance)} in the bank, but the statement’s closing balance is ${inMoney(closing)}.`;
  }
  return undefined;
}

function inWords(bank: Bank, applied: readonly Applied[]): readonly string[] {
  const { paidIn, paidOut } = moneyIn(applied);
  const orders = applied.flatMap(({ line }) => (line?.kind === 'order' ? [line.order.id] : []));
  const { accounts } = bank.book;
  const given = new Set(orders).size;
  return [
    `Deposited ${inMoney(paidIn)}, withdrew ${inMoney(paidOut)}, accounts hold ${inMoney(total(accounts))} (including ${inMoney(balanceOf(accounts, feesAccount))} in fees): no money was created or lost.`,
    `Customers submitted ${given} orders and retried ${orders.length - given} times from another device. No order was executed twice.`,
    `The closing balances on all ${Object.keys(accounts).length} statements match the ledger.`,
  ];
}

/** In cents. An order that came again moved no money. */
function moneyIn(applied: readonly Applied[]): { readonly paidIn: number; readonly paidOut: number } {
  const seen = new Set<string>();
  const sums = { deposit: 0, withdraw: 0 };
  for (const { line, output } of applied) {
    if (line?.kind !== 'order' || output !== 'done' || seen.has(line.order.id)) continue;
    seen.add(line.order.id);
    const { command } = line.order;
    if (command.kind === 'deposit' || command.kind === 'withdraw') sums[command.kind] += command.cents;
  }
  return { paidIn: sums.deposit, paidOut: sums.withdraw };
}
