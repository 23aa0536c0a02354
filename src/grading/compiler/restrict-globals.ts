/**
 * The globals that a program gets besides the language: those that the workers of every browser and every Node have.
 * All others are removed, so that using them fails with a clear "is not defined" everywhere. The real protection is the
 * frame's opaque origin and its content security policy in the page, and the process of node/sandbox.ts in Node.
 */
export const hosted: readonly string[] = [
  'AbortController', 'AbortSignal', 'DOMException', 'Event', 'EventTarget', 'MessageChannel', 'MessagePort', 'TextDecoder', 'TextEncoder',
  'URL', 'URLSearchParams', 'atob', 'btoa', 'clearInterval', 'clearTimeout', 'console', 'crypto', 'performance', 'queueMicrotask', 'setInterval', 'setTimeout',
  'structuredClone',
]; // oxfmt-ignore

/** ECMAScript 2023, which Node 20 supports completely. */
const language = [
  'AggregateError', 'Array', 'ArrayBuffer', 'Atomics', 'BigInt', 'BigInt64Array', 'BigUint64Array', 'Boolean', 'DataView', 'Date',
  'Error', 'EvalError', 'FinalizationRegistry', 'Float32Array', 'Float64Array', 'Function', 'Infinity', 'Int16Array', 'Int32Array',
  'Int8Array', 'Intl', 'JSON', 'Map', 'Math', 'NaN', 'Number', 'Object', 'Promise', 'Proxy', 'RangeError', 'ReferenceError', 'Reflect',
  'RegExp', 'Set', 'String', 'Symbol', 'SyntaxError', 'TypeError', 'URIError', 'Uint16Array', 'Uint32Array', 'Uint8Array',
  'Uint8ClampedArray', 'WeakMap', 'WeakRef', 'WeakSet', 'decodeURI', 'decodeURIComponent', 'encodeURI', 'encodeURIComponent', 'escape',
  'eval', 'globalThis', 'isFinite', 'isNaN', 'parseFloat', 'parseInt', 'undefined', 'unescape',
]; // oxfmt-ignore

/** Newer features that some engines have: a program that uses them would run in one browser but not in another. */
export const newer: readonly string[] = [
  'Array.fromAsync', 'ArrayBuffer.prototype.detached', 'ArrayBuffer.prototype.transfer', 'ArrayBuffer.prototype.transferToFixedLength',
  'Atomics.pause', 'DataView.prototype.getFloat16', 'DataView.prototype.setFloat16', 'Date.prototype.toTemporalInstant', 'Error.isError',
  'Intl.DurationFormat', 'JSON.isRawJSON', 'JSON.rawJSON', 'Map.groupBy', 'Map.prototype.getOrInsert',
  'Map.prototype.getOrInsertComputed', 'Math.f16round', 'Math.sumPrecise', 'Object.groupBy', 'Promise.try', 'Promise.withResolvers',
  'RegExp.escape', 'Set.prototype.difference', 'Set.prototype.intersection', 'Set.prototype.isDisjointFrom', 'Set.prototype.isSubsetOf',
  'Set.prototype.isSupersetOf', 'Set.prototype.symmetricDifference', 'Set.prototype.union', 'Uint8Array.fromBase64',
  'Uint8Array.fromHex', 'Uint8Array.prototype.setFromBase64', 'Uint8Array.prototype.setFromHex', 'Uint8Array.prototype.toBase64',
  'Uint8Array.prototype.toHex', 'WeakMap.prototype.getOrInsert', 'WeakMap.prototype.getOrInsertComputed',
]; // oxfmt-ignore

const ofIterators = [
  'drop', 'every', 'filter', 'find', 'flatMap', 'forEach', 'map', 'reduce', 'some', 'take', 'toArray',
]; // oxfmt-ignore

/** Removes everything that does not exist on every platform. Names that begin with `__` belong to the grader. */
export function confine(scope: typeof globalThis): void {
  const kept = new Set([...hosted, ...language]);
  // A browser keeps some of its names on prototypes of the global object. The last of these also belong to other
  // objects.
  const shared: (object | null)[] = [EventTarget.prototype, Object.prototype, null];
  for (let object: object = scope; !shared.includes(object); object = Object.getPrototypeOf(object)) {
    for (const name of Object.getOwnPropertyNames(object))
      if (!kept.has(name) && !name.startsWith('__')) Reflect.deleteProperty(object, name);
  }
  // A browser would give a deleted one back from a prototype, and Node would not. Both get the same order.
  for (const name of hosted) {
    const value: unknown = Reflect.get(scope, name);
    Reflect.deleteProperty(scope, name);
    Object.defineProperty(scope, name, { value, configurable: true, writable: true });
  }
  for (const path of newer) {
    const steps = path.split('.');
    const name = steps.pop()!;
    const holder = steps.reduce<object>((object, step) => Reflect.get(object, step), scope);
    Reflect.deleteProperty(holder, name);
  }
  const iterators = Object.getPrototypeOf(Object.getPrototypeOf([].values()));
  for (const name of ofIterators) Reflect.deleteProperty(iterators, name);
  // A frame with an opaque origin has only a part of `crypto`.
  Reflect.deleteProperty(Object.getPrototypeOf(crypto), 'subtle');
  Object.defineProperty(crypto, 'randomUUID', { value: randomUUID, configurable: true, writable: true });
}

function randomUUID(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
