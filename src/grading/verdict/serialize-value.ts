/** A JSON value that can be posted, stored and displayed. */
export type SerializedValue =
  | null
  | boolean
  | number
  | string
  | readonly SerializedValue[]
  | SerializedRecord;
export interface SerializedRecord {
  readonly [field: string]: SerializedValue;
}

/**
 * The key of a placeholder for a value that isn't JSON or was truncated. Its value is a description, such as
 * `a function` or `3 more`.
 */
export const placeholderKey = '…';

const sizeLimits = { depth: 7, items: 16, fields: 24, characters: 120, parts: 300 } as const;

/** Makes a truncated JSON copy for display. It never throws, and its work is bounded. */
export function truncatedCopy(original: unknown): SerializedValue {
  let budget: number = sizeLimits.parts;
  try {
    return serialize(original, 0);
  } catch {
    return { [placeholderKey]: 'something that cannot be read' };
  }

  function serialize(value: unknown, depth: number): SerializedValue {
    budget--;
    switch (typeof value) {
      case 'string':
        return value.length <= sizeLimits.characters ? value : `${value.slice(0, sizeLimits.characters)}…`;
      case 'number':
        return Number.isFinite(value) ? value + 0 : { [placeholderKey]: String(value) };
      case 'boolean':
        return value;
      case 'object':
        if (value === null) return null;
        if (depth === sizeLimits.depth || budget <= -sizeLimits.parts / 3)
          return { [placeholderKey]: Array.isArray(value) ? 'a list' : 'an object' };
        return Array.isArray(value) ? items(value, value.length, depth) : object(value, depth);
      case 'function':
        return { [placeholderKey]: 'a function' };
      default:
        return { [placeholderKey]: typeof value === 'bigint' ? `${value}n` : String(value) };
    }
  }

  function object(value: object, depth: number): SerializedValue {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === null) return fields(value, depth);
    if (value instanceof Set)
      return named('Set', items([...firstOf(value, sizeLimits.items)], value.size, depth));
    return value instanceof Map ? fieldsOfMap(value, depth) : (placeholderFor(value) ?? fields(value, depth));
  }

  function items(list: readonly unknown[], size: number, depth: number): SerializedValue {
    const shown: SerializedValue[] = [];
    const end = Math.min(list.length, sizeLimits.items);
    for (let at = 0; at < end && (budget > 0 || at < 2); at++) shown.push(serialize(list[at], depth + 1));
    if (shown.length === size) return shown;
    // The last item often decides the result, as the last entry of a log does.
    const last =
      list.length === size && budget > 0 ? formatSerialized(serialize(list[size - 1], depth + 1)) : '';
    const ending = last === '' || last.length > sizeLimits.characters ? '' : `, ending with ${last}`;
    shown.push({ [placeholderKey]: `${size - shown.length} more${ending}` });
    return shown;
  }

  /** A Map's entries are shown if its keys are names or numbers. */
  function fieldsOfMap(map: ReadonlyMap<unknown, unknown>, depth: number): SerializedValue {
    const entries = [...firstOf(map, sizeLimits.fields)];
    if (entries.some(([key]) => typeof key !== 'string' && typeof key !== 'number'))
      return { [placeholderKey]: `a Map of ${map.size}` };
    return named('Map', fields(Object.fromEntries(entries), depth, map.size));
  }

  function fields(value: object, depth: number, size?: number): SerializedValue {
    const names = Object.keys(value);
    const shown: Record<string, SerializedValue> = {};
    let count = 0;
    for (const name of names) {
      // A record keeps all its fields even after a long list has used up the budget. Only a table is cut off.
      if (count === sizeLimits.fields || (budget <= 0 && names.length > sizeLimits.items)) break;
      count++;
      if (name !== '__proto__') shown[name] = serialize((value as Record<string, unknown>)[name], depth + 1);
    }
    const missing = (size ?? names.length) - count;
    if (missing > 0) shown[placeholderKey] = `${missing} more`;
    return shown;
  }
}

/** Without its type, a Map would look like an object, and a Set like an array. */
const named = (type: string, content: SerializedValue): SerializedValue => ({
  [placeholderKey]: `${type} ${formatSerialized(content)}`,
});

function* firstOf<T>(values: Iterable<T>, count: number): Iterable<T> {
  let budget = count;
  for (const value of values) {
    if (budget-- === 0) return;
    yield value;
  }
}

/** A placeholder for an object whose content isn't in its fields, such as an error or a date. */
function placeholderFor(value: object): SerializedValue | undefined {
  if (value instanceof Error) return { [placeholderKey]: `${String(value.name)}: ${String(value.message)}` };
  if (value instanceof Promise) return { [placeholderKey]: 'a promise' };
  if (ArrayBuffer.isView(value)) return { [placeholderKey]: `${value.byteLength} bytes` };
  return value instanceof Date ? { [placeholderKey]: `new Date(${value.getTime()})` } : undefined;
}

export const isSerializedList = (value: SerializedValue | undefined): value is readonly SerializedValue[] =>
  Array.isArray(value);

export const isSerializedRecord = (value: SerializedValue | undefined): value is SerializedRecord =>
  typeof value === 'object' && value !== null && !isSerializedList(value);

/** The description in a placeholder, or undefined if the value isn't one. */
export const placeholderText = (value: SerializedValue): string | undefined =>
  isSerializedRecord(value) && typeof value[placeholderKey] === 'string' && Object.keys(value).length === 1
    ? value[placeholderKey]
    : undefined;

/** How many items a list had before it was copied. */
export function lengthBeforeTruncation(list: readonly SerializedValue[]): number {
  const [, more] = /^(\d+) more\b/.exec(placeholderText(list.at(-1) ?? null) ?? '') ?? [];
  return more === undefined ? list.length : list.length - 1 + Number(more);
}

/** Prints a value on one line, in the format of compared values. */
export function formatSerialized(value: SerializedValue): string {
  if (typeof value === 'string') return `'${value.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n')}'`;
  if (isSerializedList(value))
    return value.length === 0 ? '[]' : `[ ${value.map(formatSerialized).join(', ')} ]`;
  if (!isSerializedRecord(value)) return String(value);
  const fields = Object.entries(value).map(([name, each]) =>
    name === placeholderKey
      ? `… ${String(each)}`
      : `${/^[\w$]+$/.test(name) ? name : `'${name}'`}: ${formatSerialized(each)}`,
  );
  return placeholderText(value) ?? (fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`);
}
