import type { CompiledJob, WorkerPort } from '../protocol.ts';
import { detectDebugger } from './detect-debugger.ts';
import type { BuiltinModules } from './module-loader.ts';
import { serveJob, type GradeJob } from './serve-job.ts';

/**
 * Waits for the frame's first message, which contains the job and the port for responses. Later messages are
 * ignored.
 */
export function listenForJob(builtins?: BuiltinModules, grade?: GradeJob): void {
  addEventListener(
    'message',
    ({ data }: MessageEvent<{ port: WorkerPort; job: CompiledJob }>) =>
      void serveJob(
        data.port,
        { ...data.job, isDebugging: detectDebugger(data.port, data.job.program) },
        builtins,
        grade,
      ),
    { once: true },
  );
}
