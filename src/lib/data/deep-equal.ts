// A learner's solution can replace built-ins, so these are saved before it loads.
const { getPrototypeOf, hasOwn, keys } = Object;
const { isArray } = Array;
const { isView } = ArrayBuffer;
const objectPrototype = Object.prototype;

type Fields = Readonly<Record<string, unknown>>;

export const isPlainObject = (value: unknown): value is Fields => {
  if (typeof value !== 'object' || value === null || isArray(value)) return false;
  const prototype: unknown = getPrototypeOf(value);
  return prototype === null || prototype === objectPrototype || getPrototypeOf(prototype) === null;
};

// oxlint-disable-next-line no-restricted-globals -- this doesn't read the clock
const isDate = (value: object) => value instanceof Date;

/** Whether an object's content isn't in its enumerable properties. */
export const isOpaque = (value: object) =>
  isView(value) ||
  value instanceof ArrayBuffer ||
  isDate(value) ||
  value instanceof Error ||
  value instanceof RegExp ||
  value instanceof Promise;

/**
 * Deep equality. A field that is undefined equals a missing one, and the order of Map and Set entries is
 * ignored.
 */
export function deepEqual(one: unknown, other: unknown): boolean {
  if (one === other || (one !== one && other !== other)) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (isArray(one)) {
    if (!isArray(other) || one.length !== other.length) return false;
    for (let at = 0; at < one.length; at++) if (!deepEqual(one[at], other[at])) return false;
    return true;
  }
  if (isPlainObject(one) && isPlainObject(other)) return isSameFields(one, other);
  if (one instanceof Map && other instanceof Map) return isSameEntries(one, other);
  if (one instanceof Set && other instanceof Set) return isSameEntries(asMap(one), asMap(other));
  if (isView(one) && isView(other)) return String(itemsOf(one)) === String(itemsOf(other));
  if (isDate(one) && isDate(other)) return Number(one) === Number(other);
  return isComparedByFields(one) && isComparedByFields(other) && isSameFields(one, other);
}

/** Unlike a typed array, a DataView doesn't list its content when it's converted to a string. */
const itemsOf = (view: ArrayBufferView) =>
  view instanceof DataView ? new Uint8Array(view.buffer, view.byteOffset, view.byteLength) : view;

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
    if (!deepEqual(one[name], isShared ? other[name] : undefined)) return false;
  }
  for (let at = 0; at < others.length && shared < others.length; at++) {
    const name = others[at]!;
    if (other[name] !== undefined && !hasOwn(one, name)) return false;
  }
  return true;
}

const asMap = (set: ReadonlySet<unknown>) => new Map([...set].map((item) => [item, true]));
const isObject = (value: unknown) => typeof value === 'object' && value !== null;

function isSameEntries(one: ReadonlyMap<unknown, unknown>, other: ReadonlyMap<unknown, unknown>): boolean {
  if (one.size !== other.size) return false;
  // A key that is an object can't be looked up, and several can be equal, so each needs its own match.
  const unmatched = [...other].filter(([key]) => isObject(key));
  return [...one].every(([key, value]) => {
    if (!isObject(key)) return other.has(key) && deepEqual(value, other.get(key));
    const match = unmatched.findIndex((entry) => deepEqual([key, value], entry));
    if (match >= 0) unmatched.splice(match, 1);
    return match >= 0;
  });
}
