/**
 * Implement a shop that uses command sourcing. Its source of truth is a
 * journal, a log of every command that it has received. At startup, it rebuilds
 * its state by executing the journal again. The `mark` is its checkpoint: the
 * position up to which all charges have been sent.
 *
 * - Append a command to the journal before any of its effects. The process can
 *   crash between any two effects, and only the journal and the checkpoint
 *   survive. Append every command, including those that the rules reject. A
 *   replay rejects them again.
 * - A replay resends no charge up to the checkpoint. Charges after it may or
 *   may not have been sent. Resend them at startup with their original IDs,
 *   which the bank uses as idempotency keys. Then move the checkpoint to the
 *   last position.
 * - New rules don't change the past. Each entry records which version of the
 *   rules was current, and every replay uses that version. New commands use the
 *   last rules in the book. If an entry names rules that aren't in the book,
 *   `start` throws an Error that names the position and the rules.
 * - Fetch external data only once. The rules can need some, such as a tax rate.
 *   Call `outside` before you append the command, and store the result as the
 *   entry's `answer`. A replay makes no external calls, because the result
 *   could be different by then.
 * - A duplicate command gets its original response and has no other effect. A
 *   client that gets no response resends its command with the same ID.
 *   Recognize it however late it arrives, even after a restart.
 * - Don't mutate the arguments.
 */
// Lesson: docs/05-events/06-command-sourcing/index.mdx
import { unfinished } from '#course/unfinished';

export type Command =
  | {
      readonly kind: 'place-order';
      readonly order: number;
      readonly cents: number;
      readonly country: string;
    }
  | { readonly kind: 'pay-order'; readonly order: number };

/** By number: what an order costs, tax included, and whether it is paid. */
export type Orders = Readonly<
  Record<number, { readonly total: number; readonly paid: boolean }>
>;

/** A side effect: the bank charges a card. */
export interface Charge {
  readonly kind: 'charge';
  readonly order: number;
  readonly cents: number;
}

/** Pure: the same arguments give the same result, now and in ten years. */
export interface Rules {
  /** The external query that this command needs, or null. */
  question(orders: Orders, command: Command): string | null;
  /** Executes a command. `answer` is null if it needed no external data. */
  execute(orders: Orders, command: Command, answer: number | null): Executed;
}

export type Executed =
  | {
      readonly kind: 'done';
      readonly orders: Orders;
      readonly charges: readonly Charge[];
    }
  | { readonly kind: 'refused'; readonly sentence: string };

/** An entry of the journal. */
export interface Entry {
  /** 1 for the first. */
  readonly position: number;
  /** Any string. The client resends a command with the same ID. */
  readonly id: string;
  readonly command: Command;
  /** The version of the rules: 1 for the first in the book. */
  readonly rules: number;
  readonly answer: number | null;
}

/** What survives a crash. */
export interface Kept {
  readonly journal: readonly Entry[];
  /** The checkpoint: all charges up to this position have been sent. */
  readonly marked: number;
}

export type Outcome =
  | { readonly kind: 'done' }
  | { readonly kind: 'refused'; readonly sentence: string };

/** What the process does, in the order of the list. */
export type Effect =
  | { readonly kind: 'append'; readonly entry: Entry }
  /** Ids are `5.1`, `5.2` for the charges of the command at position 5. */
  | { readonly kind: 'charge'; readonly id: string; readonly charge: Charge }
  | { readonly kind: 'mark'; readonly position: number }
  | { readonly kind: 'answer'; readonly id: string; readonly outcome: Outcome };

/** The in-memory state. */
export interface Shop {
  readonly book: readonly Rules[];
  readonly orders: Orders;
  /** The position of the last entry in the journal, or 0. */
  readonly last: number;
  /** The outcome of each command, by its id. */
  readonly outcomes: Readonly<Record<string, Outcome>>;
}

export interface Step {
  readonly shop: Shop;
  readonly effects: readonly Effect[];
}

/** Queries an external service, and returns its current result. */
export type Outside = (question: string) => number;

/**
 * Executes an entry, for the first time or in a replay. Returns the new
 * shop, and the charges that the rules produce.
 */
function carryOut(
  shop: Shop,
  entry: Entry,
): { readonly shop: Shop; readonly charges: readonly Effect[] } {
  unfinished('execute it under its own rules with its own answer, and store the outcome');
}

/** A client sends a command, for the first time or again. */
export function receive(
  shop: Shop,
  id: string,
  command: Command,
  outside: Outside,
): Step {
  unfinished('append it, execute it, charge, checkpoint and respond');
}

/** The process starts, perhaps with new rules at the end of the book. */
export function start(
  book: readonly Rules[],
  kept: Kept,
  outside: Outside,
): Step {
  const nothing: Shop = { book, orders: {}, last: 0, outcomes: {} };
  unfinished('replay the journal, resend the charges after the checkpoint, and move it');
}
