import { inspectInFull } from './inspect-value.ts';

/** A value that `inspectValue` prints as the given text. */
export class PrintedAs {
  readonly inspect: () => string;
  constructor(text: () => string) {
    this.inspect = text;
  }
}

const omitted = (count: number) => new PrintedAs(() => `… ${count.toLocaleString('en')} more`);
const circular = new PrintedAs(() => '[Circular]');

/** `inspectValue` prints no deeper. */
const maxDepth = 6;

/**
 * Copies a value, so that it can be printed later as it is now. That's much faster than printing it.
 * The copy says where it leaves something out. It never throws.
 *
 * @param maxItems how many items of each collection to keep. Beyond ten times as many values in all, it keeps fewer.
 */
export function snapshotValue(original: unknown, maxItems: number): unknown {
  let budget = 10 * maxItems;
  const ancestors: object[] = [];
  try {
    return copy(original);
  } catch {
    return original; // Printing it reports the error.
  }

  function copy(value: unknown): unknown {
    budget--;
    if (typeof value !== 'object' || value === null || ancestors.length === maxDepth) return value;
    if (ancestors.includes(value)) return circular;
    ancestors.push(value);
    const copied = copyObject(value);
    ancestors.pop();
    return copied;
  }

  function copyObject(value: object): unknown {
    const limit = budget > 0 ? maxItems : 4;
    if (Array.isArray(value)) {
      if (value.length <= limit) return value.map(copy);
      // The end of a log matters as much as its start.
      const [first, last] = [value.slice(0, limit / 2), value.slice(-limit / 2)];
      return [...first.map(copy), omitted(value.length - limit), ...last.map(copy)];
    }
    if (value instanceof Map || value instanceof Set) return copyCollection(value, limit);
    if (value instanceof Date) return new Date(value.getTime());
    if (ArrayBuffer.isView(value) && 'slice' in value) return (value as Uint8Array).slice();
    const prototype = Object.getPrototypeOf(value) as object | null;
    const isPlain = prototype === Object.prototype;
    // The content of an error, a promise or a regular expression isn't in its fields.
    if (!isPlain && Object.prototype.toString.call(value) !== '[object Object]') return value;
    const names = Object.keys(value);
    const fields: Record<string, unknown> = {};
    // A record keeps its fields after a long list has used up the budget.
    const count = Math.min(names.length, budget > -10 * maxItems ? 2 * maxItems : 0);
    for (let at = 0; at < count; at++) fields[names[at]!] = copy((value as typeof fields)[names[at]!]);
    if (count < names.length) fields['…'] = omitted(names.length - count);
    return isPlain ? fields : Object.setPrototypeOf(fields, prototype);
  }

  function copyCollection(collection: Map<unknown, unknown> | Set<unknown>, limit: number): unknown {
    const { size } = collection;
    const isMap = collection instanceof Map;
    const items: unknown[][] = [];
    for (const [key, value] of collection.entries())
      if (items.push(isMap ? [copy(key), copy(value)] : [copy(key)]) === limit) break;
    if (size <= limit) return isMap ? new Map(items as [unknown, unknown][]) : new Set(items.flat());
    // A shorter collection would be printed with the wrong size.
    items.push([omitted(size - limit)]);
    return new PrintedAs(
      () =>
        `${isMap ? 'Map' : 'Set'} (${size}) {${items.map((item) => item.map(inspectInFull).join(' => ')).join(', ')}}`,
    );
  }
}
