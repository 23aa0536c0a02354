import type { NodeId, Time, Trace } from '../../../sim/index.ts';
import type { ShopArchitecture, ShopOrderRecord } from '../architecture.ts';
import type { Invoice, Parcel } from '../domain/external-effects.ts';
import { parseOrderNumber } from '../domain/rows.ts';
import type { ShopQuery } from '../protocol.ts';
import type { RequestOutcome } from './requests.ts';
import { conditionHeldSince, stateHistory, type TimedNodeState } from './state-history.ts';

/** An order that the orders service accepted. A rejected order appears only among the requests. */
export interface OrderOutcome extends ShopOrderRecord {
  /** Since when the orders service has known that the order is paid. */
  readonly paidAt: Time | null;
  readonly parcels: readonly ParcelOutcome[];
  readonly invoices: readonly InvoiceOutcome[];
  /** The number of messages between services that placing and paying the order caused. */
  readonly messages: number;
  readonly seen: readonly OrderVisibility[];
}

interface ParcelOutcome extends Parcel {
  readonly at: Time;
  /** The user's address at that moment, according to the users service; null if it knew no such user. */
  readonly home: string | null;
}

interface InvoiceOutcome extends Invoice {
  readonly at: Time;
}

/** When a node that serves a query began to show the order. */
interface OrderVisibility {
  readonly query: ShopQuery['kind'];
  readonly node: NodeId;
  readonly at: Time | null;
  /** The time from the payment until the node shows the order; null if the order is not shown or not paid. */
  readonly lag: Time | null;
}

const queries: readonly ShopQuery[] = [{ kind: 'list-shipped' }, { kind: 'show-revenue' }];

export function orderOutcomes(
  architecture: ShopArchitecture,
  trace: Trace,
  requests: readonly RequestOutcome[],
): OrderOutcome[] {
  const owner = stateHistory(trace, 'orders');
  const parcels = parcelsOf(architecture, trace);
  const invoices = written<Invoice>(trace, 'invoices');
  const visibleOrders = visibleOrdersOf(architecture, trace);
  return architecture.orders(owner.at(-1)?.state ?? null).map((known) => {
    const { order, item, user, total, paid } = known;
    const paidAt = conditionHeldSince(owner, (state) =>
      architecture.orders(state).some((each) => each.order === order && each.paid),
    );
    return {
      order,
      item,
      user,
      total,
      paid,
      paidAt,
      parcels: parcels.filter((each) => each.order === order),
      invoices: invoices.filter((each) => each.order === order),
      messages: requests
        .filter(({ request }) => 'order' in request && request.order === order)
        .reduce((sum, { messages }) => sum + messages, 0),
      seen: visibleOrders.map(({ query, node, shows }) => {
        const at = conditionHeldSince(shows, (shown) => (shown as ReadonlySet<number | null>).has(order));
        return { query, node, at, lag: at === null || paidAt === null ? null : Math.max(0, at - paidAt) };
      }),
    };
  });
}

function parcelsOf(architecture: ShopArchitecture, trace: Trace): ParcelOutcome[] {
  const owner = stateHistory(trace, 'users');
  return written<Parcel>(trace, 'parcels').map((parcel) => {
    const then = owner.findLast(({ at }) => at <= parcel.at);
    const home = architecture.users(then?.state ?? null).find(({ user }) => user === parcel.user);
    return { ...parcel, home: home?.address ?? null };
  });
}

/** The records that were appended to disk under a key. */
const written = <Written>({ events }: Trace, key: string): (Written & { readonly at: Time })[] =>
  events.flatMap((event) =>
    event.kind === 'write' && event.key === key && event.append
      ? [{ ...(event.value as Written), at: event.at }]
      : [],
  );

/** The orders in every reader's query result, after each state change. */
function visibleOrdersOf(architecture: ShopArchitecture, trace: Trace) {
  return queries.flatMap((query) =>
    architecture.readers(query).map((node) => ({
      query: query.kind,
      node,
      shows: stateHistory(trace, node).map(({ at, state }): TimedNodeState => ({
        at,
        state: new Set(architecture.answer(query, node, state).map(parseOrderNumber)),
      })),
    })),
  );
}
