import { describe, expect, it } from 'vitest';
import { runShop } from '../../systems/shop/run.ts';
import { architectureNamed } from '../../systems/shop/shops.ts';
import { clientRequestsUpToEvent } from './client-requests.ts';
import { toShopFaults } from './settings.ts';

const { trace, workload } = runShop(architectureNamed('notification')!, {
  faults: toShopFaults(['orders-down']),
});
const before = (time: number) =>
  clientRequestsUpToEvent(
    trace,
    trace.events.findLastIndex(({ at }) => at <= time),
  );

describe('the requests and their responses', () => {
  it('are complete at the end', () => {
    expect(clientRequestsUpToEvent(trace, Infinity).map(({ request }) => request)).toEqual(
      workload.map(({ request }) => request),
    );
  });

  it('show a request as open until its response arrives', () => {
    expect(before(451).at(-1)).toMatchObject({ client: 'bob', at: 450, response: null });
    expect(before(480).at(-1)).toMatchObject({ client: 'bob', response: { reply: { kind: 'done' } } });
  });

  it('count retries', () => {
    const again = clientRequestsUpToEvent(trace, Infinity).filter(({ attempts: times }) => times > 1);
    expect(again.length).toBeGreaterThan(0);
    for (const { to } of again) expect(to).toBe('orders');
  });

  it('include the reason for a rejection', () => {
    const rejected = clientRequestsUpToEvent(trace, Infinity).find(({ client }) => client === 'zoe');
    expect(rejected?.response?.reply).toEqual({ kind: 'rejected', reason: 'There is no user zoe.' });
  });
});
