import type { Time } from '../../../sim/index.ts';
import { replay } from '../../events/command-journal.ts';
import { orderBook, userBook, type OrderRequest } from '../command-sourcing/rules.ts';
import { orders, type OrderEvent } from '../domain/orders.ts';
import { users, type UserCommand, type UserEvent } from '../domain/users.ts';
import { statesOf } from '../event-sourcing/log.ts';
import type { ShopRun } from '../run.ts';
import { eventsOf, journalOf, orderLines, userLines } from './recorded-logs.ts';

/** Users and orders at an earlier time, rebuilt only from the records of their owners. */
type RebuildResult =
  | {
      readonly kind: 'rebuilt';
      readonly users: readonly string[];
      readonly orders: readonly string[];
      /** The number of events or commands from which they were rebuilt. */
      readonly entries: number;
    }
  | { readonly kind: 'impossible'; readonly sentence: string };

type FinishedRun = Pick<ShopRun, 'architecture' | 'trace'>;

export function rebuild({ architecture, trace }: FinishedRun, upTo: Time): RebuildResult {
  switch (architecture.name) {
    case 'event-sourcing': {
      const userEvents = eventsOf<UserEvent>(trace, 'users', upTo);
      const orderEvents = eventsOf<OrderEvent>(trace, 'orders', upTo);
      return {
        kind: 'rebuilt',
        users: userLines([...statesOf(users, logOf(userEvents)).values()]),
        orders: orderLines([...statesOf(orders(1), logOf(orderEvents)).values()]),
        entries: userEvents.length + orderEvents.length,
      };
    }
    case 'command-sourcing': {
      const userJournal = journalOf<UserCommand>(trace, 'users', upTo);
      const orderJournal = journalOf<OrderRequest>(trace, 'orders', upTo);
      return {
        kind: 'rebuilt',
        users: userLines(Object.values(replay(userBook, userJournal).state)),
        orders: orderLines(Object.values(replay(orderBook, orderJournal).state)),
        entries: userJournal.entries.length + orderJournal.entries.length,
      };
    }
    case 'notification':
    case 'carried-state':
    case 'cqrs':
      return { kind: 'impossible', sentence: overwritten(upTo) };
  }
}

const logOf = <Event>(events: readonly Event[]) => ({ store: { events }, snapshots: {} });

const overwritten = (upTo: Time): string =>
  `The tables of users and orders contain only the present state. What they contained at ${upTo} ms has been overwritten, and no other record was kept.`;
