import { describe, expect, it } from 'vitest';
import { runShop } from '../../systems/shop/run.ts';
import { allShops } from '../../systems/shop/shops.ts';
import { compare } from './comparison.ts';
import { faultIds, defaultSetting, switchesOf, toggle } from './comparison-state.ts';

/** Lets the test decide when the next turn runs. */
function byHand() {
  const waiting: (() => void)[] = [];
  return {
    turn: () => waiting.shift()?.(),
    later(then: () => void) {
      waiting.push(then);
      return () => void waiting.splice(waiting.indexOf(then), 1);
    },
  };
}

describe('the comparison', () => {
  const inputs = { faults: ['loss'], seed: 4 } as const;

  it('runs every architecture once, each in its own turn, starting with the selected one', () => {
    const turns = byHand();
    const told: string[] = [];
    compare(allShops, inputs, 'event-sourcing', ({ run }) => told.push(run.architecture.name), turns);
    turns.turn();
    expect(told).toEqual(['event-sourcing']);
    for (const _ of allShops) turns.turn();
    expect([...told].sort()).toEqual(allShops.map(({ name }) => name).sort());
  });

  it('uses the faults and the seed of the setting for each', () => {
    const turns = byHand();
    let trace: unknown;
    compare(allShops, inputs, allShops[0]!.name, ({ run }) => (trace ??= run.trace), turns);
    turns.turn();
    expect(trace).toEqual(runShop(allShops[0]!, { seed: 4, faults: switchesOf(['loss']) }).trace);
  });

  it('stops when it is cancelled', () => {
    const turns = byHand();
    let runs = 0;
    const giveUp = compare(allShops, inputs, 'notification', () => (runs += 1), turns);
    turns.turn();
    giveUp();
    for (const _ of allShops) turns.turn();
    expect(runs).toBe(1);
  });
});

describe('the faults of a setting', () => {
  it('are switched on and off, and stay in one order', () => {
    const both = toggle(toggle(defaultSetting, 'loss'), 'orders-down');
    expect(both.faults).toEqual(['orders-down', 'loss']);
    expect(toggle(both, 'orders-down').faults).toEqual(['loss']);
  });

  it('configure the network in one line, so that none resets another', () => {
    const network = switchesOf(faultIds).filter(({ kind }) => kind === 'network');
    expect(network).toEqual([
      { kind: 'network', loss: 0.1, duplication: 0.2, reordering: 0.25, until: 1500 },
    ]);
  });
});
