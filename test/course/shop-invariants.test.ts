// @module-tag sampled
import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../src/sim/index.ts';
import type { ShopArchitecture, ShopFault } from '../../src/systems/shop/architecture.ts';
import { runShop } from '../../src/systems/shop/run.ts';
import { allShops } from '../../src/systems/shop/shops.ts';
import {
  testEveryCrashPoint,
  violationsOf,
  shortWorkload,
  randomFaultScript,
} from '../../src/systems/shop/testing.ts';

const seeds = [1, 2, 3, 4, 5, 6];

describe.each(allShops)('The shop by $name', (shop) => {
  const { nodes } = shop.system();

  it('keeps its invariants without faults', () => checkAllSeeds(shop, () => []));

  it.each(nodes)('keeps its invariants when %s is down for a while', (node) =>
    checkAllSeeds(shop, (seed) => [{ kind: 'down', node, from: 150 * seed, until: 150 * seed + 600 }]),
  );

  it.each(nodes)('keeps its invariants when %s is cut off for a while', (node) =>
    checkAllSeeds(shop, (seed) => [{ kind: 'cut', node, from: 150 * seed, until: 150 * seed + 600 }]),
  );

  it.each([
    { kind: 'network', loss: 0.3, until: 2500 },
    { kind: 'network', duplication: 0.4, until: 2500 },
    { kind: 'network', reordering: 0.4, until: 2500 },
    { kind: 'network', loss: 0.2, duplication: 0.2, reordering: 0.2, until: 2500 },
  ] as const satisfies readonly ShopFault[])('keeps its invariants on a bad network: %o', (fault) =>
    checkAllSeeds(shop, () => [fault]),
  );

  it('loses nothing and repeats nothing when any node crashes between any two effects', () => {
    expect(testEveryCrashPoint(shop, { workload: shortWorkload })).toEqual([]);
  });

  it('keeps its invariants under random crashes, cuts and network faults', () => {
    for (let seed = 1; seed <= 20; seed++)
      expect(
        violationsOf(runShop(shop, { seed, script: randomFaultScript(nodes, 2_000) })),
        `seed ${seed}`,
      ).toEqual([]);
  });

  it('keeps its invariants under random combinations of faults', () => {
    for (let seed = 100; seed < 130; seed++) checkRun(shop, seed, generateFaults(seed, nodes));
  });
});

function checkAllSeeds(shop: ShopArchitecture, faults: (seed: number) => readonly ShopFault[]): void {
  for (const seed of seeds) checkRun(shop, seed, faults(seed));
}

function checkRun(shop: ShopArchitecture, seed: number, faults: readonly ShopFault[]): void {
  expect(violationsOf(runShop(shop, { seed, faults })), `seed ${seed}, ${JSON.stringify(faults)}`).toEqual(
    [],
  );
}

function generateFaults(seed: number, nodes: readonly string[]): ShopFault[] {
  const random = seededRandom(seed);
  const outages = Array.from({ length: 1 + random.integer(5) }, (): ShopFault => {
    const from = random.integer(1400);
    const until = from + 30 + random.integer(900);
    return { kind: random.chance(0.6) ? 'down' : 'cut', node: random.pick(nodes), from, until };
  });
  const chance = () => random.integer(30) / 100;
  const network = { kind: 'network', loss: chance(), duplication: chance(), reordering: chance() } as const;
  return random.chance(0.7) ? [...outages, { ...network, until: 2500 }] : outages;
}
