import type { NodeId } from '../../sim/index.ts';
import { bus, type BusOptions, type BusState } from '../events/bus/bus.ts';
import type { ShopArchitecture, ArchitectureName, StoreDisplayContents } from './architecture.ts';
import { buildArchitecture, taxService } from './build-architecture.ts';
import { sendParcel, invoiceFor, parcelFor, sendInvoice } from './domain/external-effects.ts';
import { sortByOrderNumber, taxRateRows, formatRecord } from './domain/rows.ts';
import { orderTable, userTable } from './domain/tables.ts';
import {
  busService,
  type EventPayloadStyle,
  type BusServiceState,
  type BusShopEvent,
  type PaidOrderHandler,
} from './bus-service.ts';

interface BusArchitectureSpec {
  readonly name: ArchitectureName;
  readonly events: EventPayloadStyle;
  /** By node, the topics to which it subscribes. */
  readonly subscribers: NonNullable<BusOptions['subscribers']>;
}

/** A shop whose owners store rows, and publish an event for each change. */
export const busArchitecture = ({ name, events, subscribers }: BusArchitectureSpec): ShopArchitecture =>
  buildArchitecture({
    name,
    services: {
      users: busService('users', events, { table: userTable }),
      orders: busService('orders', events, { table: orderTable(1) }),
      // A thin event would not contain the rate.
      taxes: events === 'thin' ? taxService : busService('taxes', events, { first: taxRateRows }),
      shipping: busService('shipping', events, { work: shipPaidOrder, publishes: 'OrderShipped' }),
      invoicing: busService('invoicing', events, { work: invoicePaidOrder, publishes: 'OrderInvoiced' }),
    },
    others: { bus: bus({ subscribers }) },
    stores,
  });

/** Sends the parcel for a paid order, once the order and its user are known. */
export const shipPaidOrder: PaidOrderHandler = (about, lookUp) => {
  const order = lookUp(about);
  if (!order) return about;
  const user = lookUp(`user ${order.user}`);
  return user ? sendParcel(parcelFor(order, user)) : `user ${order.user}`;
};

const invoicePaidOrder: PaidOrderHandler = (about, lookUp) => {
  const order = lookUp(about);
  if (!order) return about;
  const user = lookUp(`user ${order.user}`);
  if (!user) return `user ${order.user}`;
  const rate = lookUp(`tax ${user.country}`);
  return rate ? sendInvoice(invoiceFor(order, rate)) : `tax ${user.country}`;
};

function stores(node: NodeId, state: unknown): readonly StoreDisplayContents[] {
  if (node === 'bus')
    return Object.entries((state as BusState).queues).map(([name, { waiting }]) => ({
      name: `for ${name}`,
      kind: 'queue',
      rows: waiting.map(({ event }) => eventLine(event as BusShopEvent)),
    }));
  if (state === null) return [{ name: node, kind: 'table', rows: taxRateRows.map(formatRecord) }];
  const { kept, sent } = state as BusServiceState;
  const copies = Object.values(kept.copies).map(
    ({ row, version }) => `${formatRecord(row)} (version ${version})`,
  );
  const open = [
    ...kept.tasks.map(({ order }) => `order ${order} is paid`),
    ...kept.outbox.map(({ event }) => `to the bus: ${eventLine(event)}`),
  ];
  const name = { shipping: 'parcels', invoicing: 'invoices' }[node];
  return [
    {
      name: name ?? node,
      kind: 'table',
      rows: (name ? sortByOrderNumber(sent) : Object.values(kept.rows)).map(formatRecord),
    },
    ...(copies.length > 0 ? [{ name: 'copies', kind: 'copy', rows: copies } as const] : []),
    ...(open.length > 0 ? [{ name: 'open', kind: 'queue', rows: open } as const] : []),
  ];
}

const eventLine = ({ type, data }: BusShopEvent): string => `${type} ${data.about}`;
