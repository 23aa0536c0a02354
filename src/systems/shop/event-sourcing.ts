import type { NodeId } from '../../sim/index.ts';
import type { RecordedEvent } from '../events/event.ts';
import type { ShopArchitecture, StoreDisplayContents } from './architecture.ts';
import { buildArchitecture, taxService } from './build-architecture.ts';
import { sendParcel, parcelFor, sendInvoice } from './domain/external-effects.ts';
import {
  invoiceDecider,
  type InvoiceState,
  type InvoiceCommand,
  type InvoiceEvent,
} from './domain/invoices.ts';
import {
  orderRows,
  orderDecider,
  type OrderState,
  type OrderCommand,
  type OrderEvent,
} from './domain/orders.ts';
import { formatRecord } from './domain/rows.ts';
import {
  shipmentDecider,
  type Shipment,
  type ShipmentCommand,
  type ShipmentEvent,
} from './domain/shipments.ts';
import { userRows, userDecider, type User, type UserCommand, type UserEvent } from './domain/users.ts';
import { eventSourcedService, type ShopEvent, type EventSourcedState } from './event-sourcing/service.ts';

/**
 * Event sourcing. Every service **stores** the changes to its data as events, and its state is **derived**
 * from them. Other services subscribe to the events and react to them. Shipping and invoicing derive
 * addresses from the user events.
 */
export const eventSourcing: ShopArchitecture = buildArchitecture({
  name: 'event-sourcing',

  services: {
    users: eventSourcedService<User, UserCommand, UserEvent>({
      decider: userDecider,
      streamOf: ({ user }) => `user-${user}`,
      rowsOf: userRows,
    }),

    orders: eventSourcedService<OrderState, OrderCommand, OrderEvent>({
      decider: orderDecider(1),
      streamOf: ({ order }) => `order-${order}`,
      rowsOf: orderRows,
      follows: ['shipping'],
      react({ type, data }) {
        if (type === 'PackingStarted') return { kind: 'note-shipping', order: data.order };
        return type === 'ParcelSent' ? { kind: 'note-shipped', ...data } : undefined;
      },
    }),

    shipping: eventSourcedService<Shipment, ShipmentCommand, ShipmentEvent>({
      decider: shipmentDecider,
      streamOf: ({ order }) => `shipment-${order}`,
      follows: ['orders', 'users'],
      react({ type, data }) {
        if (type !== 'OrderPaid') return undefined;
        const { order, item, user } = data;
        return { kind: 'pack', order, item, user };
      },
      next(state, addresses) {
        const home = state.status === 'packing' && addresses[state.user];
        return home ? { kind: 'send-parcel', order: state.order, address: home.address } : undefined;
      },
      externalEffect: (state) => (state.status === 'sent' ? sendParcel(parcelFor(state, state)) : undefined),
    }),

    invoicing: eventSourcedService<InvoiceState, InvoiceCommand, InvoiceEvent>({
      decider: invoiceDecider,
      streamOf: ({ order }) => `invoice-${order}`,
      rowsOf: (all) => all.flatMap((state) => (state.status === 'sent' ? [state] : [])),
      follows: ['orders', 'users'],
      react({ type, data }) {
        if (type !== 'OrderPaid') return undefined;
        const { order, user, total } = data;
        return { kind: 'open-invoice', order, user, total };
      },
      /** Queries the current tax rate, which the event then records. */
      next(state, addresses, rate) {
        const home = state.status === 'open' && addresses[state.user];
        if (!home) return undefined;
        return rate
          ? { kind: 'send-invoice', order: state.order, percent: rate.percent }
          : `tax ${home.country}`;
      },
      externalEffect(state) {
        if (state.status !== 'sent') return undefined;
        const { order, user, total, tax } = state;
        return sendInvoice({ order, user, total, tax });
      },
    }),

    taxes: taxService,
  },

  stores,
});

function stores(node: NodeId, state: unknown): readonly StoreDisplayContents[] {
  if (node === 'taxes') return [];
  const { log, following } = state as EventSourcedState;
  const snapshots = Object.entries(log.snapshots).map(
    ([stream, { version }]) => `${stream} at version ${version}`,
  );
  return [
    { name: 'events', kind: 'events', rows: log.store.events.map(eventLine) },
    ...(snapshots.length > 0 ? [{ name: 'snapshots', kind: 'copy', rows: snapshots } as const] : []),
    ...Object.entries(following.sources).map(([source, { view, checkpoint }]): StoreDisplayContents => ({
      name: source === 'users' ? 'addresses' : `read of ${source}`,
      kind: 'copy',
      rows: Object.entries(view).map(([user, home]) => `${user}: ${home?.address}, ${home?.country}`),
      checkpoint,
    })),
  ];
}

/** `3 OrderPaid: order 1, user ana, total 40.00 (ana/3)` */
const eventLine = ({ position, event, metadata }: RecordedEvent<ShopEvent>): string =>
  `${position} ${event.type}: ${formatRecord(event.data)} (${metadata.causationId})`;
