import { openWorkerPool } from '../../grading/sandbox/process/worker-pool.ts';
import type { SandboxProgramRunner } from '../exercise/run-in-sandbox.ts';

/** Implements the page's `SandboxProgramRunner` interface with sandboxed Node workers. */
export async function createNodeProgramRunner(): Promise<SandboxProgramRunner> {
  const workers = await openWorkerPool();
  return ({ files, entry }, onEvent) => {
    void workers.run(files, entry).then((messages) => {
      for (const message of messages) {
        if (message.say === 'told') onEvent({ kind: 'told', value: message.value });
        if (message.say === 'finished') onEvent({ kind: 'ended', end: { how: 'finished', ms: message.ms } });
        if (message.say === 'failed')
          onEvent({ kind: 'ended', end: { how: 'failed', failure: message.failure } });
      }
    });
    return { stop: () => {} };
  };
}
