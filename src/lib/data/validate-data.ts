/** More levels than any sensible state has, but few enough that a cycle does not overflow the stack. */
export const maxDataDepth = 200;

/**
 * Deep-freezes a value and checks that it's plain, JSON-safe data. Frozen parts were checked before and are
 * skipped, so a state that shares most of its parts with the previous one is cheap.
 *
 * @param path the value's name in the error message
 * @returns an error message, or undefined if it's valid
 */
export const freezeAndValidatePlainData = (value: unknown, path: string): string | undefined => {
  const invalid = freeze(value, 0);
  return invalid && `${path}${invalid.path} ${invalid.problem}`;
};

interface InvalidValue {
  readonly path: string;
  readonly problem: string;
}

/** Doesn't call `deepFreeze`: this runs after every simulated step, and a second pass halves the simulator's speed. */
function freeze(value: unknown, depth: number): InvalidValue | undefined {
  if (typeof value !== 'object' || value === null) return checkScalar(value);
  if (Object.isFrozen(value)) return undefined;
  if (depth > maxDataDepth) return invalidValue(`is circular or more than ${maxDataDepth} levels deep`);
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      const invalid = freeze(value[index], depth + 1);
      if (invalid !== undefined) return { ...invalid, path: `[${index}]${invalid.path}` };
    }
  } else {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype !== null && !isObjectPrototype(prototype)) return invalidValue(`is a ${nameOf(value)}`);
    for (const key in value) {
      const invalid = freeze((value as Record<string, unknown>)[key], depth + 1);
      if (invalid !== undefined) return { ...invalid, path: `.${key}${invalid.path}` };
    }
  }
  Object.freeze(value);
  return undefined;
}

function checkScalar(value: unknown): InvalidValue | undefined {
  switch (typeof value) {
    case 'undefined':
      return invalidValue('is undefined, which JSON leaves out (write null)');
    case 'function':
    case 'symbol':
    case 'bigint':
      return invalidValue(`is a ${typeof value}`);
    case 'number':
      return Number.isFinite(value) ? undefined : invalidValue(`is ${value}`);
    default:
      return undefined;
  }
}

const invalidValue = (problem: string): InvalidValue => ({ path: '', problem });

/** Accepts the object prototype of any realm, because data can cross between a page and its worker. */
export const isObjectPrototype = (prototype: unknown): boolean =>
  prototype === Object.prototype || Object.getPrototypeOf(prototype) === null;

const nameOf = (value: object): string =>
  (value.constructor as { name?: string } | undefined)?.name ?? 'object';
