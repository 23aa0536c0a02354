import type { NodeId } from '../../sim/index.ts';
import type { ShopArchitecture, StoreDisplayContents } from './architecture.ts';
import { buildArchitecture, taxService } from './build-architecture.ts';
import { readModelService, type ReaderState } from './cqrs/reader.ts';
import { shippedOrdersReadModel, revenueReadModel, userListReadModel } from './cqrs/read-models.ts';
import { invoicing, shipping, type WorkerState } from './cqrs/fulfillment-workers.ts';
import { writeSide, type RecordedRowChange, type WriteSideState } from './cqrs/write-side.ts';
import { ownerByRequestKind } from './domain/routing-and-rejections.ts';
import { formatRecord } from './domain/rows.ts';
import { orderTable, userTable } from './domain/tables.ts';
import type { ServiceNodeState } from './service-runtime.ts';
import type { ShopRequest } from './protocol.ts';

const services = {
  users: writeSide(userTable),
  orders: writeSide(orderTable(1)),
  shipping,
  invoicing,
  taxes: taxService,
  'user-list': readModelService({ model: userListReadModel, sourceNode: 'users', serves: 'list-users' }),
  'order-list': readModelService({
    model: shippedOrdersReadModel,
    sourceNode: 'orders',
    serves: 'list-shipped',
  }),
  revenue: readModelService({ model: revenueReadModel, sourceNode: 'orders', serves: 'show-revenue' }),
};

const nodeFor: Readonly<Record<ShopRequest['kind'], NodeId>> = {
  ...ownerByRequestKind,
  'list-users': 'user-list',
  'list-shipped': 'order-list',
  'show-revenue': 'revenue',
};

/**
 * CQRS. Users and orders **store** rows, which are overwritten, and serve no queries. Read models are
 * **derived** from the row changes, on a separate node for each query, and can be rebuilt.
 */
export const cqrs: ShopArchitecture = {
  ...buildArchitecture({ name: 'cqrs', services, stores }),
  route: ({ kind }) => nodeFor[kind],
  answer: ({ kind }, node, state) =>
    state !== null && nodeFor[kind] === node
      ? linesOf(node, (state as ServiceNodeState<ReaderState>).state)
      : [],
};

function linesOf(node: NodeId, { following }: ReaderState): readonly string[] {
  const view = Object.values(following.sources)[0]!.view as never;
  if (node === 'user-list') return userListReadModel.lines(view);
  return node === 'revenue' ? revenueReadModel.lines(view) : shippedOrdersReadModel.lines(view);
}

function stores(node: NodeId, state: unknown): readonly StoreDisplayContents[] {
  switch (node) {
    case 'taxes':
      return [];
    case 'users':
    case 'orders': {
      const { rows, outbox } = (state as WriteSideState).tables;
      return [
        { name: node, kind: 'table', rows: Object.values(rows).map(formatRecord) },
        { name: 'outbox', kind: 'queue', rows: outbox.map(changeLine) },
      ];
    }
    case 'shipping':
    case 'invoicing': {
      const { sent, following } = state as WorkerState<object>;
      const { view, checkpoint } = following.sources['orders']!;
      const rows = Object.keys(view).map((order) => `order ${order}`);
      return [
        { name: 'done', kind: 'table', rows: sent.map(formatRecord) },
        { name: 'to do', kind: 'queue', rows, checkpoint },
      ];
    }
    default: {
      const { checkpoint } = Object.values((state as ReaderState).following.sources)[0]!;
      return [{ name: node, kind: 'view', rows: linesOf(node, state as ReaderState), checkpoint }];
    }
  }
}

const changeLine = ({ position, event }: RecordedRowChange<object>): string =>
  `${position}: ${formatRecord(event.data)}`;
