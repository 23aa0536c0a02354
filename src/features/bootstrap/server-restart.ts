/** Fired on the window by chunk-load-recovery.ts, which is in another bundle than its listeners. */
export const serverRestartEvent = 'lockstep:server-restarted';

/**
 * After a failed download, resolves when `npm start` serves this page's build again. It never resolves on a hosted site,
 * or if the download failed for another reason.
 */
export const whenServerRestarts = (): Promise<void> =>
  new Promise((resolve) => addEventListener(serverRestartEvent, () => resolve(), { once: true }));
