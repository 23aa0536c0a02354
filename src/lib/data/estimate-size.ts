import { maxDataDepth, isObjectPrototype } from './validate-data.ts';

/**
 * Creates a function that counts the values in plain data, with a long string counting as several. A shared
 * value is read once but counted every time, which detects "billion laughs" data that would take forever to
 * print.
 *
 * @param maxValues how many values to read in total. Beyond that, the result is Infinity
 * @returns a function that returns NaN for data that isn't plain or is too deep
 */
export function createSizeEstimator(maxValues: number): (value: unknown) => number {
  const sizes = new Map<object, number>();
  let read = 0;
  return function estimate(value: unknown, depth = 0): number {
    if (++read > maxValues) return Infinity;
    if (typeof value === 'string') return 1 + (value.length >> 4);
    if (typeof value === 'number' || typeof value === 'boolean' || value === null) return 1;
    if (typeof value !== 'object') return NaN;
    const known = sizes.get(value);
    if (known !== undefined) return known;
    if (depth > maxDataDepth) return NaN;
    let size = 1;
    if (Array.isArray(value)) {
      // A sparse array can be huge without containing anything.
      if (value.length > maxValues) return Infinity;
      for (let at = 0; at < value.length; at++) size += estimate(value[at], depth + 1);
    } else {
      // An own “toString” that is data would make `String` throw.
      if (!isObjectPrototype(Object.getPrototypeOf(value)) || Object.hasOwn(value, 'toString')) return NaN;
      for (const name of Object.keys(value))
        size += (name.length >> 4) + estimate((value as Readonly<Record<string, unknown>>)[name], depth + 1);
    }
    sizes.set(value, size);
    return size;
  };
}
