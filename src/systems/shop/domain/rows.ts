import type { Country } from '../protocol.ts';

export interface UserRow {
  readonly user: string;
  readonly address: string;
  readonly country: Country;
}

interface PublicOrderRow {
  readonly order: number;
  readonly item: string;
  readonly user: string;
  /** In cents, as the orders service calculated it when the order was placed. */
  readonly total: number;
  readonly paid: boolean;
  readonly shipped: boolean;
}

/** A row as its owner sends it to others, whatever the owner stores. */
export type ShopRow = UserRow | PublicOrderRow;

/** The key by which other services query a row: `user ana`, `order 7`. */
export type RowKey = `user ${string}` | `order ${number}`;

export type RowOf<Key extends RowKey> = Key extends `user ${string}` ? UserRow : PublicOrderRow;

export function rowKeyOf(row: ShopRow): RowKey {
  return 'address' in row ? `user ${row.user}` : `order ${row.order}`;
}
