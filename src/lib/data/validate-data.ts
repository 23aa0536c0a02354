/** More levels than any sensible state has, but few enough that a cycle does not overflow the stack. */
export const deepest = 200;

/**
 * Freezes data, and finds anything in it that is not plain. It skips frozen parts, because it has already checked them. So a state that shares
 * most of its parts with the previous one costs almost nothing.
 */
export const validateData = (value: unknown, path: string): string | undefined => {
  const flaw = freeze(value, 0);
  return flaw && `${path}${flaw.path} ${flaw.is}`;
};

interface Flaw {
  readonly path: string;
  readonly is: string;
}

function freeze(value: unknown, depth: number): Flaw | undefined {
  if (typeof value !== 'object' || value === null) return flawOfScalar(value);
  if (Object.isFrozen(value)) return undefined;
  if (depth > deepest) return newFlaw(`is circular or more than ${deepest} levels deep`);
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      const flaw = freeze(value[index], depth + 1);
      if (flaw !== undefined) return { ...flaw, path: `[${index}]${flaw.path}` };
    }
  } else {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype !== null && !isObjectPrototype(prototype)) return newFlaw(`is a ${nameOf(value)}`);
    for (const key in value) {
      const flaw = freeze((value as Record<string, unknown>)[key], depth + 1);
      if (flaw !== undefined) return { ...flaw, path: `.${key}${flaw.path}` };
    }
  }
  Object.freeze(value);
  return undefined;
}

function flawOfScalar(value: unknown): Flaw | undefined {
  switch (typeof value) {
    case 'undefined':
      return newFlaw('is undefined, which JSON leaves out (write null)');
    case 'function':
    case 'symbol':
    case 'bigint':
      return newFlaw(`is a ${typeof value}`);
    case 'number':
      return Number.isFinite(value) ? undefined : newFlaw(`is ${value}`);
    default:
      return undefined;
  }
}

const newFlaw = (is: string): Flaw => ({ path: '', is });

/** Accepts the object prototype of any realm, because data of a page and of its worker may meet. */
export const isObjectPrototype = (prototype: unknown): boolean =>
  prototype === Object.prototype || Object.getPrototypeOf(prototype) === null;

const nameOf = (value: object): string =>
  (value.constructor as { name?: string } | undefined)?.name ?? 'object';
