import { describe, expect, it } from 'vitest';
import type { RecordedEvent } from '../events/event.ts';
import { eventSourcing } from './event-sourcing.ts';
import { recordedEvents } from './replay/recorded-logs.ts';
import { runShop } from './run.ts';
import { violationsOf } from './testing.ts';

const owners = ['users', 'orders', 'shipping', 'invoicing'];

describe('a shop with event sourcing', () => {
  it('ships and bills every paid order once', () => {
    const run = runShop(eventSourcing);
    expect(violationsOf(run)).toEqual([]);
    expect(run.outcome.orders.filter(({ paid }) => paid).map(({ order }) => order)).toEqual([1, 2, 3, 5]);
  });

  it('records the cause of every event, back to the original request', () => {
    const { trace } = runShop(eventSourcing);
    const all = owners.flatMap((owner) => recordedEvents(trace, owner) as readonly RecordedEvent[]);
    const ids = all.map(({ metadata }) => metadata.id);
    expect(new Set(ids).size).toBe(all.length);
    for (const { metadata } of all) {
      const { causationId, correlationId } = metadata;
      expect(causationId === correlationId || ids.includes(causationId!), metadata.id).toBe(true);
      expect(correlationId).toMatch(/^\w+\/\d+$/);
    }
  });

  it('records who deleted a user', () => {
    const { outcome } = runShop(eventSourcing);
    expect(outcome.deletions.map(({ user, toldBy }) => [user, toldBy])).toEqual([
      ['bob', ['users: events']],
      ['cem', ['users: events']],
    ]);
  });
});
