import { AsymmetricMatcher } from '@vitest/expect';

/**
 * Copies, freezes and compares the values that a solution returns. The solution runs in the same thread and
 * could replace built-ins, so this module saves the ones that it needs before the solution loads.
 */
const { defineProperty, freeze, getPrototypeOf, hasOwn, isFrozen, keys, values } = Object;
const { isArray } = Array;
const { isView } = ArrayBuffer;
const objectPrototype = Object.prototype;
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

export const isPlainObject = (value: unknown): value is Fields => {
  if (typeof value !== 'object' || value === null || isArray(value)) return false;
  const prototype: unknown = getPrototypeOf(value);
  return prototype === null || prototype === objectPrototype || getPrototypeOf(prototype) === null;
};

/**
 * Makes a deep copy with no behavior. Vitest treats any object with an `asymmetricMatch` function as a
 * matcher, and a getter or a proxy can return a different value each time.
 *
 * @throws TooDeepError
 */
export function deepCopy(value: unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null || value instanceof AsymmetricMatcher) return value;
  if (depth > maxDepth) throw new TooDeepError();
  if (isArray(value)) {
    const copy: unknown[] = [];
    for (let at = 0; at < value.length; at++) copy[at] = deepCopy(value[at], depth + 1);
    return copy;
  }
  if (value instanceof Map) {
    const copy = new Map<unknown, unknown>();
    apply(eachEntry, value, [
      (each: unknown, key: unknown) => copy.set(deepCopy(key, depth + 1), deepCopy(each, depth + 1)),
    ]);
    return copy;
  }
  if (value instanceof Set) {
    const copy = new Set<unknown>();
    apply(eachItem, value, [(each: unknown) => copy.add(deepCopy(each, depth + 1))]);
    return copy;
  }
  if (isOpaque(value) && !('asymmetricMatch' in value)) return value;
  const copy = {};
  const names = keys(value);
  for (let at = 0; at < names.length; at++) {
    const name = names[at]!;
    const inside = deepCopy((value as Fields)[name], depth + 1);
    if (name === 'asymmetricMatch' && typeof inside === 'function') continue;
    if (name === '__proto__') defineProperty(copy, name, { value: inside, enumerable: true });
    else (copy as Record<string, unknown>)[name] = inside;
  }
  return copy;
}

/** Whether an object's content isn't in its enumerable properties. */
const isOpaque = (value: object) =>
  isView(value) ||
  value instanceof ArrayBuffer ||
  value instanceof Date ||
  value instanceof Error ||
  value instanceof RegExp ||
  value instanceof Promise;

/**
 * - `fixed`: only arrays, plain objects and primitives
 * - `changing`: also Maps, Sets or typed arrays, which a function can be expected to mutate
 * - `live`: also functions, promises or class instances, which can't be compared by value
 */
export type Mutability = 'fixed' | 'changing' | 'live';

export function mutabilityOf(value: unknown, depth = 0): Mutability {
  if (typeof value === 'function') return 'live';
  if (typeof value !== 'object' || value === null || isFrozen(value)) return 'fixed';
  if (depth > maxDepth) throw new TooDeepError();
  if (value instanceof Map || value instanceof Set || isView(value)) return 'changing';
  if (!isArray(value) && !isPlainObject(value)) return 'live';
  let mutability: Mutability = 'fixed';
  const parts = childrenOf(value);
  for (let at = 0; at < parts.length && mutability !== 'live'; at++) {
    const inside = mutabilityOf(parts[at], depth + 1);
    if (inside !== 'fixed') mutability = inside;
  }
  return mutability;
}

/**
 * Deeply freezes arrays and objects. It skips frozen ones, because a state shares most of its parts with the
 * previous state.
 */
export function deepFreeze<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || isFrozen(value) || isView(value)) return value;
  freeze(value);
  const parts = childrenOf(value);
  for (let at = 0; at < parts.length; at++) deepFreeze(parts[at]);
  return value;
}

/** Returns an array itself, to avoid allocating for each item of a long one. */
const childrenOf = (value: object): readonly unknown[] => (isArray(value) ? value : values(value));

/**
 * Deep equality. A field that is undefined equals a missing one, and the order of Map and Set entries is
 * ignored.
 */
export function isSameData(one: unknown, other: unknown): boolean {
  if (one === other || (one !== one && other !== other)) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (isArray(one)) {
    if (!isArray(other) || one.length !== other.length) return false;
    for (let at = 0; at < one.length; at++) if (!isSameData(one[at], other[at])) return false;
    return true;
  }
  if (isPlainObject(one) && isPlainObject(other)) return isSameFields(one, other);
  if (one instanceof Map && other instanceof Map) return isSameData(entriesOf(one), entriesOf(other));
  if (one instanceof Set && other instanceof Set) return isSameData(itemsOf(one), itemsOf(other));
  if (isView(one) && isView(other)) return String(one) === String(other);
  if (one instanceof Date && other instanceof Date) return Number(one) === Number(other);
  return isComparedByFields(one) && isComparedByFields(other) && isSameFields(one, other);
}

/**
 * Whether to compare an object by its fields. A solution can return a class instance where the type only
 * requires fields.
 */
const isComparedByFields = (value: object): value is Fields =>
  !isArray(value) && !(value instanceof Map) && !(value instanceof Set) && !isOpaque(value);

function isSameFields(one: Fields, other: Fields): boolean {
  const [names, others] = [keys(one), keys(other)];
  let shared = 0;
  for (let at = 0; at < names.length; at++) {
    const name = names[at]!;
    const isShared = name === others[at] || hasOwn(other, name);
    if (isShared) shared++;
    if (!isSameData(one[name], isShared ? other[name] : undefined)) return false;
  }
  for (let at = 0; at < others.length && shared < others.length; at++) {
    const name = others[at]!;
    if (other[name] !== undefined && !hasOwn(one, name)) return false;
  }
  return true;
}

/** Sorted by key, because insertion order is irrelevant. */
const entriesOf = (map: ReadonlyMap<unknown, unknown>) =>
  [...map].sort(([one], [other]) => (String(one) < String(other) ? -1 : 1));
const itemsOf = (set: ReadonlySet<unknown>) => [...set].map(String).sort();
