import type { Projection } from '../../events/projection.ts';
import { formatUser } from '../domain/rows.ts';
import type { UserRow } from '../domain/tables.ts';
import type { RowChanged } from './write-side.ts';

/** A read model: a projection that serves one query, and the formatting of its result. */
export interface ReadModel<View, Row> {
  readonly projection: Projection<View, RowChanged<Row>>;
  lines(view: View): readonly string[];
}

/** The addresses of the users, by key. */
export type UserAddresses = Readonly<Record<string, UserAddress>>;
type UserAddress = Pick<UserRow, 'user' | 'address' | 'country'>;

const addressOf = ({ user, address, country }: UserRow): UserAddress => ({ user, address, country });

export const userListReadModel: ReadModel<UserAddresses, UserRow> = {
  projection: {
    initialView: () => ({}),
    project: (view, { stream, event }) => ({ ...view, [stream]: addressOf(event.data) }),
  },
  lines: (view) => Object.values(view).map(formatUser),
};
