/** A value as data that can be sent, stored and drawn. */
export type Plain = null | boolean | number | string | readonly Plain[] | PlainRecord;
export interface PlainRecord {
  readonly [field: string]: Plain;
}

/**
 * The field that replaces what is not data or does not fit: its value describes it, such as `a function` or `3 more`.
 */
export const rest = '…';

const most = { depth: 7, items: 16, fields: 24, characters: 120, parts: 300 } as const;

/** Copies as much of a value as a picture can show. No value can make this throw or take long. */
export function createCopier(): { copy(value: unknown): Plain; readonly parts: number } {
  let parts = 0;
  let left: number;

  function plain(value: unknown, depth: number): Plain {
    parts++;
    left--;
    switch (typeof value) {
      case 'string':
        return value.length <= most.characters ? value : `${value.slice(0, most.characters)}…`;
      case 'number':
        return Number.isFinite(value) ? value + 0 : { [rest]: String(value) };
      case 'boolean':
        return value;
      case 'object':
        if (value === null) return null;
        if (depth === most.depth || left <= -most.parts / 3)
          return { [rest]: Array.isArray(value) ? 'a list' : 'an object' };
        return Array.isArray(value) ? items(value, value.length, depth) : object(value, depth);
      case 'function':
        return { [rest]: 'a function' };
      default:
        return { [rest]: typeof value === 'bigint' ? `${value}n` : String(value) };
    }
  }

  function object(value: object, depth: number): Plain {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === null) return fields(value, depth);
    if (value instanceof Set) return items([...firstOf(value, most.items)], value.size, depth);
    return value instanceof Map ? fieldsOfMap(value, depth) : (special(value) ?? fields(value, depth));
  }

  function items(list: readonly unknown[], size: number, depth: number): Plain {
    const shown: Plain[] = [];
    const end = Math.min(list.length, most.items);
    for (let at = 0; at < end && (left > 0 || at < 2); at++) shown.push(plain(list[at], depth + 1));
    if (shown.length === size) return shown;
    // The last item often decides the result, as the last entry of a log does.
    const last = list.length === size && left > 0 ? showPlain(plain(list[size - 1], depth + 1)) : '';
    const ending = last === '' || last.length > most.characters ? '' : `, ending with ${last}`;
    shown.push({ [rest]: `${size - shown.length} more${ending}` });
    return shown;
  }

  /** A Map is copied like an object if its keys are names or numbers. */
  function fieldsOfMap(map: ReadonlyMap<unknown, unknown>, depth: number): Plain {
    const entries = [...firstOf(map, most.fields)];
    if (entries.some(([key]) => typeof key !== 'string' && typeof key !== 'number'))
      return { [rest]: `a Map of ${map.size}` };
    return fields(Object.fromEntries(entries), depth, map.size);
  }

  function fields(value: object, depth: number, size?: number): Plain {
    const names = Object.keys(value);
    const shown: Record<string, Plain> = {};
    let count = 0;
    for (const name of names) {
      // A record keeps all its fields even after a long list has used up the budget. Only a table is cut off.
      if (count === most.fields || (left <= 0 && names.length > most.items)) break;
      count++;
      if (name !== '__proto__') shown[name] = plain((value as Record<string, unknown>)[name], depth + 1);
    }
    const missing = (size ?? names.length) - count;
    if (missing > 0) shown[rest] = `${missing} more`;
    return shown;
  }

  return {
    copy(value) {
      left = most.parts;
      try {
        return plain(value, 0);
      } catch {
        return { [rest]: 'something that cannot be read' };
      }
    },
    get parts() {
      return parts;
    },
  };
}

function* firstOf<T>(values: Iterable<T>, count: number): Iterable<T> {
  let left = count;
  for (const value of values) {
    if (left-- === 0) return;
    yield value;
  }
}

/** Describes an object whose fields do not say what it is. */
function special(value: object): Plain | undefined {
  if (value instanceof Error) return { [rest]: `${String(value.name)}: ${String(value.message)}` };
  if (value instanceof Promise) return { [rest]: 'a promise' };
  if (ArrayBuffer.isView(value)) return { [rest]: `${value.byteLength} bytes` };
  return value instanceof Date ? { [rest]: String(value.getTime()) } : undefined;
}

export const isList = (value: Plain | undefined): value is readonly Plain[] => Array.isArray(value);

export const isRecord = (value: Plain | undefined): value is PlainRecord =>
  typeof value === 'object' && value !== null && !isList(value);

/** The description that replaces a value that is not data. */
export const standIn = (value: Plain): string | undefined =>
  isRecord(value) && typeof value[rest] === 'string' && Object.keys(value).length === 1
    ? value[rest]
    : undefined;

/** How many items a list had before it was copied. */
export function lengthOf(list: readonly Plain[]): number {
  const [, more] = /^(\d+) more\b/.exec(standIn(list.at(-1) ?? null) ?? '') ?? [];
  return more === undefined ? list.length : list.length - 1 + Number(more);
}

export function isSame(one: Plain | undefined, other: Plain | undefined): boolean {
  if (one === other) return true;
  if (isList(one))
    return isList(other) && one.length === other.length && one.every((item, at) => isSame(item, other[at]));
  if (!isRecord(one) || !isRecord(other)) return false;
  const names = Object.keys(one);
  return (
    names.length === Object.keys(other).length &&
    names.every((name) => Object.hasOwn(other, name) && isSame(one[name], other[name]))
  );
}

/** Prints a value on one line, in the format of compared values. */
export function showPlain(value: Plain): string {
  if (typeof value === 'string') return `'${value.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n')}'`;
  if (isList(value)) return value.length === 0 ? '[]' : `[ ${value.map(showPlain).join(', ')} ]`;
  if (!isRecord(value)) return String(value);
  const fields = Object.entries(value).map(([name, each]) =>
    name === rest ? `… ${String(each)}` : `${/^[\w$]+$/.test(name) ? name : `'${name}'`}: ${showPlain(each)}`,
  );
  return standIn(value) ?? (fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`);
}
