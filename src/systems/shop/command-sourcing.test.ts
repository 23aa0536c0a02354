import { describe, expect, it } from 'vitest';
import { replay } from '../events/command-journal.ts';
import { commandSourcing } from './command-sourcing.ts';
import { orderRuleVersions, type EntitiesByKey, type OrderJournalCommand } from './command-sourcing/rules.ts';
import { recoverFromJournal, type JournaledState } from './command-sourcing/service.ts';
import type { OrderState } from './domain/orders.ts';
import { recordedJournal } from './replay/recorded-logs.ts';
import { lastStateByNode } from './outcome/state-history.ts';
import { runShop } from './run.ts';
import type { ServiceNodeState } from './service-runtime.ts';
import { violationsOf, shortWorkload, randomFaultScript } from './testing.ts';

const { nodes } = commandSourcing.system();

const ordersIn = (trace: Parameters<typeof lastStateByNode>[0]) =>
  lastStateByNode(trace).get('orders') as ServiceNodeState<
    JournaledState<EntitiesByKey<OrderState>, OrderJournalCommand>
  > | null;

describe('a shop with command sourcing', () => {
  it('ships and bills every paid order once', () => {
    const run = runShop(commandSourcing);
    expect(violationsOf(run)).toEqual([]);
    expect(run.outcome.orders.filter(({ paid }) => paid).map(({ order }) => order)).toEqual([1, 2, 3, 5]);
  });

  it('gets the original state, replies and open requests from a replay', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const { trace } = runShop(commandSourcing, {
        seed,
        script: randomFaultScript(nodes, 1_500),
        until: 1_000 + 37 * seed,
      });
      const liveState = ordersIn(trace);
      if (liveState === null) continue;
      const { entries } = recordedJournal<OrderJournalCommand>(trace, 'orders');
      expect(recoverFromJournal(orderRuleVersions, { journal: entries }), `seed ${seed}`).toEqual(
        liveState.state,
      );
    }
  });

  it('shows the invoices that were sent, and no sum that is not stored', () => {
    const { stores } = runShop(commandSourcing).outcome.stores.find(({ node }) => node === 'invoicing')!;
    const invoices = stores.flatMap(({ rows }) => rows.map((row) => row.split(',')[0])).sort();
    expect(invoices).toEqual(['order 1', 'order 2', 'order 3', 'order 5']);
  });

  it('keeps rejected commands, and rejects them again', () => {
    const { trace } = runShop(commandSourcing);
    const { outcomes } = replay(orderRuleVersions, recordedJournal<OrderJournalCommand>(trace, 'orders'));
    const rejected = outcomes.flatMap(({ outcome }) => (outcome.kind === 'rejected' ? [outcome.reason] : []));
    expect(rejected).toEqual(['There is no user zoe.', 'Order 3 is already paid.', 'There is no order 9.']);
  });

  it('records every external response as one command', () => {
    const { trace } = runShop(commandSourcing);
    const kinds = recordedJournal<OrderJournalCommand>(trace, 'orders').entries.map(
      ({ command }) => command.command.kind,
    );
    const count = (kind: string) => kinds.filter((each) => each === kind).length;
    for (const kind of ['learn-address', 'learn-rate', 'note-shipped', 'note-invoiced'])
      expect(count(kind), kind).toBe(4);
  });

  it('sends only the unanswered requests again after a replay', () => {
    const { trace } = runShop(commandSourcing, {
      workload: shortWorkload,
      script: [
        { at: 260, intervention: { kind: 'crash', node: 'orders' } },
        { at: 400, intervention: { kind: 'restart', node: 'orders' } },
      ],
    });
    const restart = trace.events.findIndex((event) => event.kind === 'start' && event.at === 400);
    const sent = trace.events
      .slice(restart)
      .flatMap((event) =>
        event.kind === 'send' && event.node === 'orders' && event.at === 400 ? [event] : [],
      );
    const { entries } = recordedJournal<OrderJournalCommand>(trace, 'orders', 399);
    const { outcomes } = replay(orderRuleVersions, { entries });
    const requests = outcomes.flatMap(({ outcome }) => (outcome.kind === 'done' ? outcome.effects : []));
    const answered = new Set(entries.map(({ command }) => command.id));
    const open = requests.filter(({ id }) => !answered.has(id));
    expect(sent).toHaveLength(open.length);
    expect(open.length).toBeGreaterThan(0);
    expect(requests.length).toBeGreaterThan(open.length);
  });
});
