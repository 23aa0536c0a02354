import { describe, expect, it } from 'vitest';
import { architectureNames } from '../../systems/shop/architecture.ts';
import { readShopHash, shopHash } from './settings-url-hash.ts';
import { faultIds, defaultShopSettings, type ShopSettings } from './settings.ts';

describe('a link to a setting of the shop', () => {
  it.each<ShopSettings>([
    defaultShopSettings,
    { architecture: 'cqrs', faults: ['loss', 'cut'], seed: 7, at: 620 },
    ...architectureNames.map((architecture): ShopSettings => ({
      architecture,
      faults: faultIds,
      seed: 0,
      at: 0,
    })),
  ])('restores all of it: %j', (setting) => {
    expect(readShopHash(shopHash(setting))).toEqual(setting);
  });

  it('is readable', () => {
    expect(shopHash({ architecture: 'cqrs', faults: ['loss', 'cut'], seed: 7, at: 620 })).toBe(
      '#shop=cqrs&faults=loss+cut&seed=7&at=620',
    );
  });

  it.each([
    ['#shop=', '“” is not an architecture'],
    ['#shop=microservices', '“microservices” is not an architecture'],
    ['#shop=constructor', '“constructor” is not an architecture'],
    ['#shop=cqrs&faults=loss+toString', '“toString” is not a fault'],
    ['#shop=cqrs&seed=-1', '“-1” is not a seed'],
    ['#shop=cqrs&seed=1e3', '“1e3” is not a seed'],
    ['#shop=cqrs&at=99999999999999999999', '“99999999999999999999” is not a time'],
    ['#shop=cqrs&speed=3', '“speed=3” is not a setting'],
  ])('that reads %s is rejected with a message', (hash, why) => {
    expect(() => readShopHash(hash)).toThrow(
      `The setting in this link was not opened: ${why}. Ask for the link again, and copy all of it.`,
    );
  });
});
