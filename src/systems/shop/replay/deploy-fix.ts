import { replay, type Replayed } from '../../events/command-journal.ts';
import type { Envelope } from '../../events/handle.ts';
import { orderBook, type Book, type OrderRequest, type OutgoingRequest } from '../command-sourcing/rules.ts';
import { printCents } from '../domain/money.ts';
import { isPaid, orders, type Order, type OrderEvent } from '../domain/orders.ts';
import { stateAt, statesOf } from '../event-sourcing/log.ts';
import type { ShopRun } from '../run.ts';
import { eventsOf, journalOf, orderLines } from './record.ts';

/** The history of the orders, before and after release 2 was deployed and the record was replayed. */
type Deployed =
  | {
      readonly kind: 'replayed';
      readonly history: readonly SideBySide[];
      readonly orders: readonly SideBySide[];
      /** The orders whose total in the replay differs from an invoice that was already sent. */
      readonly contradictions: readonly string[];
    }
  | { readonly kind: 'nothing-to-replay'; readonly sentence: string };

export interface SideBySide {
  readonly before: string;
  readonly after: string;
  readonly differs: boolean;
}

type Past = Pick<ShopRun, 'architecture' | 'trace' | 'outcome'>;

/**
 * @param gate whether each command is executed under the rules that were in force when it was recorded. Events need no
 * gate, because nothing is decided again
 */
export function deployFix(past: Past, { gate }: { readonly gate: boolean }): Deployed {
  switch (past.architecture.name) {
    case 'event-sourcing':
      return refold(past);
    case 'command-sourcing':
      return reexecute(past, gate);
    case 'notification':
    case 'carried-state':
    case 'cqrs':
      return {
        kind: 'nothing-to-replay',
        sentence:
          'The tables contain totals, but neither the requests nor the events that led to them. Release 2 applies only to new orders. A wrong total stays in its row until somebody corrects it by hand.',
      };
  }
}

function refold({ trace, outcome }: Past): Deployed {
  const events = eventsOf<OrderEvent>(trace, 'orders');
  const log = { store: { events }, snapshots: {} };
  const history = (release: 1 | 2) =>
    events.map(({ stream, version, position, event }) => {
      const state = stateAt(orders(release), log, stream, version);
      return `${position} ${event.type} ${event.data.order} → ${standing(state)}`;
    });
  const states = (release: 1 | 2) => [...statesOf(orders(release), log).values()];
  return compared(history(1), history(2), states(1), states(2), outcome);
}

function reexecute({ trace, outcome }: Past, gate: boolean): Deployed {
  const journal = journalOf<OrderRequest>(trace, 'orders');
  const before = replay(orderBook, journal);
  const after = replay(orderBook, journal, gate ? 'recorded' : 2);
  return compared(
    tellOutcomes(before),
    tellOutcomes(after),
    Object.values(before.state),
    Object.values(after.state),
    outcome,
  );
}

const tellOutcomes = ({ outcomes }: Replayed<Book<Order>, Envelope<OrderRequest>, OutgoingRequest>) =>
  outcomes.map(
    ({
      entry: {
        position,
        command: { command },
      },
      outcome,
    }) => {
      // oxfmt-ignore
      const asked = `${position} ${command.kind} ${command.order}`;
      if (outcome.kind === 'refused') return `${asked} → refused: ${outcome.sentence}`;
      const order = outcome.state[command.order];
      const wanted = outcome.effects.map((each) => `, ${tellWanted(each)}`).join('');
      return `${asked} → ${order ? standing(order) : 'nothing'}${wanted}`;
    },
  );

const tellWanted = (wanted: OutgoingRequest): string =>
  wanted.kind === 'send-invoice'
    ? `bill ${printCents(wanted.invoice.total)} + ${printCents(wanted.invoice.tax)} tax`
    : wanted.id;

const standing = (order: Order): string =>
  order.status === 'none' ? 'nothing' : `${order.status}, ${printCents(order.total)}`;

function compared(
  before: readonly string[],
  after: readonly string[],
  statesBefore: readonly Order[],
  statesAfter: readonly Order[],
  { orders: outcomes }: Past['outcome'],
): Deployed {
  return {
    kind: 'replayed',
    history: sideBySide(before, after),
    orders: sideBySide(orderLines(statesBefore), orderLines(statesAfter)),
    contradictions: statesAfter.filter(isPaid).flatMap(({ order, total }) => {
      const invoices = outcomes.find((each) => each.order === order)?.invoices ?? [];
      return invoices
        .filter((invoice) => invoice.total !== total)
        .map(
          (invoice) =>
            `Order ${order} was invoiced at ${printCents(invoice.total)}, but the replay says ${printCents(total)}.`,
        );
    }),
  };
}

const sideBySide = (before: readonly string[], after: readonly string[]): readonly SideBySide[] =>
  before.map((line, index) => {
    const other = after[index] ?? '';
    return { before: line, after: other, differs: line !== other };
  });
