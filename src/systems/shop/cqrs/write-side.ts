import { persist, type Disk } from '../../../sim/index.ts';
import type { DomainEvent, RecordedEvent } from '../../events/event.ts';
import { userTable, type Rows, type UserRow } from '../domain/tables.ts';
import type { UserCommand } from '../domain/users.ts';
import {
  recordFollowerPosition,
  readFollowersFromDisk,
  pendingFeedMessages,
  type EventBatch,
  type Feed,
  type FeedMessage,
  type FollowerPositions,
} from '../catch-up-subscription.ts';
import type { Service } from '../service-runtime.ts';
import type { ShopReply } from '../protocol.ts';

/** Sends the new content of a row to the readers. It is not a domain event, and not a source of truth. */
export type RowChanged = DomainEvent<'RowChanged', UserRow>;
type RecordedRowChange = RecordedEvent<RowChanged>;

/** All rows at a position, for a reader that lacks changes that have been deleted. */
export interface TableSnapshot {
  readonly kind: 'snapshot';
  readonly rows: Rows<UserRow>;
  readonly position: number;
}

export type CqrsMessage = FeedMessage<RowChanged> | TableSnapshot;

/** Stored in one write, so that readers receive every change, and no change that was not made. */
export interface WriteSideTables {
  /** A row is overwritten: its old values are lost, and so is the reason for the change. */
  readonly rows: Rows<UserRow>;
  /** The changes that some follower may still lack. Changes that all followers have processed are deleted. */
  readonly outbox: readonly RecordedRowChange[];
  /** The position of the last change. */
  readonly position: number;
  /** The replies to requests that changed something, by request. */
  readonly replies: Readonly<Record<string, ShopReply>>;
}

export interface WriteSideState {
  readonly tables: WriteSideTables;
  readonly followers: FollowerPositions;
}

/**
 * The write side. It handles commands, and sends its changes to the readers through a transactional outbox.
 * It serves no queries.
 */
export const writeSide: Service<WriteSideState, CqrsMessage> = {
  open: (disk: Disk) => ({
    state: {
      tables: (disk['tables'] ?? emptyTables) as WriteSideTables,
      followers: readFollowersFromDisk(disk),
    },
    effects: [],
  }),
  cachedReply: ({ tables }, id) => tables.replies[id],
  handle(state, command, id) {
    const { tables, followers } = state;
    const written = userTable.write(tables.rows, command as UserCommand);
    if (typeof written === 'string')
      return { state, effects: [], reply: { kind: 'rejected', reason: written } };
    const { key, row } = written;
    const position = tables.position + 1;
    const reply = { kind: 'done', position } as const;
    const changed: RecordedRowChange = {
      event: { type: 'RowChanged', data: row },
      metadata: { id: `${id}.${position}`, causationId: id, correlationId: id },
      stream: key,
      version: position,
      position,
    };
    const after: WriteSideTables = {
      rows: { ...tables.rows, [key]: row },
      outbox: [...unacknowledged(tables.outbox, followers), changed],
      position,
      replies: { ...tables.replies, [id]: reply },
    };
    return { state: { tables: after, followers }, effects: [persist('tables', after)], reply };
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

const emptyTables: WriteSideTables = { rows: {}, outbox: [], position: 0, replies: {} };

function unacknowledged(
  outbox: readonly RecordedRowChange[],
  followers: FollowerPositions,
): readonly RecordedRowChange[] {
  const minAcked = Math.min(...Object.values(followers).map((after) => after ?? 0));
  return outbox.filter(({ position }) => position > minAcked);
}

/** The changes that a follower lacks, or all rows if some of these changes have been deleted. */
const feedOf = ({
  rows,
  outbox,
  position,
}: WriteSideTables): Feed<EventBatch<RowChanged> | TableSnapshot> => ({
  lastPosition: position,
  messageAfter(after) {
    const first = outbox[0]?.position ?? position + 1;
    return after + 1 < first
      ? { kind: 'snapshot', rows, position }
      : { kind: 'events', events: outbox.filter((change) => change.position > after) };
  },
});
