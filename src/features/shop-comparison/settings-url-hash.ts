import { shopHashPrefix } from './link-prefix.ts';
import { isArchitectureName, isFaultId, defaultShopSettings, type ShopSettings } from './settings.ts';
import { truncateWithEllipsis } from '../../lib/text/truncate.ts';

/** `#shop=cqrs&faults=loss+cut&seed=7&at=620`: short enough for people to read. */
export function shopHash({ architecture, faults, seed, at }: ShopSettings): string {
  const parts = [
    architecture,
    ...(faults.length > 0 ? [`faults=${faults.join('+')}`] : []),
    ...(seed === defaultShopSettings.seed ? [] : [`seed=${seed}`]),
    ...(at === null ? [] : [`at=${at}`]),
  ];
  return shopHashPrefix + parts.join('&');
}

/** @throws Error with a message for the learner if the link contains an unknown name or an invalid number */
export function readShopHash(hash: string): ShopSettings {
  const [architecture = '', ...rest] = hash.slice(shopHashPrefix.length).split('&');
  if (!isArchitectureName(architecture)) throw linkError(`“${shorten(architecture)}” is not an architecture`);
  return rest.reduce((setting, part) => read(setting, part), { ...defaultShopSettings, architecture });
}

function read(setting: ShopSettings, part: string): ShopSettings {
  const [key, value = ''] = part.split('=', 2) as [string, string?];
  switch (key) {
    case 'faults': {
      const names = value.split('+');
      const unknown = names.find((name) => !isFaultId(name));
      if (unknown !== undefined) throw linkError(`“${shorten(unknown)}” is not a fault`);
      return { ...setting, faults: names.filter(isFaultId) };
    }
    case 'seed':
      return { ...setting, seed: readCount(value, 'seed') };
    case 'at':
      return { ...setting, at: readCount(value, 'time') };
    default:
      throw linkError(`“${shorten(part)}” is not a setting`);
  }
}

function readCount(text: string, what: string): number {
  const count = /^\d+$/.test(text) ? Number(text) : NaN;
  if (!Number.isSafeInteger(count)) throw linkError(`“${shorten(text)}” is not a ${what}`);
  return count;
}

const shorten = (text: string): string => truncateWithEllipsis(text, 40);

const linkError = (why: string) =>
  new Error(`The setting in this link was not opened: ${why}. Ask for the link again, and copy all of it.`);
