import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { ExampleTask } from '../../grading/cli/catalogue.ts';
import type { CompiledProgram } from '../../grading/compiler/program.ts';
import type { Blank } from '../course/blanks.ts';

/** What the build adds to a lesson's page about the code it shows (src/plugins/remark-lesson-files.ts). */
export interface LiveExampleSource {
  /** Virtual path of the file that runs, for example `/example.ts`. */
  readonly entry: string;
  /** Virtual path → source, in the order of the tabs. */
  readonly files: Readonly<Record<string, string>>;
  /** The compiled files. */
  readonly program: CompiledProgram;
  /** The lines that it prints, from its `.out` file. */
  readonly expected: readonly string[];
  readonly task?: ExampleTask;
}

/** What a lesson shows of an exercise. */
export interface ExerciseCardSource {
  readonly title: string;
  /** The goal, in a sentence or two. */
  readonly summary: string;
  /** The stub's first comment, as HTML. */
  readonly task: string;
  /** How many tests the suite has. */
  readonly tests: number;
  readonly minutes: number;
}

/** What the page of an exercise contains from the start (src/plugins/exercises.ts). */
export interface ExerciseSource extends ExerciseCardSource {
  readonly id: ExerciseId;
  /** For each point of the task, the tests that prove it, by their numbers in the suite. */
  readonly rules: readonly (readonly number[])[];
  /** Changes with the tests, and with all that judges an answer beside them. */
  readonly suite: string;
  readonly stub: string;
  readonly blanks: readonly Blank[];
  /** Whether the answer can run in a system of the simulated world: see src/systems/harness. */
  readonly hasSystem: boolean;
  /** Whether every order of what can happen is tried with it. */
  readonly hasOrders: boolean;
  /** Whether the page shows the simulation only after the learner asks for it. */
  readonly runsOnRequest?: boolean;
  /** A call to try. */
  readonly example?: string;
  /** Exercises whose answers this one may import. */
  readonly parts: readonly ExerciseId[];
  readonly lesson: Way;
  /** The exercise's number within the lesson, from 1, and how many there are. */
  readonly place: readonly [nth: number, of: number];
  /** Where the lesson goes on after it; absent if nothing comes. */
  readonly readOn?: { readonly title: string; readonly anchor: string };
  /** The lesson's next exercise, or the next lesson; absent at the end of the course. */
  readonly next?: Way;
}

export interface Way {
  readonly title: string;
  /** Below the base path, beginning with a slash. */
  readonly to: string;
}
