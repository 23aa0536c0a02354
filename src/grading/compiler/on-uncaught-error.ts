/** The host's own `process`, saved before a worker removes it from the program's scope. */
const node = typeof process === 'object' && typeof process.on === 'function' ? process : undefined;
const listen = globalThis.addEventListener?.bind(globalThis);

/** Calls the listener for errors thrown by timers, and for rejected promises that nobody awaits. */
export function onUncaught(listener: (reason: unknown, isPromise: boolean) => void): void {
  const thrown = (reason: unknown) => listener(reason, false);
  const rejected = (reason: unknown) => listener(reason, true);
  if (node) {
    node.removeAllListeners('uncaughtException').on('uncaughtException', thrown);
    node.removeAllListeners('unhandledRejection').on('unhandledRejection', rejected);
    return;
  }
  listen('error', (event) => {
    event.preventDefault();
    thrown(event.error);
  });
  listen('unhandledrejection', (event) => {
    event.preventDefault();
    rejected(event.reason);
  });
}
