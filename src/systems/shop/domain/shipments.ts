import type { Decider } from '../../events/decider.ts';
import type { DomainEvent } from '../../events/event.ts';
import type { Parcel } from './external-effects.ts';

type PackingRequest = Omit<Parcel, 'address'>;

/** The events that shipping records. */
export type ShipmentEvent =
  | DomainEvent<'PackingStarted', PackingRequest>
  | DomainEvent<'ParcelSent', { readonly order: number; readonly address: string }>;

export type ShipmentCommand =
  | (PackingRequest & { readonly kind: 'pack' })
  | { readonly kind: 'send-parcel'; readonly order: number; readonly address: string };

export type Shipment =
  | { readonly status: 'none' }
  | (PackingRequest & { readonly status: 'packing' })
  | (Parcel & { readonly status: 'sent' });

/** One parcel for each order, however often it is requested. */
export const shipmentDecider: Decider<Shipment, ShipmentCommand, ShipmentEvent> = {
  initialState: () => ({ status: 'none' }),

  decide(state, command) {
    if (command.kind === 'pack') {
      const { order, item, user } = command;
      return state.status === 'none' ? [{ type: 'PackingStarted', data: { order, item, user } }] : [];
    }
    const { order, address } = command;
    return state.status === 'packing' ? [{ type: 'ParcelSent', data: { order, address } }] : [];
  },

  evolve(state, { type, data }) {
    if (type === 'PackingStarted') return { status: 'packing', ...data };
    return state.status === 'packing' ? { ...state, status: 'sent', address: data.address } : state;
  },
};
