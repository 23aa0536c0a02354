const { Blob, URL } = globalThis;
/** An indirect call, so that the code cannot see local names. */
const evaluateText = globalThis.eval as (code: string) => unknown;
const load = (globalThis as { importScripts?: (address: string) => void }).importScripts?.bind(globalThis);

/** JavaScriptCore forgets the path that code names in its last line. Without it, no error would have a line. */
const forgetsPaths = !String(evaluateText('new Error().stack\n//# sourceURL=/path.js')).includes('/path.js');

/** By the address of a script. */
const paths = new Map<string, string>();

/** The value of an expression. In a stack trace, its frames have this path. */
export function evaluate(code: string, path: string): unknown {
  if (!forgetsPaths || !load) return evaluateText(code);
  const scope = globalThis as { __lockstep_value?: unknown };
  const address = URL.createObjectURL(new Blob([`__lockstep_value=${code}`], { type: 'text/javascript' }));
  paths.set(address, path);
  // It runs at once. Its address stays valid, or else WebKit would hide the errors that its timers throw.
  load(address);
  const value = scope.__lockstep_value;
  delete scope.__lockstep_value;
  return value;
}

/** A stack trace with paths, where the engine gives the addresses of scripts. */
export const withPaths = (stack: string): string =>
  [...paths].reduce((text, [address, path]) => text.replaceAll(address, path), stack);
