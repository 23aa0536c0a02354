import type { DependencySources } from '../verdict/exercise-dependencies.ts';
import type { ModuleContract } from '../verdict/static-checks.ts';
import type { SourceFiles, CompiledProgram, ProgramModule } from '../compiler/compile-program.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import type { ExerciseId, Failure, Verdict } from '../verdict/verdict.ts';

export type { SourceFiles };

export interface RunRequest {
  readonly files: SourceFiles;
  /** The path of the file to run. */
  readonly entry: string;
  /** The files as compiled by the build, if they have not changed since. */
  readonly program?: CompiledProgram;
}

export interface ConsoleEntry {
  /** Unique and increasing within one run. */
  readonly id: number;
  readonly level: 'log' | 'info' | 'warn' | 'error' | 'debug';
  /** How many groups the entry is nested in. */
  readonly depth: number;
  /** True for the line that opens a group. */
  readonly group?: boolean;
  readonly text: string;
  readonly file?: string;
  readonly line?: number;
}

export type RunEvent =
  /** The page's runner has loaded, and the program itself begins. */
  | { readonly kind: 'started' }
  | {
      readonly kind: 'console';
      readonly entries: readonly ConsoleEntry[];
      /** Lines cut since the last event. */ readonly dropped: number;
    }
  /** A simulation trace that the program printed, limited to `defaultTraceSizeLimits`. The page shows the last one. */
  | { readonly kind: 'trace'; readonly trace: Trace }
  /** What the program has passed to `postResult`, unchecked. */
  | { readonly kind: 'result'; readonly value: unknown }
  | { readonly kind: 'cleared' }
  | { readonly kind: 'ended'; readonly end: RunEnd };

export type RunEnd =
  | { readonly status: 'finished'; readonly ms: number }
  | { readonly status: 'stopped' }
  /** The runner couldn't start, so the program didn't either. */
  | { readonly status: 'unavailable'; readonly message: string }
  | { readonly status: 'failed'; readonly failure: Failure & { readonly file?: string } };

export interface RunHandle {
  stop(): void;
}

/** A suite, compiled when the site is built (`compileSuite`). */
export interface CompiledSuite extends ModuleContract {
  /** The suite's module, by path. */
  readonly modules: Readonly<Record<string, ProgramModule>>;
  /** The names of the fields that the suite and the reference solution use. */
  readonly fieldNames: readonly string[];
}

export interface GradeRequest {
  readonly exercise: ExerciseId;
  /** The source code of the learner's solution. */
  readonly solution: string;
  /** The source code of the solution's dependencies. */
  readonly dependencies?: DependencySources;
  readonly suite: CompiledSuite;
  /** Runs randomized tests with only this seed. */
  readonly seed?: number;
  /** Whether to keep all of a failed test's output, as `--full` does. */
  readonly isFull?: boolean;
}

export interface GradeHandle {
  /** Rejects with a `RunnerUnavailableError` if the runner doesn't start. */
  readonly verdict: Promise<Verdict>;
  stop(): void;
}
