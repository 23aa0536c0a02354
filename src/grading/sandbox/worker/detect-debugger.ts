import type { CompiledProgram } from '../../compiler/compile-program.ts';
import type { DebuggerNotice, WorkerPort } from '../protocol.ts';

/**
 * Finds out whether a debugger can pause this worker, and tells the frame. Browsers have no API for this. Call it before
 * any of the learner's code runs, so that the code can't fake the result to escape its time limits.
 */
export function detectDebugger(port: WorkerPort, { modules }: CompiledProgram): boolean {
  const report = (isAttached: boolean) => {
    port.postMessage({ type: 'debugger', isAttached } satisfies DebuggerNotice);
    return isAttached;
  };
  if (navigator.userAgent.includes('Chrome/')) return report(isEvalCacheDisabled());
  // Other browsers reveal a debugger only by pausing. That's acceptable only if the learner has asked for a pause.
  if (!Object.values(modules).some(({ body }) => /(^|[;{})])\s*debugger\s*([;}]|$)/m.test(body)))
    return false;
  report(true);
  return report(millisecondsFor(() => evaluate(pauseOnce)) > 100);
}

/** An indirect call, so that the code runs in the global scope. */
const evaluate = globalThis.eval;

/** A string, because minifiers remove the statement. */
const pauseOnce = 'debugger; // The course is checking for a debugger. Resume to reach your code.';

/**
 * V8 turns off its compilation cache while a debugger is attached (`Debug::UpdateState`). With the cache, evaluating the
 * same text again takes microseconds. Without it, ten evaluations of this text take several milliseconds. One fast
 * attempt settles it, so a busy machine doesn't look like a debugger.
 */
function isEvalCacheDisabled(): boolean {
  const code = `if(0)[${'0,'.repeat(10_000)}]`;
  const evaluateTenTimes = () => {
    for (let count = 0; count < 10; count++) evaluate(code);
  };
  for (let attempt = 0; attempt < 5; attempt++) if (millisecondsFor(evaluateTenTimes) < 0.5) return false;
  return true;
}

function millisecondsFor(work: () => void): number {
  const start = performance.now();
  work();
  return performance.now() - start;
}
