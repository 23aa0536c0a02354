import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { DevServer } from './dev-server.ts';
import { connectDisk } from './file-sync-client.ts';
import { storeOnDisk, type DiskState } from './file-sync.ts';
import { pageJournal } from './read-progress.ts';

/**
 * Stores an exercise's text in its file until `signal` aborts. Of all visible pages that show the exercise, one does
 * it, and the others hear how it went. A hidden page does not, because a browser opens only six connections to a host.
 */
export async function openDisk(
  door: DevServer,
  exercise: { readonly id: ExerciseId; readonly stub: string },
  onState: (state: DiskState) => void,
  signal: AbortSignal,
): Promise<void> {
  const memory = `disk:${door.place}:${exercise.id}`;
  const others = new BroadcastChannel(memory);
  others.onmessage = ({ data }: MessageEvent<DiskState>) => onState(data);
  const options = {
    ...exercise,
    disk: connectDisk(door),
    journal: pageJournal(),
    memory,
    onState(state: DiskState) {
      onState(state);
      others.postMessage(state);
    },
  };
  const isVisible = () => document.visibilityState === 'visible';
  while (!signal.aborted) {
    await when(isVisible, signal);
    const turn = async () => {
      const leave = storeOnDisk(options);
      await when(() => !isVisible(), signal);
      await leave();
    };
    // A browser that forbids storage has no locks.
    await navigator.locks
      .request(memory, { signal }, turn)
      .catch(() => (signal.aborted ? undefined : turn()));
  }
  others.close();
}

/** Resolves once the page is visible, or hidden, or `signal` aborts. */
function when(holds: () => boolean, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const look = () => {
      if (!holds() && !signal.aborted) return;
      document.removeEventListener('visibilitychange', look);
      resolve();
    };
    document.addEventListener('visibilitychange', look);
    signal.addEventListener('abort', look, { once: true });
    look();
  });
}
