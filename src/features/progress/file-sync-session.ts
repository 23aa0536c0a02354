import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { DevServerInfo } from './dev-server-info.ts';
import { createFileClient } from './file-sync-client.ts';
import { startFileSync, type FileSyncState } from './file-sync.ts';
import { sharedVersionedStore } from './read-progress.ts';

/**
 * Syncs an exercise with its file until `signal` aborts. A Web Lock elects one visible tab to do it, and that
 * tab broadcasts the status to the others. Hidden tabs don't sync, because a browser opens only six
 * connections per host.
 */
export async function runFileSyncSession(
  server: DevServerInfo,
  exercise: { readonly id: ExerciseId; readonly stub: string },
  onState: (state: FileSyncState) => void,
  signal: AbortSignal,
): Promise<void> {
  const memory = `disk:${server.place}:${exercise.id}`;
  const channel = new BroadcastChannel(memory);
  channel.onmessage = ({ data }: MessageEvent<FileSyncState>) => onState(data);
  const options = {
    ...exercise,
    disk: createFileClient(server),
    journal: sharedVersionedStore(),
    memory,
    onState(state: FileSyncState) {
      onState(state);
      channel.postMessage(state);
    },
  };
  const isVisible = () => document.visibilityState === 'visible';
  while (!signal.aborted) {
    await when(isVisible, signal);
    const syncWhileVisible = async () => {
      const stop = startFileSync(options);
      await when(() => !isVisible(), signal);
      await stop();
    };
    // A browser that blocks storage also blocks locks.
    await navigator.locks
      .request(memory, { signal }, syncWhileVisible)
      .catch(() => (signal.aborted ? undefined : syncWhileVisible()));
  }
  channel.close();
}

/** Resolves when `holds` is true after a visibility change, or when `signal` aborts. */
function when(holds: () => boolean, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (!holds() && !signal.aborted) return;
      document.removeEventListener('visibilitychange', check);
      resolve();
    };
    document.addEventListener('visibilitychange', check);
    signal.addEventListener('abort', check, { once: true });
    check();
  });
}
