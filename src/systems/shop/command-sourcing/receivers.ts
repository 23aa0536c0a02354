import { append, send } from '../../../sim/index.ts';
import { handOver, post, type Invoice, type Parcel } from '../domain/external-effects.ts';
import type { Service } from '../service-runtime.ts';
import type { DirectedMessage, Directive, Report } from './rules.ts';

export interface Shipping {
  /** Stored: the orders to be shipped. Those without a parcel are being packed. */
  readonly asked: readonly Extract<Directive, { readonly kind: 'ship-order' }>[];
  /** Stored: the parcels that were sent. */
  readonly parcels: readonly Parcel[];
}

const report = (about: Directive, command: Report['command'], id = about.id) =>
  send('orders', { kind: 'report', id, correlationId: about.correlationId, command } as const);

const parcelOf = ({ parcels }: Shipping, { order }: Directive) =>
  parcels.find((parcel) => parcel.order === order);

/** The report that packing has begun has an id of its own, because it does not answer the directive yet. */
function howItStands(state: Shipping, about: Directive) {
  const { id, order } = about;
  const parcel = parcelOf(state, about);
  return parcel
    ? report(about, { kind: 'note-shipped', order, address: parcel.address })
    : report(about, { kind: 'note-shipping', order }, `${id}, begun`);
}

export const shipping: Service<Shipping, DirectedMessage> = {
  open: ({ asked = [], parcels = [] }) => ({ state: { asked, parcels } as Shipping, effects: [] }),
  receive(state, heard) {
    if (heard.kind !== 'ship-order') return { state, effects: [] };
    if (state.asked.some(({ id }) => id === heard.id)) return { state, effects: [howItStands(state, heard)] };
    return {
      state: { ...state, asked: [...state.asked, heard] },
      effects: [append('asked', heard), howItStands(state, heard)],
    };
  },
  jobs: (state) => state.asked.filter((each) => !parcelOf(state, each)).map(({ id }) => `pack for ${id}`),
  fire(state, job) {
    const asked = state.asked.find(({ id }) => job === `pack for ${id}`);
    if (!asked) return { state, effects: [] };
    const after = { ...state, parcels: [...state.parcels, asked.parcel] };
    return { state: after, effects: [handOver(asked.parcel), howItStands(after, asked)] };
  },
};

/** Stored: the invoices that were sent. */
export const invoicing: Service<readonly Invoice[], DirectedMessage> = {
  open: ({ invoices = [] }) => ({ state: invoices as readonly Invoice[], effects: [] }),
  rows: (invoices) => invoices,
  receive(invoices, heard) {
    if (heard.kind !== 'send-invoice') return { state: invoices, effects: [] };
    const { order, invoice } = heard;
    const done = report(heard, { kind: 'note-invoiced', order });
    if (invoices.some((each) => each.order === order)) return { state: invoices, effects: [done] };
    return { state: [...invoices, invoice], effects: [post(invoice), done] };
  },
};
