import type { Executed, RuleBook, Rules } from '../../events/command-journal.ts';
import { decideOn, fold, type Decider } from '../../events/decider.ts';
import type { DomainEvent } from '../../events/event.ts';
import type { Envelope } from '../../events/handle.ts';
import { invoiceFor, parcelFor, type Invoice, type Parcel } from '../domain/external-effects.ts';
import { orders, type Order, type OrderCommand, type OrderEvent } from '../domain/orders.ts';
import type { Reference } from '../domain/rows.ts';
import { users, type User, type UserCommand } from '../domain/users.ts';
import type { Country } from '../protocol.ts';

/** The commands of the orders service: requests from clients, and answers from the services that it has asked. */
export type OrderRequest =
  | OrderCommand
  | {
      readonly kind: 'learn-address';
      readonly order: number;
      readonly address: string;
      readonly country: Country;
    }
  | { readonly kind: 'learn-rate'; readonly order: number; readonly percent: number }
  | { readonly kind: 'note-invoiced'; readonly order: number };

/**
 * A request to another service. The command that records its answer has the same id, so the journal shows which
 * requests are still open.
 */
export type OutgoingRequest = { readonly id: string; readonly order: number } & (
  | { readonly kind: 'ask'; readonly about: Reference }
  | { readonly kind: 'ship-order'; readonly parcel: Parcel }
  | { readonly kind: 'send-invoice'; readonly invoice: Invoice }
);

export type DirectedMessage = Directive | Report;

/**
 * An instruction to shipping or invoicing. It is sent until it is answered, and the receiver recognises duplicates by
 * the id.
 */
export type Directive = Exclude<OutgoingRequest, { readonly kind: 'ask' }> & {
  readonly correlationId: string;
};

/** The result of a directive. It is sent again when the directive arrives again. */
export interface Report {
  readonly kind: 'report';
  readonly id: string;
  readonly correlationId: string;
  readonly command: Extract<OrderRequest, { readonly kind: `note-${string}` }>;
}

/** Orders by number, or users by name. */
export type Book<Entry> = Readonly<Record<string, Entry>>;

/** Contains both releases, because a replay needs all rules that were ever in force. */
export const orderBook: RuleBook<Book<Order>, Envelope<OrderRequest>, OutgoingRequest> = [
  orderRules(orders(1)),
  orderRules(orders(2)),
];

export const userBook: RuleBook<Book<User>, Envelope<UserCommand>, never> = [
  {
    initialState: () => ({}),
    execute: (book, { command }) => carryOut(users, book, command.user, command),
  },
];

function orderRules(
  decider: Decider<Order, OrderCommand, OrderEvent>,
): Rules<Book<Order>, Envelope<OrderRequest>, OutgoingRequest> {
  return {
    initialState: () => ({}),

    execute(book, { command }) {
      const { order } = command;
      const known = book[order];
      const done = (...effects: OutgoingRequest[]): Executed<Book<Order>, OutgoingRequest> => ({
        kind: 'done',
        state: book,
        effects,
      });
      switch (command.kind) {
        case 'learn-address': {
          if (known === undefined || known.status === 'none') return done();
          return done(
            { kind: 'ship-order', id: `ship ${order}`, order, parcel: parcelFor(known, command) },
            { kind: 'ask', id: `rate for ${order}`, order, about: `tax ${command.country}` },
          );
        }
        case 'learn-rate': {
          if (known === undefined || known.status === 'none') return done();
          return done({
            kind: 'send-invoice',
            id: `bill ${order}`,
            order,
            invoice: invoiceFor(known, command),
          });
        }
        case 'note-invoiced':
          return done();
        default: {
          const executed = carryOut(decider, book, String(order), command);
          if (executed.kind === 'refused' || command.kind !== 'pay-order') return executed;
          const { user } = executed.state[order] as Order & { readonly user: string };
          return {
            ...executed,
            effects: [{ kind: 'ask', id: `address for ${order}`, order, about: `user ${user}` }],
          };
        }
      }
    },
  };
}

/** Applies the events of the decision to the state. They are not stored, because the journal contains the command. */
function carryOut<State, Command, Event extends DomainEvent>(
  decider: Decider<State, Command, Event>,
  book: Book<State>,
  key: string,
  command: Command,
): Executed<Book<State>, never> {
  const before = book[key] ?? decider.initialState();
  const decision = decideOn(decider, before, command);
  if (decision.kind === 'refused') return decision;
  return { kind: 'done', state: { ...book, [key]: fold(decider, decision.events, before) }, effects: [] };
}
