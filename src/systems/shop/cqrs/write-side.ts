import { persist, send, type NodeId } from '../../../sim/index.ts';
import type { DomainEvent, RecordedEvent } from '../../events/event.ts';
import { userTable, type Rows, type UserCommand } from '../domain/tables.ts';
import type { UserRow } from '../domain/rows.ts';
import type { Service, UnacknowledgedMessage } from '../service-runtime.ts';
import type { ShopReply } from '../protocol.ts';

/** Sends the new content of a row to the readers. It is not a domain event, and not a source of truth. */
export type RowChanged = DomainEvent<'RowChanged', UserRow>;
type RecordedRowChange = RecordedEvent<RowChanged>;

/** All rows at a position, for a reader that lacks changes that have been deleted. */
interface TableSnapshot {
  readonly kind: 'snapshot';
  readonly rows: Rows<UserRow>;
  readonly position: number;
}

/** A catch-up subscription: an owner sends its records directly to its followers, without a broker. */
export type CqrsMessage = SubscribeMessage | FeedAck | EventBatch | TableSnapshot;

/**
 * From a follower that has started: it has read up to a position. The owner always responds, so that the
 * follower can stop retrying.
 */
interface SubscribeMessage {
  readonly kind: 'subscribe';
  readonly after: number;
}

/** A follower's acknowledgment of a batch: the position that it has reached. */
interface FeedAck {
  readonly kind: 'ack';
  readonly position: number;
  /** The request that caused the last of these events. */
  readonly correlationId: string | null;
}

/** A batch of recorded events. An empty batch requests the follower's position. */
interface EventBatch {
  readonly kind: 'events';
  readonly events: readonly RecordedRowChange[];
}

/**
 * Follower → its position, or null if unknown. The names are persisted: if the owner lost them in a crash,
 * the followers would receive nothing more, and couldn't distinguish that from a quiet period. The positions
 * aren't. Each follower reports its own, so that its checkpoint is stored in only one place.
 */
type FollowerPositions = Readonly<Record<NodeId, number | null>>;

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
  open: (disk) => ({
    state: {
      tables: (disk['tables'] ?? emptyTables) as WriteSideTables,
      followers: Object.fromEntries(((disk['followers'] ?? []) as NodeId[]).map((name) => [name, null])),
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
    if (message.kind !== 'subscribe' && message.kind !== 'ack') return { state, effects: [] };
    const { followers, effects } = recordFollowerPosition(state, from, message);
    const outbox = unacknowledged(state.tables.outbox, followers);
    return { state: { tables: { ...state.tables, outbox }, followers }, effects };
  },
  // The events that each follower is missing, or a request for its position.
  outbox: ({ followers, tables }) =>
    Object.entries(followers).flatMap(([to, after]): UnacknowledgedMessage<CqrsMessage>[] => {
      if (after === null) return [{ id: `position of ${to}`, to, message: { kind: 'events', events: [] } }];
      return after < tables.position
        ? [{ id: `${tables.position} for ${to}`, to, message: messageAfter(tables, after) }]
        : [];
    }),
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
function messageAfter({ rows, outbox, position }: WriteSideTables, after: number): CqrsMessage {
  const first = outbox[0]?.position ?? position + 1;
  return after + 1 < first
    ? { kind: 'snapshot', rows, position }
    : { kind: 'events', events: outbox.filter((change) => change.position > after) };
}

/** Records the position that a follower reports. An old report that arrives after a newer one changes nothing. */
function recordFollowerPosition(
  { tables, followers }: WriteSideState,
  follower: NodeId,
  message: SubscribeMessage | FeedAck,
) {
  const previous = followers[follower] ?? null;
  if (message.kind === 'ack')
    return {
      followers: { ...followers, [follower]: Math.max(message.position, previous ?? 0) },
      effects: [],
    };
  const { after } = message;
  const updated = { ...followers, [follower]: after };
  // The runtime sends what's new in the outbox. A follower that was already behind has an old entry there.
  const isNewInOutbox = after < tables.position && (previous === null || previous === tables.position);
  return {
    followers: updated,
    effects: [
      ...(Object.hasOwn(followers, follower) ? [] : [persist('followers', Object.keys(updated))]),
      ...(isNewInOutbox ? [] : [send(follower, messageAfter(tables, after))]),
    ],
  };
}
