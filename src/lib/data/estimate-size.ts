import { deepest, isObjectPrototype } from './validate-data.ts';

/**
 * Counts the values in plain data, and a long text as several. It reads once what is shared, and counts it each time: a few lists that contain
 * each other twice would otherwise take forever to print.
 *
 * @param most how many values it reads. For more, the result is Infinity
 * @returns a function that returns NaN for what is not plain, or has too many levels
 */
export function createSizeEstimator(most: number): (value: unknown) => number {
  const weights = new Map<object, number>();
  let read = 0;
  return function weigh(value: unknown, depth = 0): number {
    if (++read > most) return Infinity;
    if (typeof value === 'string') return 1 + (value.length >> 4);
    if (typeof value === 'number' || typeof value === 'boolean' || value === null) return 1;
    if (typeof value !== 'object') return NaN;
    const known = weights.get(value);
    if (known !== undefined) return known;
    if (depth > deepest) return NaN;
    let weight = 1;
    if (Array.isArray(value)) {
      // A list can be long without anything in it.
      if (value.length > most) return Infinity;
      for (let at = 0; at < value.length; at++) weight += weigh(value[at], depth + 1);
    } else {
      // An own “toString” that is data would make `String` throw.
      if (!isObjectPrototype(Object.getPrototypeOf(value)) || Object.hasOwn(value, 'toString')) return NaN;
      for (const name of Object.keys(value))
        weight += (name.length >> 4) + weigh((value as Readonly<Record<string, unknown>>)[name], depth + 1);
    }
    weights.set(value, weight);
    return weight;
  };
}
