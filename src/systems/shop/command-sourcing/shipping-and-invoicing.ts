import { append, send } from '../../../sim/index.ts';
import { sendParcel, sendInvoice, type Invoice, type Parcel } from '../domain/external-effects.ts';
import type { Service } from '../service-runtime.ts';
import type { FulfillmentMessage, FulfillmentCommand, FulfillmentCommandResult } from './rules.ts';

export interface ShippingState {
  /** Stored: the orders to be shipped. Those without a parcel are being packed. */
  readonly asked: readonly Extract<FulfillmentCommand, { readonly kind: 'ship-order' }>[];
  /** Stored: the parcels that were sent. */
  readonly parcels: readonly Parcel[];
}

const report = (
  directive: FulfillmentCommand,
  command: FulfillmentCommandResult['command'],
  id = directive.id,
) => send('orders', { kind: 'report', id, correlationId: directive.correlationId, command } as const);

const parcelOf = ({ parcels }: ShippingState, { order }: FulfillmentCommand) =>
  parcels.find((parcel) => parcel.order === order);

/**
 * Reports the order's current shipping status. The report that packing has begun has its own ID, because it
 * doesn't complete the directive.
 */
function statusReport(state: ShippingState, directive: FulfillmentCommand) {
  const { id, order } = directive;
  const parcel = parcelOf(state, directive);
  return parcel
    ? report(directive, { kind: 'note-shipped', order, address: parcel.address })
    : report(directive, { kind: 'note-shipping', order }, `${id}, begun`);
}

export const shipping: Service<ShippingState, FulfillmentMessage> = {
  open: ({ asked = [], parcels = [] }) => ({ state: { asked, parcels } as ShippingState, effects: [] }),
  receive(state, message) {
    if (message.kind !== 'ship-order') return { state, effects: [] };
    if (state.asked.some(({ id }) => id === message.id))
      return { state, effects: [statusReport(state, message)] };
    return {
      state: { ...state, asked: [...state.asked, message] },
      effects: [append('asked', message), statusReport(state, message)],
    };
  },
  jobs: (state) => state.asked.filter((each) => !parcelOf(state, each)).map(({ id }) => `pack for ${id}`),
  fire(state, job) {
    const asked = state.asked.find(({ id }) => job === `pack for ${id}`);
    if (!asked) return { state, effects: [] };
    const after = { ...state, parcels: [...state.parcels, asked.parcel] };
    return { state: after, effects: [sendParcel(asked.parcel), statusReport(after, asked)] };
  },
};

/** Stored: the invoices that were sent. */
export const invoicing: Service<readonly Invoice[], FulfillmentMessage> = {
  open: ({ invoices = [] }) => ({ state: invoices as readonly Invoice[], effects: [] }),
  rows: (invoices) => invoices,
  receive(invoices, message) {
    if (message.kind !== 'send-invoice') return { state: invoices, effects: [] };
    const { order, invoice } = message;
    const done = report(message, { kind: 'note-invoiced', order });
    if (invoices.some((each) => each.order === order)) return { state: invoices, effects: [done] };
    return { state: [...invoices, invoice], effects: [sendInvoice(invoice), done] };
  },
};
