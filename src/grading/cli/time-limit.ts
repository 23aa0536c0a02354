import { createContext, Script } from 'node:vm';

const context = createContext({});
const call = new Script('work()');

/**
 * Interrupts synchronous work that takes longer than `ms`, such as compiling hostile code. An interrupted function
 * doesn't run its `finally` blocks, so discard any state that it was changing.
 *
 * @returns undefined if the work was interrupted
 */
export function withTimeLimit<Result>(ms: number, work: () => Result): Result | undefined {
  const original = SyntaxError;
  context['work'] = work;
  try {
    return call.runInContext(context, { timeout: ms, displayErrors: false }) as Result;
  } catch (error) {
    if ((error as NodeJS.ErrnoException | null)?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    // The compiler replaces this global while it locates a syntax error (see `furthestError`).
    globalThis.SyntaxError = original;
    return undefined;
  } finally {
    context['work'] = undefined;
  }
}
