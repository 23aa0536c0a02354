import type { Decider } from '../../events/decider.ts';
import type { DomainEvent } from '../../events/event.ts';
import type { Invoice as Posted } from './external-effects.ts';
import { percentOf } from './money.ts';

type Bill = Omit<Posted, 'tax'>;

/** The events that invoicing records. */
export type InvoiceEvent =
  | DomainEvent<'InvoiceOpened', Bill>
  /** Contains the tax rate of the day, so that a later rate does not change an invoice that was sent. */
  | DomainEvent<
      'InvoiceSent',
      { readonly order: number; readonly percent: number; readonly total: number; readonly tax: number }
    >;

export type InvoiceCommand =
  | (Bill & { readonly kind: 'open-invoice' })
  | { readonly kind: 'send-invoice'; readonly order: number; readonly percent: number };

export type InvoiceState =
  | { readonly status: 'none' }
  | (Bill & { readonly status: 'open' })
  | (Posted & { readonly status: 'sent' });

/** One invoice for each order, however often it is requested. */
export const invoiceDecider: Decider<InvoiceState, InvoiceCommand, InvoiceEvent> = {
  initialState: () => ({ status: 'none' }),

  decide(state, command) {
    if (command.kind === 'open-invoice') {
      const { order, user, total } = command;
      return state.status === 'none' ? [{ type: 'InvoiceOpened', data: { order, user, total } }] : [];
    }
    if (state.status !== 'open') return [];
    const { order, percent } = command;
    const { total } = state;
    return [{ type: 'InvoiceSent', data: { order, percent, total, tax: percentOf(total, percent) } }];
  },

  evolve(state, { type, data }) {
    if (type === 'InvoiceOpened') return { status: 'open', ...data };
    return state.status === 'open' ? { ...state, status: 'sent', tax: data.tax } : state;
  },
};
