import type { Time, Trace } from '../../../sim/index.ts';
import type { ShopArchitecture, ShopOrderRecord } from '../architecture.ts';
import type { Invoice, Parcel } from '../domain/external-effects.ts';
import { parseOrderNumber } from '../domain/rows.ts';
import type { RequestOutcome } from './requests.ts';
import { conditionHeldSince, stateHistory, type TimedNodeState } from './state-history.ts';

/** An order that the orders service accepted. A rejected order appears only among the requests. */
export interface OrderOutcome extends ShopOrderRecord {
  /** Since when the orders service has known that the order is paid. */
  readonly paidAt: Time | null;
  readonly parcels: readonly ParcelOutcome[];
  readonly invoices: Invoice[];
  /** The number of messages between services that placing and paying the order caused. */
  readonly messages: number;
  /** Since when the result of “list shipped” has included the order; null if it doesn't. */
  readonly listedAt: Time | null;
}

interface ParcelOutcome extends Parcel {
  readonly at: Time;
  /** The user's address at that moment, according to the users service; null if it knew no such user. */
  readonly home: string | null;
}

export function orderOutcomes(
  architecture: ShopArchitecture,
  trace: Trace,
  requests: readonly RequestOutcome[],
): OrderOutcome[] {
  const owner = stateHistory(trace, 'orders');
  const parcels = parcelsOf(architecture, trace);
  const invoices = written<Invoice>(trace, 'invoices');
  const listed = listedOrdersOf(architecture, trace);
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
      listedAt: conditionHeldSince(listed, (orders) => (orders as ReadonlySet<number | null>).has(order)),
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

/** The orders in the result of “list shipped”, after each state change of the node that serves it. */
function listedOrdersOf(architecture: ShopArchitecture, trace: Trace): TimedNodeState[] {
  const query = { kind: 'list-shipped' } as const;
  const node = architecture.route(query);
  return stateHistory(trace, node).map(({ at, state }) => ({
    at,
    state: new Set(architecture.answer(query, node, state).map(parseOrderNumber)),
  }));
}
