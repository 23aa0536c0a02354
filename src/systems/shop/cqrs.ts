import type { NodeId } from '../../sim/index.ts';
import type { Architecture, ShopOptions, ShopSystem, StoreView } from './architecture.ts';
import { build, systemOf, taxes } from './build.ts';
import { reader, type Reading } from './cqrs/reader.ts';
import { orderList, revenue, userList } from './cqrs/views.ts';
import { invoicing, shipping, type Working } from './cqrs/worker.ts';
import { writeSide, type Change, type Writing } from './cqrs/write-side.ts';
import { owners } from './domain/requests.ts';
import { recordLine } from './domain/rows.ts';
import { orderTable, userTable } from './domain/tables.ts';
import type { Running } from './service-runtime.ts';
import type { Release, ShopRequest } from './protocol.ts';

const list = { model: orderList, of: 'orders', answers: 'list-shipped' } as const;

const servicesOf = (release: Release) => ({
  users: writeSide(userTable),
  orders: writeSide(orderTable(release)),
  shipping,
  invoicing,
  taxes,
  'user-list': reader({ model: userList, of: 'users', answers: 'list-users' }),
  'order-list': reader(list),
  revenue: reader({ model: revenue, of: 'orders', answers: 'show-revenue' }),
});

const nodeFor: Readonly<Record<ShopRequest['kind'], NodeId>> = {
  ...owners,
  'list-users': 'user-list',
  'list-shipped': 'order-list',
  'show-revenue': 'revenue',
};

/**
 * Users and orders **store** rows, which are overwritten, and answer no queries.
 * Views are **derived** from the changes of the rows, on a separate node for each query, and can be rebuilt.
 */
export const cqrs: Architecture = {
  ...build({ name: 'cqrs', services: servicesOf, stores }),
  route: ({ kind }) => nodeFor[kind],
  readers: ({ kind }) => [nodeFor[kind]],
  answer: ({ kind }, node, state) =>
    state !== null && nodeFor[kind] === node ? linesOf(node, (state as Running<Reading>).state) : [],
};

/** Includes a second `order-list` on standby. `fire join of order-list-2` starts it. */
export const cqrsWithSpare = ({ release = 1, faults }: ShopOptions = {}): ShopSystem =>
  systemOf({
    services: { ...servicesOf(release), 'order-list-2': reader({ ...list, joins: false }) },
    faults,
  });

function linesOf(node: NodeId, { following }: Reading): readonly string[] {
  const view = Object.values(following.sources)[0]!.view as never;
  if (node === 'user-list') return userList.lines(view);
  return node === 'revenue' ? revenue.lines(view) : orderList.lines(view);
}

function stores(node: NodeId, state: unknown): readonly StoreView[] {
  switch (node) {
    case 'taxes':
      return [];
    case 'users':
    case 'orders': {
      const { rows, outbox } = (state as Writing).tables;
      return [
        { name: node, kind: 'table', rows: Object.values(rows).map(recordLine) },
        { name: 'outbox', kind: 'queue', rows: outbox.map(changeLine) },
      ];
    }
    case 'shipping':
    case 'invoicing': {
      const { sent, following } = state as Working<object>;
      const { view, checkpoint } = following.sources['orders']!;
      const rows = Object.keys(view).map((order) => `order ${order}`);
      return [
        { name: 'done', kind: 'table', rows: sent.map(recordLine) },
        { name: 'to do', kind: 'queue', rows, checkpoint },
      ];
    }
    default: {
      const { checkpoint } = Object.values((state as Reading).following.sources)[0]!;
      return [{ name: node, kind: 'view', rows: linesOf(node, state as Reading), checkpoint }];
    }
  }
}

const changeLine = ({ position, event }: Change<object>): string => `${position}: ${recordLine(event.data)}`;
