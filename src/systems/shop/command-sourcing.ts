import type { NodeId } from '../../sim/index.ts';
import type { JournalEntry } from '../events/command-journal.ts';
import type { CommandEnvelope } from '../events/handle-command.ts';
import type { ShopArchitecture, ShopUserRecord, StoreDisplayContents } from './architecture.ts';
import { buildArchitecture, taxService } from './build-architecture.ts';
import { invoicing, shipping, type ShippingState } from './command-sourcing/shipping-and-invoicing.ts';
import {
  orderRuleVersions,
  userRuleVersions,
  type FulfillmentMessage,
  type OrderJournalCommand,
} from './command-sourcing/rules.ts';
import {
  journaledService,
  type JournaledState,
  type PendingOutgoingRequest,
} from './command-sourcing/service.ts';
import type { Invoice } from './domain/external-effects.ts';
import { orderRows } from './domain/orders.ts';
import { formatRecord } from './domain/rows.ts';
import { userRows } from './domain/users.ts';
import { isRowResponse, type RowResponse } from './service-runtime.ts';

/**
 * Command sourcing. Users and orders **store** every command in a journal before they execute it, including
 * the commands that they reject. Everything else is **derived** by replaying the journal: the rows, the
 * replies, and the pending requests to other services.
 *
 * Orders sends commands to shipping and invoicing, and records the responses of other services as commands.
 */
export const commandSourcing: ShopArchitecture = buildArchitecture({
  name: 'command-sourcing',
  services: {
    users: journaledService(userRuleVersions, { rowsOf: (users) => userRows(Object.values(users)) }),
    orders: journaledService(orderRuleVersions, {
      rowsOf: (orders) => orderRows(Object.values(orders)),
      toJournalCommand,
    }),
    shipping,
    invoicing,
    taxes: taxService,
  },
  stores,
});

/**
 * Translates a message from another service into a command for the journal. A response has the ID of its
 * request, and so does the command.
 */
function toJournalCommand(
  message: FulfillmentMessage | RowResponse,
  open: readonly PendingOutgoingRequest[],
): CommandEnvelope<OrderJournalCommand> | undefined {
  const { id, correlationId } = message;
  if (message.kind === 'report') return { id, correlationId, command: message.command };
  const { wanted } = open.find((each) => each.wanted.id === id) ?? {};
  if (!isRowResponse(message) || !wanted || !message.row) return undefined;
  const { order } = wanted;
  if ('percent' in message.row)
    return { id, correlationId, command: { kind: 'learn-rate', order, percent: message.row.percent } };
  const { address, country } = message.row as ShopUserRecord;
  return { id, correlationId, command: { kind: 'learn-address', order, address, country } };
}

function stores(node: NodeId, state: unknown): readonly StoreDisplayContents[] {
  if (node === 'taxes') return [];
  if (node === 'invoicing')
    return [{ name: 'invoices', kind: 'table', rows: (state as readonly Invoice[]).map(formatRecord) }];
  if (node === 'shipping') {
    const { asked, parcels } = state as ShippingState;
    return [
      { name: 'asked', kind: 'queue', rows: asked.map(({ id }) => id) },
      { name: 'parcels', kind: 'table', rows: parcels.map(formatRecord) },
    ];
  }
  const { journal, open, replies } = state as JournaledState<unknown, { readonly kind: string }>;
  const rows = journal.entries.map((entry) =>
    entryLine(entry, replies[entry.command.id]?.kind === 'rejected'),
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
  { position, command: { id, command }, rules }: JournalEntry<CommandEnvelope<{ readonly kind: string }>>,
  rejected: boolean,
): string {
  const { kind, customer: _, ...data } = command as typeof command & { readonly customer?: unknown };
  return `${position} ${kind}: ${formatRecord(data)} (${id}, rules ${rules})${rejected ? ', rejected' : ''}`;
}
