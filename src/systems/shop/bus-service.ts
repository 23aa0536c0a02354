import { append, persist, send, type Append, type NodeId } from '../../sim/index.ts';
import type { BusMessage } from '../events/bus/messages.ts';
import type { DomainEvent, NewEvent } from '../events/event.ts';
import { rowKeyOf, type RowKey, type ShopRow, type RowOf } from './domain/rows.ts';
import type { Rows, TableWriteRules } from './domain/tables.ts';
import {
  rowQueryMessage,
  isRowResponse,
  type ServiceCommand,
  type Service,
  type ServiceStep,
} from './service-runtime.ts';
import type { ShopReply } from './protocol.ts';

/**
 * How much data an event contains. A thin event says what happened, and to which row: a service that needs
 * more queries the owner every time. A fat event contains the new version of the row: its consumers keep a
 * copy, and query no other service.
 */
export type EventPayloadStyle = 'thin' | 'fat';

export type BusShopEvent = DomainEvent<Topic, { readonly rowKey: RowKey; readonly copy?: RowCopy }>;

interface RowCopy {
  readonly row: ShopRow;
  /** Increases with each change of the row, and shows which of two copies is newer. */
  readonly version: number;
}

const topicByCommand = {
  'create-user': 'UserCreated',
  'move-user': 'UserMoved',
  'place-order': 'OrderPlaced',
  'pay-order': 'OrderPaid',
} as const satisfies Record<ServiceCommand['kind'], string>;

type Topic = (typeof topicByCommand)[keyof typeof topicByCommand] | 'OrderShipped';

/**
 * The shop's effects on the outside world, which it cannot undo. The write to disk is the effect itself: a parcel was
 * sent if `shipping` has appended it under `parcels`.
 */
export interface Parcel {
  readonly order: number;
  readonly item: string;
  readonly user: string;
  readonly address: string;
}

export interface BusServiceState {
  /** Stored, in one write for each step, before anything is sent. */
  readonly tables: StoredState;
  /** Stored, with one write for each: the parcels that were sent. */
  readonly parcels: readonly Parcel[];
}

interface StoredState {
  /** The rows that it owns. */
  readonly rows: Rows<object>;
  readonly versions: Readonly<Record<string, number>>;
  /** Copies of rows that others own, as it last received them. */
  readonly copies: Readonly<Record<string, RowCopy>>;
  /** By the id of the command. */
  readonly replies: Readonly<Record<string, ShopReply>>;
  /** The ids of the events that it has acted on, or turned into a task. */
  readonly processedIds: readonly string[];
  readonly tasks: readonly Task[];
  /** The events that the bus hasn't acknowledged yet. */
  readonly outbox: readonly NewEvent<BusShopEvent>[];
}

/** Work for a paid order. */
interface Task {
  /** The id of the event that caused it. */
  readonly id: string;
  readonly order: number;
  /** The rows that owners have sent. */
  readonly fetchedRows: Readonly<Record<string, ShopRow>>;
}

interface BusServiceRole {
  /** For an owner. */
  readonly table?: TableWriteRules<object, ServiceCommand>;
  /** For a service that works on paid orders. */
  readonly onOrderPaid?: PaidOrderHandler;
}

/** The external effect for a paid order, or the first row that is missing for it. */
export type PaidOrderHandler = (
  order: `order ${number}`,
  lookUp: <Key extends RowKey>(rowKey: Key) => RowOf<Key> | undefined,
) => Append | RowKey;

/** Sends the parcel for a paid order, once the order and its user are known. */
export const shipPaidOrder: PaidOrderHandler = (orderKey, lookUp) => {
  const row = lookUp(orderKey);
  if (!row) return orderKey;
  const { order, item, user } = row;
  const customer = lookUp(`user ${user}`);
  if (!customer) return `user ${user}`;
  return append('parcels', { order, item, user, address: customer.address } satisfies Parcel);
};

const emptyState: StoredState = {
  rows: {},
  versions: {},
  copies: {},
  replies: {},
  processedIds: [],
  tasks: [],
  outbox: [],
};

/**
 * A service that stores rows, publishes their changes through a transactional outbox, and consumes events
 * from the bus.
 */
export function busService(
  self: NodeId,
  payloadStyle: EventPayloadStyle,
  { table, onOrderPaid }: BusServiceRole,
): Service<BusServiceState, BusMessage<BusShopEvent>> {
  const toPublicRow = (row: object): ShopRow => table?.toPublicRow(row) ?? (row as ShopRow);

  /** `ana/3.orders` is the id of the event that orders publishes because of ana's third request. */
  function publish(
    tables: StoredState,
    causationId: string,
    type: Topic,
    rowKey: RowKey,
    copy?: RowCopy,
  ): StoredState {
    const data = payloadStyle === 'fat' && copy ? { rowKey, copy } : { rowKey };
    const metadata = { id: `${causationId}.${self}`, causationId, correlationId: requestIdOf(causationId) };
    return { ...tables, outbox: [...tables.outbox, { event: { type, data }, metadata }] };
  }

  function write(
    tables: StoredState,
    key: string,
    row: object,
    causationId: string,
    type?: Topic,
  ): StoredState {
    const version = (tables.versions[key] ?? 0) + 1;
    const rows = { ...tables.rows, [key]: row };
    const after = { ...tables, rows, versions: { ...tables.versions, [key]: version } };
    return type
      ? publish(after, causationId, type, rowKeyOf(toPublicRow(row)), { row: toPublicRow(row), version })
      : after;
  }

  const runTask = ({ copies }: StoredState, { order, fetchedRows }: Task) =>
    onOrderPaid!(`order ${order}`, (rowKey) => (copies[rowKey]?.row ?? fetchedRows[rowKey]) as never);

  /**
   * Finishes the tasks for which no row is missing. The external effect comes first. After a crash directly after it,
   * the task is still open, but the parcel is recorded, and only the event has to be published.
   */
  function finishTasks(before: BusServiceState, changed: StoredState): ServiceStep<BusServiceState> {
    let { parcels } = before;
    let tables = changed;
    const effects: Append[] = [];
    for (const task of changed.tasks) {
      if (!parcels.some(({ order }) => order === task.order)) {
        const effect = runTask(tables, task);
        if (typeof effect === 'string') continue; // The key of a missing row.
        effects.push(effect);
        parcels = [...parcels, effect.record as Parcel];
      }
      const tasks = tables.tasks.filter((each) => each !== task);
      tables = publish({ ...tables, tasks }, task.id, 'OrderShipped', `order ${task.order}`);
    }
    return {
      state: { tables, parcels },
      effects: [...effects, ...(tables === before.tables ? [] : [persist('tables', tables)])],
    };
  }

  /** Events can arrive late, twice, and in any order. */
  function onEvent(
    tables: StoredState,
    { event: { type, data }, metadata: { id } }: NewEvent<BusShopEvent>,
  ): StoredState {
    const { rowKey, copy } = data;
    const isNewer = copy && copy.version > (tables.copies[rowKey]?.version ?? 0);
    const after = isNewer ? { ...tables, copies: { ...tables.copies, [rowKey]: copy } } : tables;
    if (tables.processedIds.includes(id) || (type !== 'OrderPaid' && type !== 'OrderShipped')) return after;
    const marked = { ...after, processedIds: [...tables.processedIds, id] };
    const order = Number(rowKey.slice('order '.length));
    if (onOrderPaid) return { ...marked, tasks: [...tables.tasks, { id, order, fetchedRows: {} }] };
    const row = table?.markShipped?.(tables.rows[order]!);
    return row ? write(marked, String(order), row, id) : marked;
  }

  return {
    open(disk) {
      const tables = (disk['tables'] ?? emptyState) as StoredState;
      const parcels = (disk['parcels'] ?? []) as readonly Parcel[];
      return finishTasks({ tables, parcels }, tables);
    },

    rows: ({ tables }) => Object.values(tables.rows).map(toPublicRow),

    ...(payloadStyle === 'fat' && {
      knowsUser: ({ tables }, user) => `user ${user}` in tables.copies,
    }),
    cachedReply: ({ tables }, id) => tables.replies[id],
    handle(state, command, id) {
      const written = table!.write(state.tables.rows, command);
      const isRejected = typeof written === 'string';
      const reply: ShopReply = isRejected ? { kind: 'rejected', reason: written } : { kind: 'done' };
      const tables = { ...state.tables, replies: { ...state.tables.replies, [id]: reply } };
      const after = isRejected
        ? tables
        : write(tables, written.key, written.row, id, topicByCommand[command.kind]);
      return { ...finishTasks(state, after), reply };
    },

    receive(state, message, from) {
      const { tables } = state;
      if (isRowResponse(message)) {
        const { id, rowKey, row } = message;
        const waitingTask = tables.tasks.find((task) => id === `${task.id} ${rowKey}`);
        if (!waitingTask || !row) return { state, effects: [] };
        const updated = { ...waitingTask, fetchedRows: { ...waitingTask.fetchedRows, [rowKey]: row } };
        const tasks = tables.tasks.map((task) => (task === waitingTask ? updated : task));
        return finishTasks(state, { ...tables, tasks });
      }
      if (message.kind === 'event') {
        const { delivery, metadata } = message;
        const { state: after, effects } = finishTasks(state, onEvent(tables, message));
        const ack = send(from, { kind: 'acknowledge', delivery, id: metadata.id } as const);
        return { state: after, effects: [...effects, ack] };
      }
      if (message.kind !== 'published') return { state, effects: [] };
      const outbox = tables.outbox.filter(({ metadata }) => metadata.id !== message.id);
      return finishTasks(state, outbox.length < tables.outbox.length ? { ...tables, outbox } : tables);
    },

    outbox: ({ tables }) => [
      ...tables.outbox.map((event) => ({
        id: event.metadata.id,
        to: 'bus',
        message: { kind: 'publish', ...event } as const,
      })),
      ...(payloadStyle === 'thin' ? tables.tasks : []).flatMap((task) => {
        const missing = runTask(tables, task);
        return typeof missing === 'string'
          ? [rowQueryMessage(`${task.id} ${missing}`, missing, requestIdOf(task.id))]
          : [];
      }),
    ],
  };
}

const requestIdOf = (causationId: string): string => causationId.split('.')[0]!;
