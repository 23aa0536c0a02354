import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { findLocalServer, type LocalServerInfo } from './local-server-info.ts';
import { createFileClient } from './file-sync-client.ts';
import { pullFile, startFileSync, type FileSyncState } from './file-sync.ts';
import { progressReader, sharedVersionedStore } from './read-progress.ts';

let client: ReturnType<typeof createFileClient> | undefined;

/** Undefined on a hosted site. */
export function sharedFileClient() {
  const server = findLocalServer();
  return server && (client ??= createFileClient(server));
}

/**
 * Stores the changes that other programs have made to these exercises' files. If a file can't be read, for example
 * behind a proxy, the browser's copy stays, as it does on the exercise's page.
 */
export async function pullFiles(ids: readonly ExerciseId[]): Promise<void> {
  const server = findLocalServer();
  const disk = sharedFileClient();
  if (!server || !disk) return;
  const options = { disk, store: sharedVersionedStore(), clone: server.place };
  await Promise.allSettled(ids.map(async (id) => pullFile({ ...options, id, stub: await disk.stub(id) })));
}

/** Sends the unsent edits of these exercises. One that fails is sent when its exercise's page opens. */
export async function pushFiles(ids: readonly ExerciseId[]): Promise<void> {
  const server = findLocalServer();
  const client = sharedFileClient();
  if (!server || !client) return;
  // A subscription would take one of the browser's six connections for each exercise.
  const disk = { ...client, subscribe: () => () => {} };
  const options = { disk, store: sharedVersionedStore(), clone: server.place, onState() {} };
  await Promise.allSettled(
    ids.map(async (id) => {
      const finish = startFileSync({ ...options, id, stub: await disk.stub(id) });
      await finish();
    }),
  );
}

const lockName = ({ place }: LocalServerInfo, id: ExerciseId) => `disk:${place}:${id}`;

/** Syncs these exercises once, in both directions. It leaves out those whose own page is syncing them. */
export async function syncClosedFiles(ids: readonly ExerciseId[]): Promise<void> {
  if (ids.length === 0) return;
  // There are no locks if storage is blocked.
  const { held = [] } = await navigator.locks.query().catch(() => ({ held: [] }));
  const closed = ids.filter((id) => !held.some(({ name }) => name === lockName(findLocalServer()!, id)));
  await pullFiles(closed);
  await pushFiles(closed.filter((id) => progressReader().newest(`exercise:${id}`)?.file?.unsent));
}

/**
 * Syncs an exercise with its file until `signal` aborts. A Web Lock elects one visible tab to do it, and that
 * tab broadcasts the status to the others. Hidden tabs don't sync, because a browser opens only six
 * connections per host.
 */
export async function runFileSyncSession(
  server: LocalServerInfo,
  exercise: { readonly id: ExerciseId; readonly stub: string },
  onState: (state: FileSyncState) => void,
  signal: AbortSignal,
): Promise<void> {
  const name = lockName(server, exercise.id);
  const channel = new BroadcastChannel(name);
  channel.onmessage = ({ data }: MessageEvent<FileSyncState>) => onState(data);
  const options = {
    ...exercise,
    disk: createFileClient(server),
    store: sharedVersionedStore(),
    clone: server.place,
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
    // The tab with the lock can't see an edit that didn't fit into storage, so this tab then syncs without it.
    const waiting = new AbortController();
    signal.addEventListener('abort', () => waiting.abort(), { once: true });
    const unsubscribe = options.store.subscribe(() => {
      if (options.store.heldNames().includes(`exercise:${exercise.id}`)) waiting.abort();
    });
    try {
      if (!signal.aborted) await navigator.locks.request(name, { signal: waiting.signal }, syncWhileVisible);
    } catch {
      // There are no locks if storage is blocked, or on an insecure origin, for which the server responds with advice.
      if (!signal.aborted) await syncWhileVisible();
    }
    unsubscribe();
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
