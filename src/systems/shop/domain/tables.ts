import type { ShopUserRecord } from '../architecture.ts';
import type { ServiceCommand } from '../service-runtime.ts';
import { totalOf, type Release } from '../protocol.ts';
import {
  nameTakenMessage,
  noSuchOrderMessage,
  noSuchUserMessage,
  orderExistsMessage,
  alreadyPaidMessage,
} from './routing-and-rejections.ts';
import type { ShopRow } from './rows.ts';
import type { UserCommand } from './users.ts';

/**
 * The rules of a table, for shops whose owners store rows. The old values of a row are lost, and so is the reason for a
 * change.
 */
export interface TableWriteRules<RowType, Command extends ServiceCommand> {
  /** The row to write, or the reason why the command is rejected. */
  write(rows: Rows<RowType>, command: Command): { readonly key: string; readonly row: RowType } | string;
  /** The row with the progress that shipping reports; undefined if it is not new. */
  applyProgress?(row: RowType, progress: FulfillmentProgress): RowType | undefined;
  /** The row as other services see it. */
  toPublicRow(row: RowType): ShopRow;
}

export type Rows<RowType> = Readonly<Record<string, RowType>>;

export type UserRow = ShopUserRecord;

export interface OrderRow {
  readonly order: number;
  readonly item: string;
  readonly user: string;
  /** In cents, after the discount, without tax. */
  readonly total: number;
  readonly status: 'placed' | 'paid' | 'shipping' | 'shipped';
}

/** The progress of shipping. */
type FulfillmentProgress = Pick<OrderRow, 'status'>;

export const userTable: TableWriteRules<UserRow, UserCommand> = {
  write(rows, command) {
    const { user: key } = command;
    const before = Object.hasOwn(rows, key) ? rows[key] : undefined;
    if (command.kind === 'create-user') {
      const { address, country } = command;
      return before ? nameTakenMessage(key) : { key, row: { user: key, address, country } };
    }
    if (before === undefined) return noSuchUserMessage(key);
    return { key, row: { ...before, address: command.address } };
  },
  toPublicRow: (row) => row,
};

const statusOrder = ['placed', 'paid', 'shipping', 'shipped'];

export const orderTable = (
  release: Release,
): TableWriteRules<OrderRow, Exclude<ServiceCommand, UserCommand>> => ({
  write(rows, command) {
    const { order } = command;
    const key = String(order);
    const before = Object.hasOwn(rows, key) ? rows[key] : undefined;
    if (command.kind === 'pay-order') {
      if (before === undefined) return noSuchOrderMessage(order);
      return before.status === 'placed'
        ? { key, row: { ...before, status: 'paid' } }
        : alreadyPaidMessage(order);
    }
    if (before) return orderExistsMessage(order);
    const { item, user, cents, customer } = command;
    if (customer.kind !== 'active') return noSuchUserMessage(user);
    return { key, row: { order, item, user, total: totalOf(release, cents), status: 'placed' } };
  },
  /** A stale report that arrives after a newer one changes nothing. */
  applyProgress(row, progress) {
    return statusOrder.indexOf(progress.status) > statusOrder.indexOf(row.status)
      ? { ...row, status: progress.status }
      : undefined;
  },
  toPublicRow: ({ order, item, user, total, status }) => ({
    order,
    item,
    user,
    total,
    paid: status !== 'placed',
    shipped: status === 'shipped',
  }),
});
