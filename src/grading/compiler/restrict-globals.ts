/**
 * The host globals that a program can use, which workers have in every browser and Node version. All others
 * are removed, so that using them fails with the same "is not defined" everywhere. This isn't a security
 * boundary: that's the frame's opaque origin and content security policy in the browser, and
 * `sandbox/process/sandbox.ts` in Node.
 *
 * `MessageChannel` isn't one of them: to deliver a message, Node 22 and later load network modules that the sandbox has
 * emptied.
 */
export const hostGlobals: readonly string[] = [
  'AbortController', 'AbortSignal', 'DOMException', 'Event', 'EventTarget', 'MessagePort', 'TextDecoder', 'TextEncoder',
  'URL', 'URLSearchParams', 'atob', 'btoa', 'clearInterval', 'clearTimeout', 'console', 'crypto', 'performance', 'queueMicrotask', 'setInterval', 'setTimeout',
  'structuredClone',
]; // oxfmt-ignore

/** ECMAScript 2023, which Node 20 supports completely. */
const languageGlobals = [
  'AggregateError', 'Array', 'ArrayBuffer', 'Atomics', 'BigInt', 'BigInt64Array', 'BigUint64Array', 'Boolean', 'DataView', 'Date',
  'Error', 'EvalError', 'FinalizationRegistry', 'Float32Array', 'Float64Array', 'Function', 'Infinity', 'Int16Array', 'Int32Array',
  'Int8Array', 'Intl', 'JSON', 'Map', 'Math', 'NaN', 'Number', 'Object', 'Promise', 'Proxy', 'RangeError', 'ReferenceError', 'Reflect',
  'RegExp', 'Set', 'String', 'Symbol', 'SyntaxError', 'TypeError', 'URIError', 'Uint16Array', 'Uint32Array', 'Uint8Array',
  'Uint8ClampedArray', 'WeakMap', 'WeakRef', 'WeakSet', 'decodeURI', 'decodeURIComponent', 'encodeURI', 'encodeURIComponent', 'escape',
  'eval', 'globalThis', 'isFinite', 'isNaN', 'parseFloat', 'parseInt', 'undefined', 'unescape',
]; // oxfmt-ignore

/** Newer features that some engines have: a program that uses them would run in one browser but not in another. */
export const unsupportedBuiltIns: readonly string[] = [
  'Array.fromAsync', 'ArrayBuffer.prototype.detached', 'ArrayBuffer.prototype.transfer', 'ArrayBuffer.prototype.transferToFixedLength',
  'Atomics.pause', 'DataView.prototype.getFloat16', 'DataView.prototype.setFloat16', 'Date.prototype.toTemporalInstant', 'Error.isError',
  'Intl.DurationFormat', 'JSON.isRawJSON', 'JSON.rawJSON', 'Map.groupBy', 'Map.prototype.getOrInsert',
  'Map.prototype.getOrInsertComputed', 'Math.f16round', 'Math.sumPrecise', 'Object.groupBy', 'Promise.try', 'Promise.withResolvers',
  'RegExp.escape', 'Set.prototype.difference', 'Set.prototype.intersection', 'Set.prototype.isDisjointFrom', 'Set.prototype.isSubsetOf',
  'Set.prototype.isSupersetOf', 'Set.prototype.symmetricDifference', 'Set.prototype.union', 'Uint8Array.fromBase64',
  'Uint8Array.fromHex', 'Uint8Array.prototype.setFromBase64', 'Uint8Array.prototype.setFromHex', 'Uint8Array.prototype.toBase64',
  'Uint8Array.prototype.toHex', 'WeakMap.prototype.getOrInsert', 'WeakMap.prototype.getOrInsertComputed',
]; // oxfmt-ignore

const iteratorHelpers = [
  'drop', 'every', 'filter', 'find', 'flatMap', 'forEach', 'map', 'reduce', 'some', 'take', 'toArray',
]; // oxfmt-ignore

/**
 * Removes every global that isn't available on all platforms. Names that start with `__` belong to the
 * grader.
 */
export function restrictGlobals(scope: typeof globalThis): void {
  const allowed = new Set([...hostGlobals, ...languageGlobals]);
  // Browsers define some globals on the global object's prototypes. Stop at the prototypes that other objects
  // share.
  const shared: (object | null)[] = [EventTarget.prototype, Object.prototype, null];
  for (let object: object = scope; !shared.includes(object); object = Object.getPrototypeOf(object)) {
    for (const name of Object.getOwnPropertyNames(object))
      if (!allowed.has(name) && !name.startsWith('__')) Reflect.deleteProperty(object, name);
  }
  // Redefine these as own properties, so that deleting and enumerating them works the same way in browsers
  // and in Node.
  for (const name of hostGlobals) {
    const value: unknown = Reflect.get(scope, name);
    Reflect.deleteProperty(scope, name);
    Object.defineProperty(scope, name, { value, configurable: true, writable: true });
  }
  for (const path of unsupportedBuiltIns) {
    const steps = path.split('.');
    const name = steps.pop()!;
    const holder = steps.reduce<object>((object, step) => Reflect.get(object, step), scope);
    Reflect.deleteProperty(holder, name);
  }
  const iterators = Object.getPrototypeOf(Object.getPrototypeOf([].values()));
  for (const name of iteratorHelpers) Reflect.deleteProperty(iterators, name);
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
