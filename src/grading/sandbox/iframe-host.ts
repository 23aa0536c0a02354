import { limitsOfJob } from '../verdict/time-limits.ts';
import { openCompiler, type CompileQueue, type CompileResult } from './compile-queue.ts';
import { createOutputLimiter } from './limit-output.ts';
import type {
  DebuggerNotice,
  FrameCommand,
  FrameEnvelope,
  FrameMessage,
  KillReason,
  SandboxLimits,
  CompiledJob,
  RunWorkerScriptName,
  WorkerMessage,
} from './protocol.ts';
import { startWatchdog, type Watchdog } from './watchdog.ts';

interface Run {
  readonly kind: RunWorkerScriptName;
  readonly worker: Worker;
  readonly port: MessagePort;
  readonly watchdog: Watchdog;
  readonly limit: ReturnType<typeof createOutputLimiter>;
}

/**
 * Runs inside `<iframe sandbox="allow-scripts">`, which has an opaque origin, no storage and no network
 * access. It starts one worker for compiling and a new one for every run, keeps a spare ready, and terminates
 * workers that stop making progress.
 */
export function startFrame(parent: MessagePort, limits: SandboxLimits): void {
  let compiler: CompileQueue | undefined;
  const sources: Partial<Record<RunWorkerScriptName, string>> = {};
  const spares: Partial<Record<RunWorkerScriptName, Worker | undefined>> = {};
  const runs = new Map<number, Run>();
  const post = (id: number, message: FrameMessage) => parent.postMessage({ id, message });
  const reportBlocked = (id: number) => parent.postMessage({ id, isBlocked: true } satisfies FrameEnvelope);

  function spawn(kind: RunWorkerScriptName): Worker | undefined {
    let worker: Worker;
    try {
      worker = new Worker(sources[kind]!);
    } catch {
      return undefined; // Some browsers throw if a policy blocks a worker. The others fire `error`.
    }
    // A spare that has failed would never respond. Without it, the next run starts a worker and sees the error.
    worker.onerror = (event) => {
      event.preventDefault();
      worker.terminate();
      delete spares[kind];
    };
    return worker;
  }

  function keepSpare(kind: RunWorkerScriptName) {
    spares[kind] ??= spawn(kind);
  }

  function start({ id, kind, job, course }: Extract<FrameCommand, { command: 'start' }>) {
    function onPrepared(prepared: CompileResult) {
      if (prepared === 'blocked') return reportBlocked(id);
      // A compile error quotes the source, so it can be as long as the source.
      if ('response' in prepared) return post(id, createOutputLimiter()(prepared.response)[0]!);
      const { job: compiledJob } = prepared;
      const { entry, modules } = compiledJob.program;
      dispatch(id, kind, { ...compiledJob, program: { entry, modules: { ...course, ...modules } } });
    }
    if ('program' in job) onPrepared({ job });
    else compiler!.compile(id, job, onPrepared);
  }

  function dispatch(id: number, kind: RunWorkerScriptName, compiledJob: CompiledJob) {
    const worker = spares[kind] ?? spawn(kind);
    delete spares[kind];
    if (!worker) return reportBlocked(id);
    // A worker sends a message before it runs the program. Until then, a failure can't be the program's.
    let hasStarted = false;
    const fail = (reason: KillReason) => (hasStarted ? end(id, reason) : close(id) && reportBlocked(id));
    const { port1, port2 } = new MessageChannel();
    // From outside, a worker at a breakpoint looks like a blocked one, so no time passes while a debugger is attached.
    let isDebugging = false;
    const watchdog = startWatchdog(limitsOfJob(compiledJob, limits), fail, () =>
      isDebugging ? 0 : undefined,
    );
    runs.set(id, { kind, worker, port: port1, watchdog, limit: createOutputLimiter() });
    port1.onmessage = ({ data }: MessageEvent<WorkerMessage | DebuggerNotice>) => {
      if (!hasStarted) parent.postMessage({ id, hasStarted: true } satisfies FrameEnvelope);
      hasStarted = true;
      if (data.type !== 'debugger') return onWorkerMessage(id, data);
      isDebugging = data.isAttached;
      parent.postMessage({ id, isDebugging });
    };
    worker.onerror = (event) => {
      event.preventDefault();
      fail('crashed');
    };
    worker.postMessage({ port: port2, job: compiledJob }, [port2]);
    // Delay the spare worker, so that starting it doesn't compete with this run for the CPU.
    setTimeout(keepSpare, 300, kind);
  }

  function onWorkerMessage(id: number, message: WorkerMessage) {
    const run = runs.get(id);
    if (!run) return;
    run.watchdog.heartbeat();
    if (message.type === 'heartbeat') return;
    for (const allowed of run.limit(message)) {
      post(id, allowed);
      if (allowed.type === 'finished' || allowed.type === 'failed') close(id);
    }
  }

  function close(id: number): boolean {
    const run = runs.get(id);
    if (!run) return false;
    run.watchdog.stop();
    run.worker.terminate();
    run.port.close();
    setTimeout(keepSpare, 0, run.kind);
    return runs.delete(id);
  }

  function end(id: number, reason: KillReason) {
    if (compiler?.cancel(id) || close(id)) post(id, { type: 'killed', reason });
  }

  parent.onmessage = ({ data }: MessageEvent<FrameCommand>) => {
    switch (data.command) {
      case 'provide': {
        const url = URL.createObjectURL(new Blob([data.source], { type: 'text/javascript' }));
        if (data.part === 'compiler') compiler = openCompiler(() => new Worker(url), limits.compile);
        else {
          sources[data.part] = url;
          keepSpare(data.part);
        }
        return;
      }
      case 'start':
        return start(data);
      case 'stop':
        return end(data.id, 'stopped');
    }
  };
}
