import { shopHashPrefix } from './link-name.ts';
import { isArchitecture, isFault, defaultSetting, type Setting } from './comparison-state.ts';

/** `#shop=cqrs&faults=loss+cut&seed=7&at=620`: short enough for people to read. */
export function shopHash({ architecture, faults, seed, at }: Setting): string {
  const parts = [
    architecture,
    ...(faults.length > 0 ? [`faults=${faults.join('+')}`] : []),
    ...(seed === defaultSetting.seed ? [] : [`seed=${seed}`]),
    ...(at === null ? [] : [`at=${at}`]),
  ];
  return shopHashPrefix + parts.join('&');
}

/** @throws Error with a sentence as its message, when the link names something unknown */
export function readShopHash(hash: string): Setting {
  const [architecture = '', ...rest] = hash.slice(shopHashPrefix.length).split('&');
  if (!isArchitecture(architecture)) throw notOpened(`“${shorten(architecture)}” is not an architecture`);
  return rest.reduce((setting, part) => read(setting, part), { ...defaultSetting, architecture });
}

function read(setting: Setting, part: string): Setting {
  const [key, value = ''] = part.split('=', 2) as [string, string?];
  switch (key) {
    case 'faults': {
      const names = value.split('+');
      const unknown = names.find((name) => !isFault(name));
      if (unknown !== undefined) throw notOpened(`“${shorten(unknown)}” is not a fault`);
      return { ...setting, faults: names.filter(isFault) };
    }
    case 'seed':
      return { ...setting, seed: readCount(value, 'seed') };
    case 'at':
      return { ...setting, at: readCount(value, 'time') };
    default:
      throw notOpened(`“${shorten(part)}” is not a setting`);
  }
}

function readCount(words: string, what: string): number {
  const count = /^\d+$/.test(words) ? Number(words) : NaN;
  if (!Number.isSafeInteger(count)) throw notOpened(`“${shorten(words)}” is not a ${what}`);
  return count;
}

const shorten = (words: string): string => (words.length <= 40 ? words : `${words.slice(0, 39)}…`);

const notOpened = (why: string) =>
  new Error(`The setting in this link was not opened: ${why}. Ask for the link again, and copy all of it.`);
