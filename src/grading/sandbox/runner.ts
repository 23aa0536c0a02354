import type { Parts } from '../verdict/dependencies.ts';
import type { Contract } from '../verdict/precheck.ts';
import type { Files, CompiledProgram, ProgramModule } from '../compiler/program.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import type { ExerciseId, Failure, Verdict } from '../verdict/verdict.ts';

export type { Files };

export interface RunRequest {
  readonly files: Files;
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
  | {
      readonly kind: 'console';
      readonly entries: readonly ConsoleEntry[];
      /** Lines cut since the last event. */ readonly dropped: number;
    }
  /** A run of the simulated world that the program printed, limited to `traceBounds`. The page shows the last one. */
  | { readonly kind: 'trace'; readonly trace: Trace }
  /** What the program has passed to `tell`, unchecked. */
  | { readonly kind: 'told'; readonly value: unknown }
  | { readonly kind: 'cleared' }
  | { readonly kind: 'ended'; readonly end: RunEnd };

export type RunEnd =
  | { readonly how: 'finished'; readonly ms: number }
  | { readonly how: 'stopped' }
  | { readonly how: 'failed'; readonly failure: Failure & { readonly file?: string } };

export interface RunHandle {
  stop(): void;
}

/** The unmodified suite, with what it compares an answer to, compiled when the site is built (`compileSuite`). */
export interface CompiledSuite extends Contract {
  /** By path: the suite, the right answers with their parts, and the exercise's `play.ts`. */
  readonly modules: Readonly<Record<string, ProgramModule>>;
  /** How many right answers there are: the reference solution and its variants. */
  readonly right: number;
}

export interface GradeRequest {
  readonly exercise: ExerciseId;
  /** The learner's file. */
  readonly answer: string;
  /** The stub that the learner started from: its code is never blamed for a failure. */
  readonly stub: string;
  /** Answers to other exercises that this one can import. */
  readonly parts?: Parts;
  readonly suite: CompiledSuite;
  /** The only seed to use where the suite tries many. */
  readonly seed?: number;
}

export interface GradeHandle {
  readonly verdict: Promise<Verdict>;
  stop(): void;
}
