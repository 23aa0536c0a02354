import { sameState } from '../voting/index.ts';
import type { CommitHistory } from '../raft/invariants/commit-history.ts';
import type { NodeId } from '../../sim/index.ts';
import { applyCarefully } from './guarded-apply.ts';
import { feeRules, inMoney, readLine, type Line } from './line.ts';
import { machineOf } from './parts.ts';
import { balanceOf, reference, total } from './reference.ts';
import { deed, matter, twice } from './format.ts';
import type { Bank, BankMachine, Entry, Order } from './types.ts';

/** What the bank promises, in the order in which a broken promise is told. */
export const promises = [
  'rules',
  'once',
  'money',
  'trail',
  'statement',
  'release',
  'raft',
  'answered',
] as const;

export type BankProperty = (typeof promises)[number];

/** A promise that a run broke, and how, in money where it can be. */
export interface BankViolation {
  readonly promise: BankProperty;
  readonly sentence: string;
}

/** A line, and the request that brought it. */
export interface Said {
  readonly client: NodeId;
  readonly request: number;
  readonly text: string;
}

/** A line that took effect. A request that is in the log again does not (§8 of the Raft paper). */
export interface Applied extends Said {
  readonly line: Line | null;
  readonly output: string;
}

/** The learner’s bank alone, without a cluster: it goes through the committed log, one entry after another. */
export interface Audit {
  /** Continues to the last committed entry. Returns the first flaw. @throws WorldError if the bank breaks a rule of state machines */
  follow(committed: CommitHistory): BankViolation | undefined;
  apply(said: Said): BankViolation | undefined;
  /** The bank after so many entries of the log. */
  after(index: number): Bank | undefined;
  /** How many banks there are: one before the first entry, and one after each. */
  readonly length: number;
  readonly applied: readonly Applied[];
  /** Also contains a line at which the bank threw. */
  readonly heard: readonly Said[];
}

export function createAudit(machine: BankMachine): Audit {
  const right = machineOf(reference, feeRules);
  const applied: Applied[] = [];
  const heard: Said[] = [];
  const latest = new Map<NodeId, number>();
  const banks: Bank[] = [machine.initial];
  let expected = right.initial;

  function apply(said: Said): BankViolation | undefined {
    heard.push(said);
    const { client, text } = said;
    const before = banks.at(-1)!;
    const { state: after, output } = applyCarefully(machine, before, text);
    const answer = right.apply(expected, text);
    const line = readLine(text);
    const step: Step = { client, text, line, before, after, output, expected, right: answer };
    const flaw = flawOf(step, applied);
    applied.push({ ...said, line, output });
    banks.push(after);
    expected = answer.state;
    return flaw;
  }

  return {
    applied,
    heard,
    apply,
    get length() {
      return banks.length;
    },
    after: (index) => banks[index],
    follow(committed) {
      for (let commit = committed.at(banks.length); commit; commit = committed.at(banks.length)) {
        const { entry } = commit;
        if (entry.kind !== 'command' || (latest.get(entry.client) ?? 0) >= entry.request) {
          banks.push(banks.at(-1)!);
          continue;
        }
        const { client, request, command } = entry;
        latest.set(client, request);
        const flaw = apply({ client, request, text: String(command) });
        if (flaw) return flaw;
      }
      return undefined;
    },
  };
}

/** One line that took effect, and what the course’s bank makes of it. */
export interface Step {
  readonly client: NodeId;
  readonly text: string;
  readonly line: Line | null;
  readonly before: Bank;
  readonly after: Bank;
  readonly output: string;
  readonly expected: Bank;
  readonly right: { readonly state: Bank; readonly output: string };
}

export function flawOf(step: Step, earlier: readonly Applied[]): BankViolation | undefined {
  const { line, text, after, right } = step;
  if (line?.kind === 'order') return flawOfOrder(step, line.order, earlier);
  if (changedBalance(after, right.state) !== undefined)
    return { promise: 'money', sentence: `The command “${text}” moved money, but it isn’t an order.` };
  if (after.book.today !== right.state.book.today)
    return {
      promise: 'once',
      sentence: `After the command “${text}”, the bank is at day ${after.book.today}, but should be at day ${right.state.book.today}.`,
    };
  if (after.trail.length !== step.before.trail.length)
    return {
      promise: 'trail',
      sentence: `The command “${text}” moved no money, but the audit trail went from ${entries(step.before)} to ${entries(after)}.`,
    };
  return undefined;
}

function flawOfOrder(step: Step, order: Order, earlier: readonly Applied[]): BankViolation | undefined {
  const { before, after, right, output } = step;
  const name = changedBalance(after, right.state);
  const first = earlier.find(
    ({ line, output }) => line?.kind === 'order' && line.order.id === order.id && output === 'done',
  );
  if (name !== undefined && first && changedBalance(step.expected, right.state) === undefined)
    return { promise: 'once', sentence: tellTwice(step, order, first) };
  if (name !== undefined) return { promise: 'money', sentence: tellMoney(step, order, name) };
  const [was, should] = [output === 'done', right.output === 'done'];
  if (was !== should || statusOf(after) !== statusOf(right.state))
    return {
      promise: 'once',
      sentence: first
        ? `For order ${order.id}, ${matter(order)}, the bank first responded “${first.output}”. When the order was retried, it responded “${output}”.`
        : `For order ${order.id}, ${matter(order)}, expected the response “${right.output}”, but received “${output}”.`,
    };
  const flaw = flawOfTrail(
    before.trail,
    after.trail,
    right.state.trail.slice(step.expected.trail.length),
    order,
  );
  return flaw === undefined ? undefined : { promise: 'trail', sentence: flaw };
}

const entries = ({ trail }: Bank): string => (trail.length === 1 ? '1 entry' : `${trail.length} entries`);

/** An account that does not have the same balance in both. */
function changedBalance({ book: one }: Bank, { book: other }: Bank): string | undefined {
  if (one.accounts === other.accounts) return undefined;
  const names = [...new Set([...Object.keys(one.accounts), ...Object.keys(other.accounts)])];
  // A customer makes a better story than the bank's own account, which is the first.
  return names.findLast((name) => balanceOf(one.accounts, name) !== balanceOf(other.accounts, name));
}

const statusOf = ({ book }: Bank): string =>
  Object.entries(book.accounts)
    .flatMap(([name, { status }]) => (status === 'new' ? [] : [`${name} ${status}`]))
    .sort()
    .join();

function tellTwice({ client, before }: Step, { id, command }: Order, first: Applied): string {
  const again =
    first.client === client ? `from ${client} again` : `from ${first.client}, and again from ${client}`;
  const { today } = before.book;
  const day = first.line?.kind === 'order' && first.line.order.day < today ? ` on day ${today}` : '';
  return `${deed(command)} once and ${twice(command)}, because order ${id} came ${again}${day}, and the bank executed it again.`;
}

function tellMoney({ before, after, right, output }: Step, { id, command }: Order, name: string): string {
  const [was, is, should] = [before, after, right.state].map(({ book }) =>
    inMoney(balanceOf(book.accounts, name)),
  );
  const lost = total(right.state.book.accounts) - total(after.book.accounts);
  const story = `${deed(command)} under fee rule ${right.state.rule}, as order ${id}, and the bank responded “${output}”.`;
  const account = `The balance of ${name} went from ${was} to ${is}. It should be ${should}.`;
  if (lost === 0) return `${story} ${account}`;
  return `${story} ${account} So ${inMoney(Math.abs(lost))} ${lost > 0 ? 'vanished from the bank' : 'appeared from nowhere'}.`;
}

/** Compares the new entries of the trail with the right ones. The order of postings does not matter. */
function flawOfTrail(
  before: readonly Entry[],
  after: readonly Entry[],
  right: readonly Entry[],
  order: Order,
): string | undefined {
  const what = `order ${order.id}, ${matter(order)}`;
  if (after.length < before.length || before.some((entry, at) => !sameState(entry, after[at])))
    return `When the bank executed ${what}, it changed earlier entries of the audit trail.`;
  const [entry, second] = after.slice(before.length);
  const [expected] = right;
  if (!entry && expected) return `The audit trail has no entry for ${what}, although it moved money.`;
  if (entry && !expected) return `The audit trail has a new entry for ${what}, although it moved no money.`;
  if (second) return `The audit trail has two entries for ${what}.`;
  if (!entry || !expected) return undefined;
  if (entry.day !== expected.day)
    return `The bank executed ${what}, on day ${expected.day}. The audit trail says day ${entry.day}, but that day’s statement was already final.`;
  for (const field of ['position', 'order', 'rule'] as const)
    if (entry[field] !== expected[field])
      return `In the audit trail, the entry for ${what}, has ${field} ${entry[field]}. It should be ${expected[field]}.`;
  const sums = (postings: Entry['postings']) =>
    postings
      .map(({ account, cents }) => `${account} ${inMoney(cents)}`)
      .sort()
      .join(', ');
  return sums(entry.postings) === sums(expected.postings)
    ? undefined
    : `The audit trail says that ${what}, moved ${sums(entry.postings)}. It moved ${sums(expected.postings)}.`;
}
