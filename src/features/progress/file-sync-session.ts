import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { findDevServer, type DevServerInfo } from './dev-server-info.ts';
import { createFileClient } from './file-sync-client.ts';
import { pullFile, startFileSync, type FileSyncState } from './file-sync.ts';
import { sharedVersionedStore } from './read-progress.ts';

const memoryName = ({ place }: DevServerInfo, id: ExerciseId) => `disk:${place}:${id}`;

let client: ReturnType<typeof createFileClient> | undefined;

/** Undefined on a production build. */
export function sharedFileClient() {
  const server = findDevServer();
  return server && (client ??= createFileClient(server));
}

/**
 * Stores the changes that other programs have made to these exercises' files. If a file can't be read, for example
 * behind a proxy, the browser's copy stays, as it does on the exercise's page.
 */
export async function pullFiles(ids: readonly ExerciseId[]): Promise<void> {
  const server = findDevServer();
  const disk = sharedFileClient();
  if (!server || !disk) return;
  const journal = sharedVersionedStore();
  await Promise.allSettled(
    ids.map(async (id) =>
      pullFile({ id, stub: await disk.stub(id), disk, journal, memory: memoryName(server, id) }),
    ),
  );
}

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
  const memory = memoryName(server, exercise.id);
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
    try {
      await navigator.locks.request(memory, { signal }, syncWhileVisible);
    } catch {
      // There are no locks if storage is blocked, or on an insecure origin, for which the server responds with advice.
      if (!signal.aborted) await syncWhileVisible();
    }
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
