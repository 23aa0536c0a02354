import type { Projection } from '../../events/projection.ts';
import { sortByOrderNumber, formatRevenue, formatShippedOrder, formatUser } from '../domain/rows.ts';
import type { OrderRow, UserRow } from '../domain/tables.ts';
import type { RowChanged } from './write-side.ts';

/** A read model: a projection that serves one query, and the formatting of its result. */
export interface ReadModel<View, Row> {
  readonly projection: Projection<View, RowChanged<Row>>;
  lines(view: View): readonly string[];
}

type ByKey<Entry> = Readonly<Record<string, Entry>>;

/** Stores each entry under its key, so that a repeated row appears only once. */
const keyedProjection = <Row, Entry>(
  entryOf: (row: Row) => Entry | undefined,
): Projection<ByKey<Entry>, RowChanged<Row>> => ({
  initialView: () => ({}),
  project(view, { stream, event }) {
    const entry = entryOf(event.data);
    if (entry !== undefined) return { ...view, [stream]: entry };
    return Object.fromEntries(Object.entries(view).filter(([key]) => key !== stream));
  },
});

/** The addresses of the users, by key. */
export type UserAddresses = ByKey<UserAddress>;
type UserAddress = Pick<UserRow, 'user' | 'address' | 'country'>;

const addressOf = ({ user, address, country }: UserRow): UserAddress => ({ user, address, country });

export const userListReadModel: ReadModel<UserAddresses, UserRow> = {
  projection: keyedProjection((row) => (row.deleted ? undefined : addressOf(row))),
  lines: (view) => Object.values(view).map(formatUser),
};

/** Has a deliberate bug, which `simulateProjectionFix` corrects: deleted users stay in the list. */
export const userListIgnoringDeletes: ReadModel<UserAddresses, UserRow> = {
  ...userListReadModel,
  projection: keyedProjection(addressOf),
};

type Shipped = Pick<OrderRow, 'order' | 'item' | 'user'>;

export const shippedOrdersReadModel: ReadModel<ByKey<Shipped>, OrderRow> = {
  projection: keyedProjection(({ status, order, item, user }) =>
    status === 'shipped' ? { order, item, user } : undefined,
  ),
  lines: (view) => sortByOrderNumber(Object.values(view)).map(formatShippedOrder),
};

interface Billed {
  readonly order: number;
  readonly total: number;
  readonly tax: number;
}

export const revenueReadModel: ReadModel<ByKey<Billed>, OrderRow> = {
  projection: keyedProjection(({ order, total, tax }) => (tax === null ? undefined : { order, total, tax })),
  lines: (view) => formatRevenue(Object.values(view)),
};
