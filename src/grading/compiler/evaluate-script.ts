const { Blob, URL } = globalThis;
/** An indirect call, so that the code cannot see local names. */
const evaluateText = globalThis.eval as (code: string) => unknown;
const load = (globalThis as { importScripts?: (url: string) => void }).importScripts?.bind(globalThis);

/** JavaScriptCore ignores `sourceURL` in evaluated code, so its errors would have no line numbers. */
const ignoresSourceUrl = !String(evaluateText('new Error().stack\n//# sourceURL=/path.js')).includes(
  '/path.js',
);

/** Maps each script's blob URL to its path. */
const paths = new Map<string, string>();

/** Evaluates an expression so that its frames have `path` in stack traces. */
export function evaluateScript(code: string, path: string): unknown {
  if (!ignoresSourceUrl || !load) return evaluateText(code);
  const scope = globalThis as { __lockstep_value?: unknown };
  const url = URL.createObjectURL(new Blob([`__lockstep_value=${code}`], { type: 'text/javascript' }));
  paths.set(url, path);
  // This runs synchronously. The URL isn't revoked, because WebKit would then hide errors thrown by the
  // script's timers.
  load(url);
  const value = scope.__lockstep_value;
  delete scope.__lockstep_value;
  return value;
}

/** Replaces the blob URLs in a stack trace with the scripts' paths. */
export const restoreStackPaths = (stack: string): string =>
  [...paths].reduce((text, [url, path]) => text.replaceAll(url, path), stack);
