import { persist, reply, type Disk } from '../../../sim/index.ts';
import type { DomainEvent, RecordedEvent } from '../../events/event.ts';
import { notMine } from '../domain/requests.ts';
import type { OrderRow, Progress, Rows, Table, UserRow } from '../domain/tables.ts';
import {
  noteProgress,
  knownFollowers,
  undelivered,
  type Facts,
  type Feed,
  type FeedMessage,
  type Followers,
} from '../feed.ts';
import type { Command, Service } from '../service-runtime.ts';
import type { ShopReply } from '../protocol.ts';

export type AnyRow = UserRow | OrderRow;

/** Sends the new content of a row to the readers. It is not a domain event, and not a source of truth. */
export type RowChanged<Of> = DomainEvent<'RowChanged', Of>;
export type Change<Of> = RecordedEvent<RowChanged<Of>>;

/** All rows at a position, for a reader that lacks changes that have been deleted. */
export interface Copy<Of = AnyRow> {
  readonly kind: 'copy';
  readonly rows: Rows<Of>;
  readonly position: number;
}

/** Progress that shipping or invoicing reports. */
export interface Note {
  readonly kind: 'note';
  readonly order: number;
  readonly progress: Progress;
  readonly correlationId: string;
}

export type TablesMessage = FeedMessage<RowChanged<AnyRow>> | Copy | Note;

/** Stored in one write, so that readers receive every change, and no change that was not made. */
export interface Tables<Of> {
  /** A row is overwritten: its old values are lost, and so is the reason for the change. */
  readonly rows: Rows<Of>;
  /** The changes that some follower may still lack. Changes that all followers have processed are deleted. */
  readonly outbox: readonly Change<Of>[];
  /** The position of the last change. */
  readonly position: number;
  /** The replies to requests that changed something, by request. */
  readonly replies: Readonly<Record<string, ShopReply>>;
}

export interface Writing<Of = AnyRow> {
  readonly tables: Tables<Of>;
  readonly followers: Followers;
}

/** The write side. It decides on commands, and sends its changes to the readers. It answers no queries. */
export function writeSide<Of extends AnyRow, Own extends Command>({
  write,
  note,
  tell,
}: Table<Of, Own>): Service<Writing<Of>, TablesMessage> {
  function change(
    { tables, followers }: Writing<Of>,
    key: string,
    row: Of,
    id: string,
    correlationId: string,
    done = {},
  ) {
    const position = tables.position + 1;
    const metadata = { id: `${id}.${position}`, causationId: id, correlationId };
    const changed: Change<Of> = {
      event: { type: 'RowChanged', data: row },
      metadata,
      stream: key,
      version: position,
      position,
    };
    const after: Tables<Of> = {
      rows: { ...tables.rows, [key]: row },
      outbox: [...stillWanted(tables.outbox, followers), changed],
      position,
      replies: { ...tables.replies, ...done },
    };
    return {
      state: { tables: after, followers },
      effects: [persist('tables', after)],
    };
  }

  return {
    open: (disk: Disk) => ({
      state: { tables: (disk['tables'] ?? emptyTables) as Tables<Of>, followers: knownFollowers(disk) },
      effects: [],
    }),
    rows: ({ tables }) => Object.values(tables.rows).map(tell),
    query: (state, query, from) => ({
      state,
      effects: [reply(from, { kind: 'refused', sentence: notMine(query) })],
    }),
    replyTo: ({ tables }, id) => tables.replies[id],
    handle(state, command, id) {
      const written = write(state.tables.rows, command as Own);
      if (typeof written === 'string')
        return { state, effects: [], reply: { kind: 'refused', sentence: written } };
      const done = { kind: 'done', position: state.tables.position + 1 } as const;
      return { ...change(state, written.key, written.row, id, id, { [id]: done }), reply: done };
    },
    receive(state, message, from) {
      if (message.kind === 'follow' || message.kind === 'taken') {
        const { followers, effects } = noteProgress(state.followers, from, message, feedOf(state.tables));
        const outbox = stillWanted(state.tables.outbox, followers);
        return { state: { tables: { ...state.tables, outbox }, followers }, effects };
      }
      const before = message.kind === 'note' && state.tables.rows[message.order];
      const row = before && note?.(before, message.progress);
      if (!row) return { state, effects: [] };
      return change(state, String(message.order), row, `note on ${message.order}`, message.correlationId);
    },
    outbox: ({ followers, tables }) => undelivered(followers, feedOf(tables)),
  };
}

const emptyTables: Tables<never> = { rows: {}, outbox: [], position: 0, replies: {} };

function stillWanted<Of>(outbox: readonly Change<Of>[], followers: Followers): readonly Change<Of>[] {
  const taken = Math.min(...Object.values(followers).map((after) => after ?? 0));
  return outbox.filter(({ position }) => position > taken);
}

/** The changes that a follower lacks, or all rows if some of these changes have been deleted. */
const feedOf = <Of extends AnyRow>({
  rows,
  outbox,
  position,
}: Tables<Of>): Feed<Facts<RowChanged<AnyRow>> | Copy> => ({
  last: position,
  lackedBy(after) {
    const first = outbox[0]?.position ?? position + 1;
    return after + 1 < first
      ? { kind: 'copy', rows, position }
      : { kind: 'facts', events: outbox.filter((change) => change.position > after) };
  },
});
