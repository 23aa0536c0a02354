import type { PreparedJob } from './compile-job.ts';
import type { SandboxJob } from './protocol.ts';
import { compileTimeoutFailure } from './compile-timeout.ts';
import { startWatchdog, type Watchdog } from './watchdog.ts';

/** A worker that runs compiler.entry.ts. */
export type CompilerWorker = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>;

export interface CompileQueue {
  /** Queues a job. `onPrepared` is called once, unless the job is canceled. */
  compile(id: number, job: SandboxJob, onPrepared: (prepared: PreparedJob) => void): void;
  /** @returns whether the job was still waiting for its result */
  cancel(id: number): boolean;
}

/**
 * Compiles one job at a time in a worker that is reused, because a warm compiler is ten times faster. Parsing takes
 * exponential time on some inputs, so a worker that exceeds the limit is replaced.
 *
 * @param limitMs per job, without the time that it waits in the queue
 */
export function openCompiler(spawn: () => CompilerWorker, limitMs: number): CompileQueue {
  const jobs = new Map<
    number,
    { readonly job: SandboxJob; readonly onPrepared: (prepared: PreparedJob) => void }
  >();
  let current: { readonly id: number; readonly watchdog: Watchdog } | undefined;
  let worker: CompilerWorker | undefined = start();

  function start(): CompilerWorker {
    const started = spawn();
    started.onmessage = ({ data }: MessageEvent<PreparedJob>) => finish(data);
    started.onerror = (event) => {
      event.preventDefault();
      giveUp();
    };
    return started;
  }

  function giveUp() {
    if (worker) {
      worker.onmessage = worker.onerror = null;
      worker.terminate();
    }
    worker = undefined;
    finish({ response: { say: 'failed', failure: compileTimeoutFailure } });
  }

  function finish(prepared: PreparedJob) {
    if (!current) return;
    const { id, watchdog } = current;
    const waiting = jobs.get(id);
    watchdog.stop();
    jobs.delete(id);
    current = undefined;
    waiting?.onPrepared(prepared);
    compileNext();
  }

  function compileNext() {
    const [next] = jobs;
    if (current || !next) return;
    const [id, { job }] = next;
    current = { id, watchdog: startWatchdog({ blocked: limitMs, total: limitMs }, giveUp) };
    (worker ??= start()).postMessage(job);
  }

  return {
    compile(id, job, onPrepared) {
      jobs.set(id, { job, onPrepared });
      compileNext();
    },
    cancel: (id) => jobs.delete(id),
  };
}
