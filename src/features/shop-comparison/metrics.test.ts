import { describe, expect, it } from 'vitest';
import { runShop, type ShopRun } from '../../systems/shop/run.ts';
import { allShops } from '../../systems/shop/shops.ts';
import { shopMetrics } from './metrics.ts';
import { faultIds, toShopFaults, type FaultId } from './settings.ts';

const settings: readonly (readonly FaultId[])[] = [[], ...faultIds.map((fault) => [fault]), faultIds];
const runs = allShops.flatMap((shop) =>
  settings.map((faults) => ({
    name: `${shop.name}, with ${faults.join(' and ') || 'no fault'}`,
    faults,
    run: runShop(shop, { seed: 3, faults: toShopFaults(faults) }),
  })),
);

/** An independent oracle: counts the disk writes without using the table's code. */
function written({ trace }: ShopRun, key: string): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const event of trace.events) {
    if (event.kind !== 'write' || event.key !== key) continue;
    const { order } = event.value as { readonly order: number };
    counts.set(order, (counts.get(order) ?? 0) + 1);
  }
  return counts;
}

const paidIn = ({ trace }: ShopRun): ReadonlySet<number> => {
  const payments = new Map<string, number>();
  const paid = new Set<number>();
  for (const event of trace.events) {
    if (event.kind !== 'invoke' && event.kind !== 'return') continue;
    const key = `${event.node} ${event.request}`;
    if (event.kind === 'invoke') {
      const command = event.command as { readonly kind: string; readonly order: number };
      if (command.kind === 'pay-order') payments.set(key, command.order);
    } else if ((event.reply as { readonly kind: string }).kind === 'done' && payments.has(key)) {
      paid.add(payments.get(key)!);
    }
  }
  return paid;
};

const measurementOf = (label: string, run: ShopRun) =>
  shopMetrics.find((each) => each.label === label)!.compute(run);

describe.each(runs)('the table is right about $name', ({ run }) => {
  it('for orders that were shipped and billed', () => {
    const [parcels, invoices, paid] = [written(run, 'parcels'), written(run, 'invoices'), paidIn(run)];
    const done = [...paid].filter((order) => parcels.has(order) && invoices.has(order));
    expect(measurementOf('Paid orders that were shipped and billed', run)).toEqual({
      text: `${done.length} of ${paid.size}`,
      isBad: done.length < paid.size,
    });
  });

  it('for orders that were shipped or billed twice', () => {
    const counts = [written(run, 'parcels'), written(run, 'invoices')].flatMap((writes) => [...writes]);
    const twice = new Set(counts.filter(([, times]) => times > 1).map(([order]) => order));
    const { text } = measurementOf('Shipped or billed twice', run);
    expect(text.match(/\d+/g)?.map(Number) ?? []).toEqual([...twice].sort((a, b) => a - b));
  });

  it('for the longest response time', () => {
    const waits = run.trace.events.flatMap((event, index) => {
      if (event.kind !== 'invoke') return [];
      const end = run.trace.events
        .slice(index)
        .find((each) => each.kind === 'return' && each.node === event.node && each.request === event.request);
      return [end ? end.at - event.at : Infinity];
    });
    const longest = Math.max(...waits);
    expect(measurementOf('Longest response time', run).text).toBe(
      longest === Infinity ? 'forever' : `${longest} ms`,
    );
  });
});

describe('a fault', () => {
  it.each(allShops.map(({ name }) => name))('of each kind changes the run by %s', (name) => {
    const tracesBy = new Map(
      runs
        .filter(({ run }) => run.architecture.name === name)
        .map(({ faults, run }) => [faults.join(' '), JSON.stringify(run.trace.events)]),
    );
    for (const fault of faultIds) expect(tracesBy.get(fault), fault).not.toBe(tracesBy.get(''));
  });
});

describe('the causes of deletions', () => {
  const causes = (name: string) =>
    measurementOf(
      'Deletions with a recorded cause',
      runs.find(({ run }) => run.architecture.name === name)!.run,
    );

  it('are lost if only the row is stored, and known if the event or the request is', () => {
    expect(causes('notification')).toEqual({ text: '0 of 2', isBad: true });
    expect(causes('event-sourcing')).toEqual({ text: '2 of 2', detail: 'users: events', isBad: false });
    expect(causes('command-sourcing')).toEqual({ text: '2 of 2', detail: 'users: journal', isBad: false });
  });
});

describe('rejected requests', () => {
  const kept = (name: string) => {
    const { run } = runs.find(({ run }) => run.architecture.name === name)!;
    return measurementOf('Rejected commands that were recorded', run).text;
  };

  it('appear only in the journal of commands', () => {
    expect(kept('command-sourcing')).toBe('3 of 3');
    for (const name of ['notification', 'carried-state', 'event-sourcing', 'cqrs'])
      expect(kept(name)).toBe('0 of 3');
  });
});
