import { note, persist, send, type Append, type NodeId } from '../../../sim/index.ts';
import type { BusMessage } from '../../events/bus/messages.ts';
import type { DomainEvent, NewEvent } from '../../events/event.ts';
import type { Invoice, Parcel } from '../domain/external-effects.ts';
import { customerOf } from '../domain/orders.ts';
import { refer, type Reference, type Row, type RowOf, type TaxRate } from '../domain/rows.ts';
import type { Rows, Table, UserRow } from '../domain/tables.ts';
import { ask, isAnswer, type Command, type Service, type Step } from '../service-runtime.ts';
import type { ShopReply } from '../protocol.ts';

/**
 * How much data an event contains. A thin event says what happened, and to which row: a service that needs more asks
 * the owner every time. A fat event contains the new version of the row: its receivers keep a copy, and ask no other
 * service.
 */
export type Detail = 'thin' | 'fat';

export type ShopEvent = DomainEvent<Topic, { readonly about: Reference; readonly copy?: Copy }>;

interface Copy {
  readonly row: Row;
  /** Increases with each change of the row, and shows which of two copies is newer. */
  readonly version: number;
}

const changes = {
  'create-user': 'UserCreated',
  'move-user': 'UserMoved',
  'delete-user': 'UserDeleted',
  'place-order': 'OrderPlaced',
  'pay-order': 'OrderPaid',
} as const satisfies Record<Command['kind'], string>;

export const topics = [...Object.values(changes), 'OrderShipped', 'OrderInvoiced', 'TaxRateSet'] as const;
type Topic = (typeof topics)[number];

export interface Member {
  /** Stored, in one write for each step, before anything is sent. */
  readonly kept: Kept;
  /** Stored, with one write for each: the parcels or invoices that were sent. */
  readonly sent: readonly Sent[];
}

interface Kept {
  /** The rows that it owns. */
  readonly rows: Rows<object>;
  readonly versions: Readonly<Record<string, number>>;
  /** Copies of rows that others own, as it last received them. */
  readonly copies: Readonly<Record<string, Copy>>;
  /** By the id of the command. */
  readonly replies: Readonly<Record<string, ShopReply>>;
  /** The ids of the events that it has acted on, or turned into a task. */
  readonly heard: readonly string[];
  readonly tasks: readonly Task[];
  /** The events that the bus has not confirmed yet. */
  readonly outbox: readonly NewEvent<ShopEvent>[];
}

/** Work for a paid order. */
interface Task {
  /** The id of the event that caused it. */
  readonly id: string;
  readonly order: number;
  /** The rows that owners have sent. */
  readonly answers: Readonly<Record<string, Row>>;
}

type Sent = Parcel | Invoice;

interface Role {
  /** For an owner. */
  readonly table?: Table<object, Command>;
  /** The rows that exist from the start. */
  readonly first?: readonly TaxRate[];
  /** For a service that works on paid orders. */
  readonly work?: Work;
  /** The event to publish when the work is done. */
  readonly tells?: Topic;
}

/** The external effect for a paid order, or the first row that is missing for it. */
export type Work = (
  order: `order ${number}`,
  look: <About extends Reference>(about: About) => RowOf<About> | undefined,
) => Append | Reference;

const nothing: Kept = { rows: {}, versions: {}, copies: {}, replies: {}, heard: [], tasks: [], outbox: [] };

export function member(
  self: NodeId,
  detail: Detail,
  { table, first = [], work, tells }: Role,
): Service<Member, BusMessage<ShopEvent>> {
  const tell = (row: object): Row => table?.tell(row) ?? (row as Row);

  /** `ana/3.orders` is the id of the event that orders publishes because of ana's third request. */
  function publish(kept: Kept, cause: string, type: Topic, about: Reference, copy?: Copy): Kept {
    const data = detail === 'fat' && copy ? { about, copy } : { about };
    const metadata = { id: `${cause}.${self}`, causationId: cause, correlationId: requestOf(cause) };
    return { ...kept, outbox: [...kept.outbox, { event: { type, data }, metadata }] };
  }

  function write(kept: Kept, key: string, row: object, cause: string, type?: Topic): Kept {
    const version = (kept.versions[key] ?? 0) + 1;
    const rows = { ...kept.rows, [key]: row };
    const after = { ...kept, rows, versions: { ...kept.versions, [key]: version } };
    return type ? publish(after, cause, type, refer(tell(row)), { row: tell(row), version }) : after;
  }

  const workOn = ({ copies }: Kept, { order, answers }: Task) =>
    work!(`order ${order}`, (about) => (copies[about]?.row ?? answers[about]) as never);

  /**
   * Finishes the tasks for which no row is missing. The external effect comes first. After a crash directly after it,
   * the task is still open, but the parcel is recorded, and only the event has to be published.
   */
  function settle(before: Member, changed: Kept): Step<Member> {
    let { sent } = before;
    let kept = changed;
    const effects: Append[] = [];
    for (const task of changed.tasks) {
      if (!sent.some(({ order }) => order === task.order)) {
        const effect = workOn(kept, task);
        if (typeof effect === 'string') continue;
        effects.push(effect);
        sent = [...sent, effect.record as Sent];
      }
      const tasks = kept.tasks.filter((each) => each !== task);
      kept = publish({ ...kept, tasks }, task.id, tells!, `order ${task.order}`);
    }
    return {
      state: { kept, sent },
      effects: [...effects, ...(kept === before.kept ? [] : [persist('tables', kept)])],
    };
  }

  /** Events can arrive late, twice, and in any order. */
  function onEvent(kept: Kept, { event: { type, data }, metadata: { id } }: NewEvent<ShopEvent>): Kept {
    const { about, copy } = data;
    const isNewer = copy && copy.version > (kept.copies[about]?.version ?? 0);
    const after = isNewer ? { ...kept, copies: { ...kept.copies, [about]: copy } } : kept;
    if (kept.heard.includes(id) || (type !== 'OrderPaid' && type !== 'OrderShipped')) return after;
    const heard = { ...after, heard: [...kept.heard, id] };
    const order = Number(about.slice('order '.length));
    if (work) return { ...heard, tasks: [...kept.tasks, { id, order, answers: {} }] };
    const row = table?.note?.(kept.rows[order]!, { status: 'shipped' });
    return row ? write(heard, String(order), row, id) : heard;
  }

  return {
    open(disk) {
      const fresh = first.reduce(
        (kept, row) => write(kept, row.country, row, `start.${row.country}`, 'TaxRateSet'),
        nothing,
      );
      const kept = (disk['tables'] ?? fresh) as Kept;
      const sent = (disk['parcels'] ?? disk['invoices'] ?? []) as readonly Sent[];
      return settle({ kept, sent }, kept);
    },

    rows: ({ kept, sent }) => (work ? (sent as readonly Invoice[]) : Object.values(kept.rows).map(tell)),

    ...(detail === 'fat' && {
      customer: ({ kept }, user) => customerOf(kept.copies[`user ${user}`]?.row as UserRow | undefined),
    }),
    replyTo: ({ kept }, id) => kept.replies[id],
    handle(state, command, id) {
      const written = table!.write(state.kept.rows, command);
      const isRefused = typeof written === 'string';
      const reply: ShopReply = isRefused ? { kind: 'refused', sentence: written } : { kind: 'done' };
      const kept = { ...state.kept, replies: { ...state.kept.replies, [id]: reply } };
      const after = isRefused ? kept : write(kept, written.key, written.row, id, changes[command.kind]);
      return { ...settle(state, after), reply };
    },

    receive(state, message, from) {
      const { kept } = state;
      if (isAnswer(message)) {
        const { id, about, row } = message;
        const asked = kept.tasks.find((task) => id === `${task.id} ${about}`);
        if (!asked || !row) return { state, effects: [] };
        const answered = { ...asked, answers: { ...asked.answers, [about]: row } };
        const tasks = kept.tasks.map((task) => (task === asked ? answered : task));
        return settle(state, { ...kept, tasks });
      }
      if (message.kind === 'event') {
        const { delivery, metadata } = message;
        const { state: after, effects } = settle(state, onEvent(kept, message));
        const taken = send(from, { kind: 'acknowledge', delivery, id: metadata.id } as const);
        return { state: after, effects: [...effects, taken] };
      }
      if (message.kind !== 'published' && message.kind !== 'rejected') return { state, effects: [] };
      const outbox = kept.outbox.filter(({ metadata }) => metadata.id !== message.id);
      const step = settle(state, outbox.length < kept.outbox.length ? { ...kept, outbox } : kept);
      return message.kind === 'published'
        ? step
        : { ...step, effects: [...step.effects, note(message.sentence)] };
    },

    outbox: ({ kept }) => [
      ...kept.outbox.map((event) => ({
        id: event.metadata.id,
        to: 'bus',
        message: { kind: 'publish', ...event } as const,
      })),
      ...(detail === 'thin' ? kept.tasks : []).flatMap((task) => {
        const missing = workOn(kept, task);
        return typeof missing === 'string' ? [ask(`${task.id} ${missing}`, missing, requestOf(task.id))] : [];
      }),
    ],
  };
}

const requestOf = (cause: string): string => cause.split('.')[0]!;
