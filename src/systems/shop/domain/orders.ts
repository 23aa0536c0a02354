import type { ShopUserRecord } from '../architecture.ts';
import type { Country, ShopCommand } from '../protocol.ts';

/** A customer, as the users service knows them. */
export type Customer =
  | { readonly kind: 'unknown' }
  | { readonly kind: 'active'; readonly address: string; readonly country: Country };

export const customerFromUserRow = (row: ShopUserRecord | null | undefined): Customer =>
  row ? { kind: 'active', address: row.address, country: row.country } : { kind: 'unknown' };

export type OrderCommand =
  /** The command contains the customer, because a table's rules can't query another service. */
  | (Extract<ShopCommand, { readonly kind: 'place-order' }> & { readonly customer: Customer })
  | Extract<ShopCommand, { readonly kind: 'pay-order' }>;
