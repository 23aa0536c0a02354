import { isOpaque } from '../../lib/data/deep-equal.ts';
import { AsymmetricMatcher } from '@vitest/expect';

/**
 * Copies the values that a solution returns. The solution runs in the same thread and
 * could replace built-ins, so this module saves the ones that it needs before the solution loads.
 */
const { defineProperty, getPrototypeOf, keys, setPrototypeOf } = Object;
const { isArray } = Array;
const { forEach: eachEntry } = Map.prototype;
const { forEach: eachItem } = Set.prototype;
const { apply } = Reflect;

/** No valid result is nested this deeply, so reaching the limit also detects circular values. */
const maxDepth = 1_000;

export class TooDeepError extends Error {
  override readonly name = 'AssertionError';
  constructor() {
    super(
      `Your solution returned a value that is circular or nested more than ${maxDepth.toLocaleString('en')} levels deep.`,
    );
  }
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * Makes a deep copy with no behavior. Vitest treats any object with an `asymmetricMatch` function as a
 * matcher, and a getter or a proxy can return a different value each time.
 *
 * @throws TooDeepError
 */
export const deepCopy = (value: unknown): unknown => copyValue(value, false, 0);

/**
 * Makes a deep copy in which instances keep their methods, for a value that a fake gives back to the solution.
 * `#private` members can't be copied.
 *
 * @throws TooDeepError
 */
export const copyWithClasses = (value: unknown): unknown => copyValue(value, true, 0);

const withClassOf = (original: object, copy: object): unknown =>
  setPrototypeOf(copy, getPrototypeOf(original));

function copyValue(value: unknown, keepsClasses: boolean, depth: number): unknown {
  if (typeof value !== 'object' || value === null || value instanceof AsymmetricMatcher) return value;
  if (depth > maxDepth) throw new TooDeepError();
  if (isArray(value)) {
    const copy: unknown[] = [];
    for (let at = 0; at < value.length; at++) copy[at] = copyValue(value[at], keepsClasses, depth + 1);
    return keepsClasses ? withClassOf(value, copy) : copy;
  }
  if (value instanceof Map) {
    const copy = new Map<unknown, unknown>();
    apply(eachEntry, value, [
      (each: unknown, key: unknown) =>
        copy.set(copyValue(key, keepsClasses, depth + 1), copyValue(each, keepsClasses, depth + 1)),
    ]);
    return keepsClasses ? withClassOf(value, copy) : copy;
  }
  if (value instanceof Set) {
    const copy = new Set<unknown>();
    apply(eachItem, value, [(each: unknown) => copy.add(copyValue(each, keepsClasses, depth + 1))]);
    return keepsClasses ? withClassOf(value, copy) : copy;
  }
  if (isOpaque(value) && !('asymmetricMatch' in value)) return value;
  const copy = {};
  const names = keys(value);
  for (let at = 0; at < names.length; at++) {
    const name = names[at]!;
    const inside = copyValue((value as Fields)[name], keepsClasses, depth + 1);
    if (name === 'asymmetricMatch' && typeof inside === 'function') continue;
    if (name === '__proto__') defineProperty(copy, name, { value: inside, enumerable: true });
    else (copy as Record<string, unknown>)[name] = inside;
  }
  return keepsClasses ? withClassOf(value, copy) : copy;
}
