import { append, type Append } from '../../../sim/index.ts';
import { percentOf } from './money.ts';

/**
 * The shop's effects on the outside world, which it cannot undo. The write to disk is the effect itself: a parcel was
 * sent if `shipping` has appended it under `parcels`, and an invoice was sent if `invoicing` has appended it under
 * `invoices`. An outcome counts these writes in the trace, for every architecture.
 */
export interface Parcel {
  readonly order: number;
  readonly item: string;
  readonly user: string;
  readonly address: string;
}

export interface Invoice {
  readonly order: number;
  readonly user: string;
  /** In cents, without tax. */
  readonly total: number;
  /** In cents. */
  readonly tax: number;
}

/** The effect of sending a parcel. */
export const sendParcel = (parcel: Parcel): Append => append('parcels', parcel);
/** The effect of sending an invoice. */
export const sendInvoice = (invoice: Invoice): Append => append('invoices', invoice);

export const parcelFor = (
  { order, item, user }: Omit<Parcel, 'address'>,
  { address }: Pick<Parcel, 'address'>,
): Parcel => ({ order, item, user, address });

export const invoiceFor = (
  { order, user, total }: Omit<Invoice, 'tax'>,
  { percent }: { readonly percent: number },
): Invoice => ({ order, user, total, tax: percentOf(total, percent) });
