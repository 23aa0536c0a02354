import type { NodeId } from '../../sim/index.ts';
import type { JournalEntry } from '../events/command-journal.ts';
import type { Envelope } from '../events/handle.ts';
import type { Architecture, KnownUser, StoreView } from './architecture.ts';
import { build, taxes } from './build.ts';
import { invoicing, shipping, type Shipping } from './command-sourcing/receivers.ts';
import { orderBook, userBook, type DirectedMessage, type OrderRequest } from './command-sourcing/rules.ts';
import { journaled, type Journaled, type Open } from './command-sourcing/service.ts';
import type { Invoice } from './domain/external-effects.ts';
import { orderRows } from './domain/orders.ts';
import { recordLine } from './domain/rows.ts';
import { userRows } from './domain/users.ts';
import { isAnswer, type Answer } from './service-runtime.ts';

/**
 * Users and orders **store** every command in a journal before they execute it, including the commands that they
 * refuse.
 * Everything else is **derived** by replaying the journal: the rows, the replies, and the open requests to other
 * services.
 *
 * Orders tells shipping and invoicing what to do, and records the answers of other services as commands.
 */
export const commandSourcing: Architecture = build({
  name: 'command-sourcing',
  services: (release) => ({
    users: journaled(userBook, 1, { rowsOf: (users) => userRows(Object.values(users)) }),
    orders: journaled(orderBook, release, {
      rowsOf: (orders) => orderRows(Object.values(orders)),
      understand,
    }),
    shipping,
    invoicing,
    taxes,
  }),
  stores,
});

/**
 * Translates a message from another service into a command for the journal. The answer to a question has the id of the
 * question, and so does its command.
 */
function understand(
  heard: DirectedMessage | Answer,
  open: readonly Open[],
): Envelope<OrderRequest> | undefined {
  const { id, correlationId } = heard;
  if (heard.kind === 'report') return { id, correlationId, command: heard.command };
  const { wanted } = open.find((each) => each.wanted.id === id) ?? {};
  if (!isAnswer(heard) || !wanted || !heard.row) return undefined;
  const { order } = wanted;
  if ('percent' in heard.row)
    return { id, correlationId, command: { kind: 'learn-rate', order, percent: heard.row.percent } };
  const { address, country } = heard.row as KnownUser;
  return { id, correlationId, command: { kind: 'learn-address', order, address, country } };
}

function stores(node: NodeId, state: unknown): readonly StoreView[] {
  if (node === 'taxes') return [];
  if (node === 'invoicing')
    return [{ name: 'invoices', kind: 'table', rows: (state as readonly Invoice[]).map(recordLine) }];
  if (node === 'shipping') {
    const { asked, parcels } = state as Shipping;
    return [
      { name: 'asked', kind: 'queue', rows: asked.map(({ id }) => id) },
      { name: 'parcels', kind: 'table', rows: parcels.map(recordLine) },
    ];
  }
  const { journal, open, replies } = state as Journaled<unknown, { readonly kind: string }>;
  const rows = journal.entries.map((entry) =>
    entryLine(entry, replies[entry.command.id]?.kind === 'refused'),
  );
  return [
    { name: 'journal', kind: 'commands', rows },
    ...(open.length > 0
      ? [{ name: 'awaiting a response', kind: 'queue', rows: open.map(({ wanted }) => wanted.id) } as const]
      : []),
  ];
}

/** `3 pay-order: order 7 (ana/2, rules 1)` */
function entryLine(
  { position, command: { id, command }, rules }: JournalEntry<Envelope<{ readonly kind: string }>>,
  refused: boolean,
): string {
  const { kind, customer: _, ...data } = command as typeof command & { readonly customer?: unknown };
  return `${position} ${kind}: ${recordLine(data)} (${id}, rules ${rules})${refused ? ', refused' : ''}`;
}
