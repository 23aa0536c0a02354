import { describe, expect, it } from 'vitest';
import { runShop } from '../../systems/shop/run.ts';
import { allShops } from '../../systems/shop/shops.ts';
import { compareArchitectures } from './comparison.ts';
import { faultIds, defaultShopSettings, toShopFaults, toggleFault } from './settings.ts';

/** A scheduler that the test steps manually. */
function manualScheduler() {
  const waiting: (() => void)[] = [];
  return {
    turn: () => waiting.shift()?.(),
    schedule(then: () => void) {
      waiting.push(then);
      return () => void waiting.splice(waiting.indexOf(then), 1);
    },
  };
}

describe('the comparison', () => {
  const inputs = { faults: ['loss'], seed: 4 } as const;

  it('runs every architecture once, each in its own time slice, starting with the selected one', () => {
    const scheduler = manualScheduler();
    const finished: string[] = [];
    compareArchitectures(
      allShops,
      inputs,
      'event-sourcing',
      ({ run }) => finished.push(run.architecture.name),
      scheduler,
    );
    scheduler.turn();
    expect(finished).toEqual(['event-sourcing']);
    for (const _ of allShops) scheduler.turn();
    expect([...finished].sort()).toEqual(allShops.map(({ name }) => name).sort());
  });

  it('uses the faults and the seed of the setting for each', () => {
    const scheduler = manualScheduler();
    let trace: unknown;
    compareArchitectures(allShops, inputs, allShops[0]!.name, ({ run }) => (trace ??= run.trace), scheduler);
    scheduler.turn();
    expect(trace).toEqual(runShop(allShops[0]!, { seed: 4, faults: toShopFaults(['loss']) }).trace);
  });

  it('stops when it is cancelled', () => {
    const scheduler = manualScheduler();
    let runs = 0;
    const cancel = compareArchitectures(allShops, inputs, 'notification', () => (runs += 1), scheduler);
    scheduler.turn();
    cancel();
    for (const _ of allShops) scheduler.turn();
    expect(runs).toBe(1);
  });
});

describe('the faults of a setting', () => {
  it('are switched on and off, and stay in one order', () => {
    const both = toggleFault(toggleFault(defaultShopSettings, 'loss'), 'orders-down');
    expect(both.faults).toEqual(['orders-down', 'loss']);
    expect(toggleFault(both, 'orders-down').faults).toEqual(['loss']);
  });

  it('configure the network in one line, so that none resets another', () => {
    const network = toShopFaults(faultIds).filter(({ kind }) => kind === 'network');
    expect(network).toEqual([
      { kind: 'network', loss: 0.1, duplication: 0.2, reordering: 0.25, until: 1500 },
    ]);
  });
});
