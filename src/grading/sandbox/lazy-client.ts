import type * as Client from './client.ts';
import { loadFailure } from './load-failure.ts';
import type { RunEvent, RunHandle, RunRequest } from './runner.ts';

/** The runner, for pages that a reader may leave without running anything. */
let client: typeof Client | undefined;
const load = async () => (client ??= await import(/* webpackChunkName: "lockstep-client" */ './client.ts'));

/** As `run` of the client, which loads with the first call. Later runs begin at once. */
export function run(request: RunRequest, onEvent: (event: RunEvent) => void): RunHandle {
  if (client) return client.run(request, onEvent);
  let started: RunHandle | undefined;
  let isStopped = false;
  load().then(
    ({ run }) => {
      if (!isStopped) started = run(request, onEvent);
    },
    (error: unknown) => onEvent({ kind: 'ended', end: { how: 'failed', failure: loadFailure(error) } }),
  );
  return {
    stop() {
      if (started) return started.stop();
      if (!isStopped) onEvent({ kind: 'ended', end: { how: 'stopped' } });
      isStopped = true;
    },
  };
}
