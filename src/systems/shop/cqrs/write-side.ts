import { persist, reply, type Disk } from '../../../sim/index.ts';
import type { DomainEvent, RecordedEvent } from '../../events/event.ts';
import { wrongServiceMessage } from '../domain/routing-and-rejections.ts';
import type { OrderRow, Rows, TableWriteRules, UserRow } from '../domain/tables.ts';
import {
  recordFollowerPosition,
  readFollowersFromDisk,
  pendingFeedMessages,
  type EventBatch,
  type Feed,
  type FeedMessage,
  type FollowerPositions,
} from '../catch-up-subscription.ts';
import type { ServiceCommand, Service } from '../service-runtime.ts';
import type { ShopReply } from '../protocol.ts';

export type AnyRow = UserRow | OrderRow;

/** Sends the new content of a row to the readers. It is not a domain event, and not a source of truth. */
export type RowChanged<RowType> = DomainEvent<'RowChanged', RowType>;
type RecordedRowChange<RowType> = RecordedEvent<RowChanged<RowType>>;

/** All rows at a position, for a reader that lacks changes that have been deleted. */
export interface TableSnapshot<RowType = AnyRow> {
  readonly kind: 'snapshot';
  readonly rows: Rows<RowType>;
  readonly position: number;
}

export type CqrsMessage = FeedMessage<RowChanged<AnyRow>> | TableSnapshot;

/** Stored in one write, so that readers receive every change, and no change that was not made. */
export interface WriteSideTables<RowType> {
  /** A row is overwritten: its old values are lost, and so is the reason for the change. */
  readonly rows: Rows<RowType>;
  /** The changes that some follower may still lack. Changes that all followers have processed are deleted. */
  readonly outbox: readonly RecordedRowChange<RowType>[];
  /** The position of the last change. */
  readonly position: number;
  /** The replies to requests that changed something, by request. */
  readonly replies: Readonly<Record<string, ShopReply>>;
}

export interface WriteSideState<RowType = AnyRow> {
  readonly tables: WriteSideTables<RowType>;
  readonly followers: FollowerPositions;
}

/**
 * The write side. It handles commands, and sends its changes to the readers through a transactional outbox.
 * It serves no queries.
 */
export function writeSide<RowType extends AnyRow, Command extends ServiceCommand>({
  write,
  toPublicRow,
}: TableWriteRules<RowType, Command>): Service<WriteSideState<RowType>, CqrsMessage> {
  function writeRow(
    { tables, followers }: WriteSideState<RowType>,
    key: string,
    row: RowType,
    id: string,
    correlationId: string,
    newReplies = {},
  ) {
    const position = tables.position + 1;
    const metadata = { id: `${id}.${position}`, causationId: id, correlationId };
    const changed: RecordedRowChange<RowType> = {
      event: { type: 'RowChanged', data: row },
      metadata,
      stream: key,
      version: position,
      position,
    };
    const after: WriteSideTables<RowType> = {
      rows: { ...tables.rows, [key]: row },
      outbox: [...unacknowledged(tables.outbox, followers), changed],
      position,
      replies: { ...tables.replies, ...newReplies },
    };
    return {
      state: { tables: after, followers },
      effects: [persist('tables', after)],
    };
  }

  return {
    open: (disk: Disk) => ({
      state: {
        tables: (disk['tables'] ?? emptyTables) as WriteSideTables<RowType>,
        followers: readFollowersFromDisk(disk),
      },
      effects: [],
    }),
    rows: ({ tables }) => Object.values(tables.rows).map(toPublicRow),
    query: (state, query, from) => ({
      state,
      effects: [reply(from, { kind: 'rejected', reason: wrongServiceMessage(query) })],
    }),
    cachedReply: ({ tables }, id) => tables.replies[id],
    handle(state, command, id) {
      const written = write(state.tables.rows, command as Command);
      if (typeof written === 'string')
        return { state, effects: [], reply: { kind: 'rejected', reason: written } };
      const done = { kind: 'done', position: state.tables.position + 1 } as const;
      return { ...writeRow(state, written.key, written.row, id, id, { [id]: done }), reply: done };
    },
    receive(state, message, from) {
      if (message.kind === 'subscribe' || message.kind === 'ack') {
        const { followers, effects } = recordFollowerPosition(
          state.followers,
          from,
          message,
          feedOf(state.tables),
        );
        const outbox = unacknowledged(state.tables.outbox, followers);
        return { state: { tables: { ...state.tables, outbox }, followers }, effects };
      }
      return { state, effects: [] };
    },
    outbox: ({ followers, tables }) => pendingFeedMessages(followers, feedOf(tables)),
  };
}

const emptyTables: WriteSideTables<never> = { rows: {}, outbox: [], position: 0, replies: {} };

function unacknowledged<RowType>(
  outbox: readonly RecordedRowChange<RowType>[],
  followers: FollowerPositions,
): readonly RecordedRowChange<RowType>[] {
  const minAcked = Math.min(...Object.values(followers).map((after) => after ?? 0));
  return outbox.filter(({ position }) => position > minAcked);
}

/** The changes that a follower lacks, or all rows if some of these changes have been deleted. */
const feedOf = <RowType extends AnyRow>({
  rows,
  outbox,
  position,
}: WriteSideTables<RowType>): Feed<EventBatch<RowChanged<AnyRow>> | TableSnapshot> => ({
  lastPosition: position,
  messageAfter(after) {
    const first = outbox[0]?.position ?? position + 1;
    return after + 1 < first
      ? { kind: 'snapshot', rows, position }
      : { kind: 'events', events: outbox.filter((change) => change.position > after) };
  },
});
