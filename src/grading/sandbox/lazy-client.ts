import type * as Client from './client.ts';
import { runnerProblems } from '../verdict/runner-problems.ts';
import type { RunEvent, RunHandle, RunRequest } from './runner-types.ts';

/** Loads the sandbox client lazily, for pages that a reader might leave without running anything. */
let client: typeof Client | undefined;
const load = async () => (client ??= await import(/* webpackChunkName: "lockstep-client" */ './client.ts'));

/** Like the client's `runProgram`. The first call loads the client, and later runs start immediately. */
export function runProgram(request: RunRequest, onEvent: (event: RunEvent) => void): RunHandle {
  if (client) return client.runProgram(request, onEvent);
  let started: RunHandle | undefined;
  let isStopped = false;
  load().then(
    ({ runProgram }) => {
      if (!isStopped) started = runProgram(request, onEvent);
    },
    () => onEvent({ kind: 'ended', end: { status: 'unavailable', message: runnerProblems.notLoaded } }),
  );
  return {
    stop() {
      if (started) return started.stop();
      if (!isStopped) onEvent({ kind: 'ended', end: { status: 'stopped' } });
      isStopped = true;
    },
  };
}
