import type { ServiceCommand } from '../service-runtime.ts';
import { totalOf } from '../protocol.ts';
import type { ShopRow, UserRow } from './rows.ts';

/**
 * The rules of a table, for shops whose owners store rows. The old values of a row are lost, and so is the reason for a
 * change.
 */
export interface TableWriteRules<RowType, Command extends ServiceCommand> {
  /** The row to write, or the reason why the command is rejected. */
  write(rows: Rows<RowType>, command: Command): { readonly key: string; readonly row: RowType } | string;
  /** The row after shipping has reported its parcel; undefined if that is not new. */
  markShipped?(row: RowType): RowType | undefined;
  /** The row as other services see it. */
  toPublicRow(row: RowType): ShopRow;
}

export type Rows<RowType> = Readonly<Record<string, RowType>>;

export type UserCommand = Extract<ServiceCommand, { readonly kind: 'create-user' | 'move-user' }>;

export interface OrderRow {
  readonly order: number;
  readonly item: string;
  readonly user: string;
  /** In cents, after the discount, without tax. */
  readonly total: number;
  readonly status: 'placed' | 'paid' | 'shipped';
}

export const userTable: TableWriteRules<UserRow, UserCommand> = {
  write(rows, command) {
    const { user: key } = command;
    const before = Object.hasOwn(rows, key) ? rows[key] : undefined;
    if (command.kind === 'create-user') {
      const { address, country } = command;
      return before ? `The name ${key} is taken.` : { key, row: { user: key, address, country } };
    }
    if (before === undefined) return `There is no user ${key}.`;
    return { key, row: { ...before, address: command.address } };
  },
  toPublicRow: (row) => row,
};

export const orderTable: TableWriteRules<OrderRow, Exclude<ServiceCommand, UserCommand>> = {
  write(rows, command) {
    const { order } = command;
    const key = String(order);
    const before = Object.hasOwn(rows, key) ? rows[key] : undefined;
    if (command.kind === 'pay-order') {
      if (before === undefined) return `There is no order ${order}.`;
      return before.status === 'placed'
        ? { key, row: { ...before, status: 'paid' } }
        : `Order ${order} is already paid.`;
    }
    if (before) return `Order ${order} already exists.`;
    const { item, user, cents, isKnownUser } = command;
    if (!isKnownUser) return `There is no user ${user}.`;
    return { key, row: { order, item, user, total: totalOf(2, cents), status: 'placed' } };
  },
  markShipped: (row) => (row.status === 'shipped' ? undefined : { ...row, status: 'shipped' }),
  toPublicRow: ({ order, item, user, total, status }) => ({
    order,
    item,
    user,
    total,
    paid: status !== 'placed',
    shipped: status === 'shipped',
  }),
};
