import type { limits } from '../verdict/limits.ts';
import type { TestEvent } from '../verdict/test-events.ts';
import type { ExerciseId, Failure } from '../verdict/verdict.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import type { CompiledProgram } from '../compiler/program.ts';
import type { ConsoleEntry, Files, GradeRequest } from './runner.ts';

/** A request from the page. */
export type Job =
  | { readonly do: 'run'; readonly files: Files; readonly entry: string }
  | ({ readonly do: 'grade' } & GradeRequest);

/** The same request for a worker, compiled. */
export type CompiledJob = {
  /** Whether a debugger is attached to the worker. The worker sets this itself. */
  readonly isDebugging?: boolean;
} &
  /** `files` are used to show the line that failed. */
  (
    | { readonly do: 'run'; readonly files: Files; readonly program: CompiledProgram }
    | {
        readonly do: 'grade';
        readonly exercise: ExerciseId;
        readonly program: CompiledProgram;
        readonly right: number;
        readonly seed?: number;
      }
  );

export type WorkerFailure = Failure & { readonly file?: string };

/** A message from a worker, over a port that learners' code cannot reach. */
export type WorkerMessage =
  | { readonly say: 'alive' }
  | { readonly say: 'console'; readonly entries: readonly ConsoleEntry[]; readonly dropped: number }
  /** A run of the simulated world that the program printed. */
  | { readonly say: 'trace'; readonly trace: Trace }
  /** What the page's own file has told, see `tell`. */
  | { readonly say: 'told'; readonly value: unknown }
  | { readonly say: 'cleared' }
  | { readonly say: 'journal'; readonly entry: TestEvent }
  /** The answer is refused before any test runs. */
  | { readonly say: 'refused'; readonly failure: Failure }
  | { readonly say: 'finished'; readonly ms: number }
  | { readonly say: 'failed'; readonly failure: WorkerFailure };

/** Tells the frame whether silence can mean a breakpoint. A worker sends it only before it runs a learner's code. */
export interface DebuggerNotice {
  readonly say: 'debugger';
  readonly isAttached: boolean;
}

/** `blocked`: no sign of progress. `overran`: the whole run took too long. `crashed`: the worker died. */
export type KillReason = 'blocked' | 'overran' | 'crashed' | 'stopped';

export type FrameMessage = WorkerMessage | { readonly say: 'killed'; readonly why: KillReason };

/** The scripts of workers: `core` runs programs; `full` also contains Vitest. */
export type RuntimeKind = 'core' | 'full';

/** `compiler` runs in a worker of its own, which is reused between runs. */
export type RuntimePart = RuntimeKind | 'compiler';

export type FrameCommand =
  | {
      readonly command: 'start';
      readonly id: number;
      readonly kind: RuntimeKind;
      readonly job: Job | CompiledJob;
      /** The modules of the course that the program imports, and perhaps others. */
      readonly course: CompiledProgram['modules'];
    }
  | { readonly command: 'stop'; readonly id: number }
  | { readonly command: 'provide'; readonly part: RuntimePart; readonly source: string };

/** The methods of a MessagePort that a worker needs; the port of a Node worker thread has them, too. */
export interface Port {
  postMessage(message: unknown): void;
}

export type Limits = typeof limits;
