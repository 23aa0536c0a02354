import { sharedFileClient, syncClosedFiles } from './file-sync-session.ts';
import { progressStore } from './progress-store.ts';
import { createProgressSync } from './progress-sync.ts';

/** How long the page waits after a change before it sends it, and between two looks at the disk. */
const intervalMs = 1_000;

/** Makes one exchange with the terminal's record. Import this module only under `npm start`. */
export const syncProgress = createProgressSync({
  disk: sharedFileClient()!,
  store: progressStore(),
  syncFiles: syncClosedFiles,
});

/** Keeps exchanging while the page is visible, because a terminal can be open beside it. */
export function startProgressSync(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const schedule = () => (timer ??= setTimeout(sync, intervalMs));
  function sync(): void {
    clearTimeout(timer);
    timer = undefined;
    // Also after a failure, because a stopped server can be restarted.
    const repeat = () => document.hidden || schedule();
    syncProgress().then(repeat, repeat);
  }
  progressStore().subscribe((isFromOtherTab) => isFromOtherTab || schedule());
  for (const event of ['focus', 'blur', 'visibilitychange']) addEventListener(event, sync);
  sync();
}
