/**
 * Differential testing of the learner's bank: each committed command is applied to it and to the reference
 * bank, and the results are compared.
 */
import { deepEqual } from '../../lib/data/deep-equal.ts';
import type { CommitHistory } from '../raft/invariants/commit-history.ts';
import type { NodeId } from '../../sim/index.ts';
import { applyGuarded } from './guarded-apply.ts';
import { feeRules, formatMoney } from './fees.ts';
import { parseCommand } from './parse-command.ts';
import { toBankMachine } from './components.ts';
import { balanceOf, referenceBank, totalBalance } from './reference.ts';
import { describeCommand, describeRequest } from './describe-requests.ts';
import type { BankCommand, BankMachine, BankSnapshot, Entry, PaymentRequest } from './types.ts';

/** The properties that the bank must satisfy, in the order in which violations are reported. */
export const bankProperties = [
  'execution',
  'idempotency',
  'balances',
  'audit-trail',
  'statement',
  'release',
  'recovery',
  'raft',
  'liveness',
] as const;

export type BankProperty = (typeof bankProperties)[number];

/** A violated property, and a message that explains it, with amounts where possible. */
export interface BankViolation {
  readonly property: BankProperty;
  readonly message: string;
}

/** A command's text, and the request that carried it. */
export interface SubmittedCommand {
  readonly client: NodeId;
  readonly request: number;
  readonly text: string;
}

/** A command that took effect. A request that appears in the log again doesn't (§8 of the Raft paper). */
export interface AppliedCommand extends SubmittedCommand {
  readonly parsed: BankCommand | null;
  readonly output: string;
}

/** Runs the learner's bank without a cluster, applying the committed log one entry at a time. */
export interface DifferentialChecker {
  /**
   * Applies entries up to the last committed one, and returns the first violation.
   *
   * @throws WorldError if the bank throws or isn't deterministic
   */
  catchUp(committed: CommitHistory): BankViolation | undefined;
  apply(submitted: SubmittedCommand): BankViolation | undefined;
  /** The bank's state after `index` log entries. */
  stateAfter(index: number): BankSnapshot | undefined;
  /** The number of states: one before the first entry, and one after each. */
  readonly length: number;
  readonly applied: readonly AppliedCommand[];
  /** Every command passed to the bank, including one at which it threw. */
  readonly receivedCommands: readonly SubmittedCommand[];
}

export function createDifferentialChecker(machine: BankMachine): DifferentialChecker {
  const referenceMachine = toBankMachine(referenceBank, feeRules);
  const applied: AppliedCommand[] = [];
  const receivedCommands: SubmittedCommand[] = [];
  const lastRequestByClient = new Map<NodeId, number>();
  const banks: BankSnapshot[] = [machine.initial];
  let expected = referenceMachine.initial;

  function apply(submitted: SubmittedCommand): BankViolation | undefined {
    receivedCommands.push(submitted);
    const { text } = submitted;
    const before = banks.at(-1)!;
    const { state: after, output } = applyGuarded(machine, before, text);
    const referenceResult = referenceMachine.apply(expected, text);
    const parsed = parseCommand(text);
    const step: CommandComparison = { text, parsed, before, after, output, expected, referenceResult };
    const violation = compareWithReferenceBank(step, applied);
    applied.push({ ...submitted, parsed, output });
    banks.push(after);
    expected = referenceResult.state;
    return violation;
  }

  return {
    applied,
    receivedCommands,
    apply,
    get length() {
      return banks.length;
    },
    stateAfter: (index) => banks[index],
    catchUp(committed) {
      for (let commit = committed.at(banks.length); commit; commit = committed.at(banks.length)) {
        const { entry } = commit;
        if (entry.kind !== 'command' || (lastRequestByClient.get(entry.client) ?? 0) >= entry.request) {
          banks.push(banks.at(-1)!);
          continue;
        }
        const { client, request, command } = entry;
        lastRequestByClient.set(client, request);
        const violation = apply({ client, request, text: String(command) });
        if (violation) return violation;
      }
      return undefined;
    },
  };
}

/** One applied command, with the states of the learner's bank and the reference bank. */
export interface CommandComparison {
  readonly text: string;
  readonly parsed: BankCommand | null;
  readonly before: BankSnapshot;
  readonly after: BankSnapshot;
  readonly output: string;
  readonly expected: BankSnapshot;
  readonly referenceResult: { readonly state: BankSnapshot; readonly output: string };
}

/** Compares the result of one command with the reference bank's. */
export function compareWithReferenceBank(
  step: CommandComparison,
  earlier: readonly AppliedCommand[],
): BankViolation | undefined {
  const { parsed, text, after, referenceResult } = step;
  if (parsed?.kind === 'request') return checkRequest(step, parsed.request, earlier);
  if (findBalanceMismatch(after, referenceResult.state) !== undefined)
    return {
      property: 'balances',
      message: `The command “${text}” moved money, but it isn’t a payment request.`,
    };
  if (after.today !== referenceResult.state.today)
    return {
      property: 'idempotency',
      message: `After the command “${text}”, the bank is at day ${after.today}, but should be at day ${referenceResult.state.today}.`,
    };
  if (after.trail.length !== step.before.trail.length)
    return {
      property: 'audit-trail',
      message: `The command “${text}” moved no money, but the audit trail went from ${formatEntryCount(step.before)} to ${formatEntryCount(after)}.`,
    };
  return undefined;
}

function checkRequest(
  step: CommandComparison,
  request: PaymentRequest,
  earlier: readonly AppliedCommand[],
): BankViolation | undefined {
  const { before, after, referenceResult, output } = step;
  const name = findBalanceMismatch(after, referenceResult.state);
  const original = earlier.find(
    ({ parsed, output }) =>
      parsed?.kind === 'request' && parsed.request.key === request.key && output === 'done',
  );
  const shouldMoveMoney = findBalanceMismatch(step.expected, referenceResult.state) !== undefined;
  if (name !== undefined && original && !shouldMoveMoney)
    return {
      property: 'idempotency',
      message: `The bank executed request ${request.key}, ${describeRequest(request)}, twice: it didn’t recognize the retry on day ${before.today}.`,
    };
  if (name !== undefined) return { property: 'balances', message: describeWrongBalance(step, request, name) };
  const [isDone, shouldBeDone] = [output === 'done', referenceResult.output === 'done'];
  if (isDone !== shouldBeDone || statusOf(after) !== statusOf(referenceResult.state))
    return {
      property: 'idempotency',
      message:
        original && shouldBeDone
          ? `For request ${request.key}, ${describeRequest(request)}, the bank first responded “${original.output}”. When the request was retried, it responded “${output}”.`
          : `For request ${request.key}, ${describeRequest(request)}, expected the response “${referenceResult.output}”, but received “${output}”.`,
    };
  const violation = checkTrail(
    before.trail,
    after.trail,
    referenceResult.state.trail.slice(step.expected.trail.length),
    request,
  );
  return violation === undefined ? undefined : { property: 'audit-trail', message: violation };
}

const formatEntryCount = ({ trail }: BankSnapshot): string =>
  trail.length === 1 ? '1 entry' : `${trail.length} entries`;

/** The name of an account whose balance differs between two banks. */
function findBalanceMismatch(one: BankSnapshot, other: BankSnapshot): string | undefined {
  const names = [...new Set([...Object.keys(one.accounts), ...Object.keys(other.accounts)])];
  // Prefer a customer to the bank's own account, which comes first, because the message is easier to follow.
  return names.findLast((name) => balanceOf(one.accounts, name) !== balanceOf(other.accounts, name));
}

const statusOf = (bank: BankSnapshot): string =>
  Object.entries(bank.accounts)
    .flatMap(([name, { status }]) => (status === 'new' ? [] : [`${name} ${status}`]))
    .sort()
    .join();

function describeWrongBalance(
  { before, after, referenceResult, output }: CommandComparison,
  { key, command }: PaymentRequest,
  name: string,
): string {
  const [previous, actual, expected] = [before, after, referenceResult.state].map((bank) =>
    formatMoney(balanceOf(bank.accounts, name)),
  );
  const lost = totalBalance(referenceResult.state.accounts) - totalBalance(after.accounts);
  const summary = `${describeCommand(command)} under fee rule ${referenceResult.state.feeRule}, as request ${key}, and the bank responded “${output}”.`;
  const detail = `The balance of ${name} went from ${previous} to ${actual}. It should be ${expected}.`;
  if (lost === 0) return `${summary} ${detail}`;
  return `${summary} ${detail} So ${formatMoney(Math.abs(lost))} ${lost > 0 ? 'vanished from the bank' : 'appeared from nowhere'}.`;
}

/** Compares the new audit trail entries with the expected ones. The order of postings doesn't matter. */
function checkTrail(
  before: readonly Entry[],
  after: readonly Entry[],
  expectedEntries: readonly Entry[],
  request: PaymentRequest,
): string | undefined {
  const description = `request ${request.key}, ${describeRequest(request)}`;
  if (after.length < before.length || before.some((entry, index) => !deepEqual(entry, after[index])))
    return `When the bank executed ${description}, it changed earlier entries of the audit trail.`;
  const [entry, second] = after.slice(before.length);
  const [expected] = expectedEntries;
  if (!entry && expected) return `The audit trail has no entry for ${description}, although it moved money.`;
  if (entry && !expected)
    return `The audit trail has a new entry for ${description}, although it moved no money.`;
  if (second) return `The audit trail has two entries for ${description}.`;
  if (!entry || !expected) return undefined;
  if (entry.day !== expected.day)
    return `The bank executed ${description}, on day ${expected.day}, but the audit trail says day ${entry.day}. The money appears on the wrong day’s statement, which can already be final.`;
  for (const field of ['position', 'key'] as const)
    if (entry[field] !== expected[field])
      return `In the audit trail, the entry for ${description}, has ${field} ${entry[field]}. It should be ${expected[field]}.`;
  const formatPostings = (postings: Entry['postings']) =>
    postings
      .map(({ account, cents }) => `${account} ${formatMoney(cents)}`)
      .sort()
      .join(', ');
  return formatPostings(entry.postings) === formatPostings(expected.postings)
    ? undefined
    : `The audit trail says that ${description}, moved ${formatPostings(entry.postings)}. It moved ${formatPostings(expected.postings)}.`;
}
