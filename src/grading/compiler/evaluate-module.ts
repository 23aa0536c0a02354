type Exports = Record<string, unknown>;

/**
 * Runs a module's code, which fills in `exports`.
 *
 * @param run returns a promise if the module has a top-level `await`
 * @returns a function that runs the code again, and returns the new exports. It's synchronous, so for a module with a
 * top-level `await`, it returns the first ones.
 */
export async function evaluateModule(
  run: (exports: Exports) => unknown,
  exports: Exports,
): Promise<() => Exports> {
  const pending = run(exports);
  await pending;
  if (pending !== undefined) return () => exports;
  return () => {
    const fresh = {};
    run(fresh);
    return fresh;
  };
}
