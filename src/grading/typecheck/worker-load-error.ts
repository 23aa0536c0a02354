export const workerIsMissing = 'lockstep:worker-is-missing';

/**
 * Only a worker itself hears that its script could not be loaded. This passes it on to the window, and so to
 * src/features/bootstrap/chunk-load-recovery.ts.
 */
export function watched(worker: Worker): Worker {
  worker.addEventListener('error', (event) => {
    // An error of the running script has a message, and is another matter.
    if (event instanceof ErrorEvent) return;
    dispatchEvent(new Event(workerIsMissing));
    // The service worker keeps an old edition, but not its largest scripts.
    navigator.serviceWorker
      ?.getRegistration()
      .then((registration) => registration?.update())
      .catch(() => {}); // the browser forbids it, or there is no network
  });
  return worker;
}
