export const workerLoadErrorEvent = 'lockstep:worker-is-missing';

/**
 * A worker's load error fires only on the Worker object. This forwards it to the window, for
 * src/features/bootstrap/chunk-load-recovery.ts and src/offline/register-service-worker.ts.
 */
export function forwardLoadErrors(worker: Worker): Worker {
  worker.addEventListener('error', (event) => {
    // An `ErrorEvent` is a runtime error, not a load error.
    if (event instanceof ErrorEvent) return;
    dispatchEvent(new Event(workerLoadErrorEvent));
  });
  return worker;
}
