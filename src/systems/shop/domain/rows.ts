import type { ShopOrderRecord, ShopUserRecord } from '../architecture.ts';

/** A row as its owner sends it to others, whatever the owner stores. */
export type ShopRow = ShopUserRecord | PublicOrderRow;
type PublicOrderRow = ShopOrderRecord & { readonly shipped: boolean };

/** The key by which other services query a row: `user ana`, `order 7`. */
export type RowKey = `user ${string}` | `order ${number}`;

export type RowOf<Key extends RowKey> = Key extends `user ${string}` ? ShopUserRecord : PublicOrderRow;

export function rowKeyOf(row: ShopRow): RowKey {
  return 'address' in row ? `user ${row.user}` : `order ${row.order}`;
}
