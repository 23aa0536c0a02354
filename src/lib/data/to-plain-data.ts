/**
 * Lets a solution return class instances where a type asks for a record. The tests and the simulator clone, compare and
 * store plain data, so each instance is converted as it leaves the solution.
 */
import { isObjectPrototype } from './validate-data.ts';

/** Deeper values are left as they are, for the caller's own validation to reject. */
const maxDepth = 200;

export interface PlainDataOptions {
  /** Whether to convert the instances of the class with this name. By default, all except built-ins such as `Map`. */
  readonly isRecordClass?: (name: string) => boolean;
  /** Whether a getter with this name is a field of the record, and not a helper of the class. By default, it is. */
  readonly isField?: (name: string) => boolean;
}

/** @returns a function that replaces each instance in a value with a plain object. Parts without one aren't copied. */
export function createPlainDataConverter({
  isRecordClass = () => true,
  isField = () => true,
}: PlainDataOptions = {}): <Value>(value: Value) => Value {
  /** Successive states share most of their parts, so each part is visited once. This also ends cycles. */
  const visited = new WeakSet<object>();

  function convert(value: unknown, depth: number): unknown {
    if (typeof value !== 'object' || value === null || depth > maxDepth || visited.has(value)) return value;
    visited.add(value);
    const result = convertObject(value, depth);
    if (result !== value) {
      visited.delete(value);
      visited.add(result);
    }
    return result;
  }

  function convertObject(value: object, depth: number): object {
    if (Array.isArray(value)) {
      const items = value.map((item) => convert(item, depth + 1));
      return items.some((item, index) => !Object.is(item, value[index])) ? items : value;
    }
    const prototype: unknown = Object.getPrototypeOf(value);
    const isPlain = prototype === null || isObjectPrototype(prototype);
    const isBuiltIn = !isPlain && Object.prototype.toString.call(value) !== '[object Object]';
    if (isBuiltIn || !(isPlain || isRecordClass(value.constructor.name))) return value;
    const before = Object.entries(value);
    const fields = before.map(([name, inner]) => [name, convert(inner, depth + 1)] as const);
    if (!isPlain) return withMembers(Object.fromEntries(fields), value, depth);
    return fields.some(([, inner], index) => !Object.is(inner, before[index]![1]))
      ? Object.fromEntries(fields)
      : value;
  }

  /** Methods and helpers stay available to the solution, but aren't enumerable, so they aren't compared or cloned. */
  function withMembers(plain: object, instance: object, depth: number): object {
    let prototype = Object.getPrototypeOf(instance) as object | null;
    for (
      ;
      prototype && prototype !== Object.prototype;
      prototype = Object.getPrototypeOf(prototype) as object
    )
      for (const [name, { get, value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
        if (name === 'constructor' || Object.hasOwn(plain, name)) continue;
        if (get && isField(name)) Object.assign(plain, { [name]: convert(get.call(instance), depth + 1) });
        else if (get) Object.defineProperty(plain, name, { get: get.bind(instance) });
        else if (typeof value === 'function')
          Object.defineProperty(plain, name, { value: value.bind(instance) });
      }
    return plain;
  }

  return <Value>(value: Value) => convert(value, 0) as Value;
}
