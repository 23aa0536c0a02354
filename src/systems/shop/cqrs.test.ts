import { describe, expect, it } from 'vitest';
import { parseScenario, runScenario } from '../../sim/index.ts';
import { cqrs } from './cqrs.ts';
import type { WriteSideState } from './cqrs/write-side.ts';
import type { OrderRow, UserRow } from './domain/tables.ts';
import { lastStateByNode } from './outcome/state-history.ts';
import { runShop } from './run.ts';
import type { ServiceNodeState } from './service-runtime.ts';
import { violationsOf } from './testing.ts';

const play = (...lines: readonly string[]) => {
  const system = cqrs.system();
  const { trace, failure } = runScenario(
    system,
    parseScenario(['latency 10ms', ...lines].join('\n'), system),
  );
  expect(failure).toBeNull();
  const states = lastStateByNode(trace);
  const responses = trace.events.flatMap((event) =>
    event.kind === 'return' ? [[event.node, event.at, event.reply] as const] : [],
  );
  const owner = <Row>(node: string) =>
    (states.get(node) as ServiceNodeState<WriteSideState<Row>>).state.tables;
  return { trace, answers: responses, owner };
};

const bought = [
  'at 50ms client ana sends create ana in Berlin, DE to users',
  'at 100ms client ana sends order 7: lamp for 40.00 by ana to orders',
  'at 160ms client ana sends pay 7 to orders',
];

describe('a shop with separate nodes for writes and reads', () => {
  it('ships and bills every paid order once', () => {
    const run = runShop(cqrs);
    expect(violationsOf(run)).toEqual([]);
    expect(run.outcome.orders.filter(({ paid }) => paid).map(({ order }) => order)).toEqual([1, 2, 3, 5]);
  });

  it('deletes a change once every reader has processed it', () => {
    const { owner } = play(...bought, 'at 600ms client ana sends move ana to Bonn to users');
    expect(owner<OrderRow>('orders').position).toBe(5);
    expect(owner<OrderRow>('orders').outbox).toEqual([]);
    expect(owner<UserRow>('users').outbox).toEqual([]);
  });

  it('cannot tell who deleted a user', () => {
    expect(runShop(cqrs).outcome.deletions.map(({ toldBy }) => toldBy)).toEqual([[], []]);
  });
});

describe('a worker', () => {
  it('that starts after the changes were deleted works from the rows', () => {
    const { trace } = play('at 1ms crash shipping', ...bought, 'at 700ms restart shipping');
    const parcels = trace.events.filter((event) => event.kind === 'write' && event.key === 'parcels');
    expect(parcels).toHaveLength(1);
  });
});

describe('a reader', () => {
  it('can lag, and responds from its current view', () => {
    const { answers: responses } = play(
      'at 50ms client ana sends create ana in Berlin, DE to users',
      'at 55ms latency 60ms on users -> user-list',
      'at 80ms client ana sends list users to user-list',
      'at 200ms client ana sends list users to user-list',
    );
    expect(responses.slice(1).map(([, , reply]) => reply)).toEqual([
      { kind: 'answer', lines: [] },
      { kind: 'answer', lines: ['ana: Berlin, DE'] },
    ]);
  });

  it('delays a query until it has reached the position that the query needs', () => {
    const { answers: responses } = play(
      'at 50ms client ana sends create ana in Berlin, DE to users',
      'at 55ms latency 60ms on users -> user-list',
      'at 80ms client ana sends list users from position 1 to user-list',
    );
    expect(responses[0]![2]).toEqual({ kind: 'done', position: 1 });
    expect(responses[1]).toEqual(['ana', 130, { kind: 'answer', lines: ['ana: Berlin, DE'] }]);
  });

  it('rejects a query that has waited too long, and says how far it has read', () => {
    const { answers: responses } = play(
      'at 50ms client ana sends create ana in Berlin, DE to users',
      'at 55ms cut users -> user-list',
      'at 80ms client ana sends list users from position 1 to user-list',
      'until 400ms',
    );
    expect(responses[1]).toEqual([
      'ana',
      250,
      {
        kind: 'rejected',
        reason:
          'This view has read up to position 0, but the query needs position 1. Retry later, or query another view.',
      },
    ]);
  });
});
