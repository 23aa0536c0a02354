import { persist, send, type Append, type Disk } from '../../../sim/index.ts';
import { unread, type Projected, type Projection } from '../../events/projection.ts';
import type { KnownUser } from '../architecture.ts';
import {
  handOver,
  invoiceFor,
  parcelFor,
  post,
  type Invoice,
  type Parcel,
} from '../domain/external-effects.ts';
import type { TaxRate } from '../domain/rows.ts';
import type { OrderRow, Progress } from '../domain/tables.ts';
import { subscriptions, type Following } from '../feed.ts';
import { ask, isAnswer, type Answer, type Letter, type Question, type Service } from '../service-runtime.ts';
import { listen } from './reader.ts';
import type { Note, RowChanged, TablesMessage } from './write-side.ts';

/** Work for one order. */
interface Job {
  readonly row: OrderRow;
  readonly correlationId: string;
}
type Jobs = Readonly<Record<string, Job>>;

export interface Working<Sent = unknown> {
  /** Stored: the orders with open work, according to the changes that it has read. */
  readonly following: Following<Jobs>;
  /** Stored: the parcels or invoices that were sent. */
  readonly sent: readonly Sent[];
  /**
   * The packed orders, and the addresses by order. They can be lost in a crash: the worker then packs and asks again.
   */
  readonly packed: readonly string[];
  readonly homes: Readonly<Record<string, KnownUser>>;
}

/** The part that differs between workers. */
interface WorkerRole<Sent extends { readonly order: number }> {
  /** The key on disk under which external effects are appended. Each append is one effect. */
  readonly key: string;
  /** Whether the row shows that there is work to do. */
  isOpen(row: OrderRow): boolean;
  /** The progress to report when the work begins, if it takes time. */
  readonly begun?: Progress;
  finish(row: OrderRow, home: KnownUser, rate: TaxRate | undefined): Sent | undefined;
  effect(sent: Sent): Append;
  says(sent: Sent): Progress;
}

/** Reads the changes of the orders, and carries out one external effect for each order that needs it. */
function worker<Sent extends { readonly order: number }>(
  role: WorkerRole<Sent>,
): Service<Working<Sent>, TablesMessage> {
  type Node = Working<Sent>;

  const open: Projection<Jobs, RowChanged<OrderRow>> = {
    initialView: () => ({}),
    project(jobs, { stream, event: { data: row }, metadata: { correlationId = '' } }) {
      if (role.isOpen(row)) return { ...jobs, [stream]: { row, correlationId } };
      return Object.fromEntries(Object.entries(jobs).filter(([key]) => key !== stream));
    },
  };

  const jobsIn = ({ following }: Node): Jobs => following.sources['orders']!.view;
  const sentFor = ({ sent }: Node, { row: { order } }: Job) => sent.find((each) => each.order === order);
  const mustPack = (node: Node, key: string) => role.begun !== undefined && !node.packed.includes(key);

  const noteOn = ({ row: { order }, correlationId }: Job, progress: Progress): Note => ({
    kind: 'note',
    order,
    progress,
    correlationId,
  });

  /**
   * Until the row shows that the work is done, the worker repeats its report, or asks for the row that is still
   * missing.
   */
  function letterFor(node: Node, key: string, job: Job): readonly Letter<Note | Question>[] {
    const sent = sentFor(node, job);
    if (sent) return [{ id: `${key} sent`, to: 'orders', message: noteOn(job, role.says(sent)) }];
    if (mustPack(node, key)) return [];
    const about = node.homes[key]
      ? (`tax ${node.homes[key].country}` as const)
      : (`user ${job.row.user}` as const);
    return [ask(`${key} ${about}`, about, job.correlationId)];
  }

  function learn(node: Node, { id, row }: Answer) {
    const [key] = id.split(' ') as [string];
    const job = jobsIn(node)[key];
    if (!job || row === null || sentFor(node, job)) return { state: node, effects: [] };
    const rate = 'percent' in row ? row : undefined;
    const home = rate ? node.homes[key] : (row as KnownUser);
    const sent = home && role.finish(job.row, home, rate);
    if (sent) return { state: { ...node, sent: [...node.sent, sent] }, effects: [role.effect(sent)] };
    return { state: { ...node, homes: { ...node.homes, ...(home && { [key]: home }) } }, effects: [] };
  }

  return {
    open: (disk: Disk) => ({
      state: {
        following: { sources: { orders: (disk['jobs'] ?? unread(open)) as Projected<Jobs> }, heard: [] },
        sent: (disk[role.key] ?? []) as readonly Sent[],
        packed: [],
        homes: {},
      },
      effects: [],
    }),

    receive(node, heard) {
      if (isAnswer(heard)) return learn(node, heard);
      if (heard.kind !== 'facts' && heard.kind !== 'copy') return { state: node, effects: [] };
      const { following, confirm } = listen(node.following, open, 'orders', heard);
      const state = { ...node, following };
      const fresh = Object.entries(jobsIn(state)).filter(([key]) => !Object.hasOwn(jobsIn(node), key));
      const { begun } = role;
      return {
        state,
        effects: [
          ...(following.sources['orders'] === node.following.sources['orders']
            ? []
            : [persist('jobs', following.sources['orders'])]),
          ...confirm,
          ...(begun ? fresh.map(([, job]) => send('orders', noteOn(job, begun))) : []),
        ],
      };
    },

    outbox: (node) => [
      ...subscriptions(node.following),
      ...Object.entries(jobsIn(node)).flatMap(([key, job]) => letterFor(node, key, job)),
    ],
    jobs: (node) =>
      Object.entries(jobsIn(node)).flatMap(([key, job]) =>
        mustPack(node, key) && !sentFor(node, job) ? [`pack ${key}`] : [],
      ),
    fire: (node, job) => ({
      state: { ...node, packed: [...node.packed, job.slice('pack '.length)] },
      effects: [],
    }),
  };
}

/** Asks for the address last, when the parcel is packed. */
export const shipping = worker<Parcel>({
  key: 'parcels',
  isOpen: ({ status }) => status === 'paid' || status === 'shipping',
  begun: { status: 'shipping' },
  finish: parcelFor,
  effect: handOver,
  says: () => ({ status: 'shipped' }),
});

export const invoicing = worker<Invoice>({
  key: 'invoices',
  isOpen: ({ status, tax }) => status !== 'placed' && tax === null,
  finish: (row, _, rate) => rate && invoiceFor(row, rate),
  effect: post,
  says: ({ tax }) => ({ tax }),
});
