/**
 * The built-ins that the grader and the solution share. A solution that replaces `Array.prototype.includes`
 * could make a wrong result pass, or break the grader with a misleading message, so each change is detected,
 * undone and reported.
 *
 * `Date` and `Math` aren't checked, because suites replace their functions on purpose.
 */
const builtInNames = [
  'Object', 'Function', 'Array', 'String', 'Number', 'Boolean', 'Symbol', 'BigInt', 'Promise', 'Map', 'Set', 'WeakMap',
  'WeakSet', 'RegExp', 'Error', 'TypeError', 'RangeError', 'JSON', 'Reflect', 'ArrayBuffer', 'Uint8Array',
] as const; // oxfmt-ignore

/** V8's own settings on `Error`, which libraries change. */
const ignored = new Set<PropertyKey>(['stackTraceLimit', 'prepareStackTrace', 'captureStackTrace']);

/** Values whose iterator prototypes are checked, because loops, spreads and `Promise.all` depend on them. */
const iterables = {
  '[].values()': [],
  'new Map().entries()': new Map(),
  'new Set().values()': new Set(),
  "''[Symbol.iterator]()": '',
};

type Snapshot = { path: string; object: object; properties: Map<PropertyKey, PropertyDescriptor> }[];

/**
 * Takes a snapshot of the built-ins.
 *
 * @returns a function that undoes all changes since the snapshot, and returns the path of the first one, such
 * as `Array.prototype.map`
 */
export function detectTampering(): () => string | undefined {
  const snapshot: Snapshot = builtInNames.flatMap((name) => {
    const object = globalThis[name as 'Object'] as unknown as { prototype?: object };
    const targets = [{ path: name as string, object: object as object }];
    if (object.prototype) targets.push({ path: `${name}.prototype`, object: object.prototype });
    return targets.map(({ path, object }) => ({ path, object, properties: descriptorsOf(object) }));
  });
  for (const [path, iterable] of Object.entries(iterables)) {
    const object = Object.getPrototypeOf(iterable[Symbol.iterator]()) as object;
    snapshot.push({ path, object, properties: descriptorsOf(object) });
  }
  // Suites replace timers and clocks, so only deleting a global counts as tampering.
  const globals = descriptorsOf(globalThis);

  function descriptorsOf(object: object) {
    const properties = new Map<PropertyKey, PropertyDescriptor>();
    for (const key of ownKeys(object)) {
      if (!ignored.has(key)) properties.set(key, getOwnPropertyDescriptor(object, key)!);
    }
    return properties;
  }

  // Avoids `for … of` and array destructuring, because the solution might have broken the iterator that they
  // use.
  return () => {
    let changed: string | undefined;
    globals.forEach((before, key) => {
      if (getOwnPropertyDescriptor(globalThis, key)) return;
      changed ??= String(key);
      defineProperty(globalThis, key, before);
    });
    for (let at = 0; at < snapshot.length; at++) {
      const { path, object, properties } = snapshot[at]!;
      const keys = ownKeys(object);
      for (let i = 0; i < keys.length; i++) {
        const key = keys[i]!;
        if (ignored.has(key) || properties.has(key)) continue;
        changed ??= fieldOf(path, key);
        deleteProperty(object, key);
      }
      properties.forEach((before, key) => {
        const after = getOwnPropertyDescriptor(object, key);
        if (
          after &&
          sameValue(after.value, before.value) &&
          after.get === before.get &&
          after.set === before.set
        )
          return;
        changed ??= fieldOf(path, key);
        defineProperty(object, key, before);
      });
    }
    return changed;
  };
}

const fieldOf = (path: string, key: PropertyKey) =>
  typeof key === 'symbol' ? `${path}[${key.description}]` : `${path}.${String(key)}`;

const sameValue = Object.is;

const { defineProperty, deleteProperty, getOwnPropertyDescriptor, ownKeys } = Reflect;
