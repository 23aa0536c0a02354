/**
 * The messages between the page, the sandbox frame and its workers.
 */
import type { timeLimitsMs } from '../verdict/time-limits.ts';
import type { TestEvent } from '../verdict/test-events.ts';
import type { ExerciseId, Failure } from '../verdict/verdict.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import type { CompiledProgram } from '../compiler/compile-program.ts';
import type { ConsoleEntry, SourceFiles, GradeRequest } from './runner-types.ts';

/** A request from the page. */
export type SandboxJob =
  | { readonly type: 'run'; readonly files: SourceFiles; readonly entry: string }
  | ({ readonly type: 'grade' } & GradeRequest);

/** The same request for a worker, compiled. */
export type CompiledJob = {
  /** Whether a debugger is attached to the worker. The worker sets this itself. */
  readonly isDebugging?: boolean;
} &
  /** `files` are used to show the line that failed. */
  (
    | { readonly type: 'run'; readonly files: SourceFiles; readonly program: CompiledProgram }
    | {
        readonly type: 'grade';
        readonly exercise: ExerciseId;
        readonly program: CompiledProgram;
        readonly fieldNames: readonly string[];
        readonly seed?: number;
        readonly isFull?: boolean;
      }
  );

export type WorkerFailure = Failure & { readonly file?: string };

/** A message from a worker, over a port that learners' code cannot reach. */
export type WorkerMessage =
  | { readonly type: 'heartbeat' }
  | { readonly type: 'console'; readonly entries: readonly ConsoleEntry[]; readonly dropped: number }
  /** A simulation trace that the program printed. */
  | { readonly type: 'trace'; readonly trace: Trace }
  /** A value that the program passed to `postResult` from `#course/page`. */
  | { readonly type: 'result'; readonly value: unknown }
  | { readonly type: 'cleared' }
  | { readonly type: 'test-event'; readonly entry: TestEvent }
  /** The solution was rejected before any test ran. */
  | { readonly type: 'rejected'; readonly failure: Failure }
  | { readonly type: 'finished'; readonly ms: number }
  | { readonly type: 'failed'; readonly failure: WorkerFailure };

/** Tells the frame whether silence can mean a breakpoint. A worker sends it only before it runs a learner's code. */
export interface DebuggerNotice {
  readonly type: 'debugger';
  readonly isAttached: boolean;
}

/**
 * `blocked`: no progress for too long. `overran`: the whole run took too long. `crashed`: the worker exited.
 */
export type KillReason = 'blocked' | 'overran' | 'crashed' | 'stopped';

export type FrameMessage = WorkerMessage | { readonly type: 'killed'; readonly reason: KillReason };

/** What the frame sends to the page about a job. */
export interface FrameEnvelope {
  readonly id: number;
  /** A `FrameMessage`, not yet validated. */
  readonly message?: unknown;
  readonly isDebugging?: boolean;
  /** The job's worker has loaded, and is about to run the program. */
  readonly hasStarted?: true;
  /** A worker for the job didn't start. This isn't a message, so that a program can't forge it. */
  readonly isBlocked?: true;
}

/** The first message from the frame and from the compiler's worker, which proves that the browser let them start. */
export const readyMessage = 'ready';

/** The scripts of workers: `core` runs programs; `full` also contains Vitest. */
export type RunWorkerScriptName = 'core' | 'full';

/** `compiler` runs in a worker of its own, which is reused between runs. */
export type WorkerScriptName = RunWorkerScriptName | 'compiler';

export type FrameCommand =
  | {
      readonly command: 'start';
      readonly id: number;
      readonly kind: RunWorkerScriptName;
      readonly job: SandboxJob | CompiledJob;
      /** At least the course modules that the program imports. */
      readonly course: CompiledProgram['modules'];
    }
  | { readonly command: 'stop'; readonly id: number }
  | { readonly command: 'provide'; readonly part: WorkerScriptName; readonly source: string };

/** The methods of a MessagePort that a worker needs; the port of a Node worker thread has them, too. */
export interface WorkerPort {
  postMessage(message: unknown): void;
}

export type SandboxLimits = typeof timeLimitsMs;
