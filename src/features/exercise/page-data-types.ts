import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { LiveExampleTask } from '../../catalogue/metadata.ts';
import type { CompiledProgram } from '../../grading/compiler/compile-program.ts';
import type { StubBlank } from './stub-blanks.ts';

/** What the build adds to a lesson's page about the code it shows (src/plugins/markdown/remark-lesson-files.ts). */
export interface LiveExampleSource {
  /** Virtual path of the file that runs, for example `/example.ts`. */
  readonly entry: string;
  /** Virtual path → source, in the order of the tabs. */
  readonly files: Readonly<Record<string, string>>;
  /** The compiled files. */
  readonly program: CompiledProgram;
  /** The lines that it prints, from its `.out` file. */
  readonly expected: readonly string[];
  readonly task?: LiveExampleTask;
}

/** What a lesson shows of an exercise. */
export interface ExerciseCardData {
  readonly title: string;
  /** The goal, in a sentence or two. */
  readonly summary: string;
  /** The stub's first comment, as HTML. */
  readonly task: string;
  /** How many tests the suite has. */
  readonly tests: number;
  readonly minutes: number;
  /** Shown in place of the minutes, such as `6 to 25 hours`. */
  readonly duration?: string;
}

/** What the page of an exercise contains from the start (src/plugins/exercises/exercise-pages.ts). */
export interface ExercisePageData extends ExerciseCardData {
  readonly id: ExerciseId;
  /** For each requirement in the task, the 0-based indexes of the tests that cover it. */
  readonly rules: readonly (readonly number[])[];
  /** A fingerprint of the tests and of everything else that affects the verdict. */
  readonly suite: string;
  readonly stub: string;
  /** The functions that the learner writes or fixes. The stub has no placeholder for one that has a bug. */
  readonly blanks: readonly StubBlank[];
  /** Whether the solution can run in a simulated system: see src/systems/harness. */
  readonly hasSystem: boolean;
  /** Whether the model checker runs on the solution. */
  readonly hasModelCheck: boolean;
  /** Whether the page shows the simulation only when the learner injects faults. */
  readonly runsOnRequest?: boolean;
  /** The name of the live diagram in the lesson that can run the solution. */
  readonly diagram?: string | undefined;
  /** The command that runs the solution on real processes. */
  readonly lab?: string | undefined;
  /** The initial call in the call playground. */
  readonly example?: string;
  /** The exercises whose solutions this one can import. */
  readonly dependencies: readonly ExerciseId[];
  readonly lesson: PageLink;
  /** Whether it's optional even in the full course. */
  readonly isOptional?: boolean;
  /** The exercise's number within the lesson, from 1, and how many there are. */
  readonly place: readonly [nth: number, of: number];
  /** Whether the lesson has more to read after the exercise. */
  readonly lessonContinues: boolean;
  /** In the full course, the lesson's next exercise, the next lesson or the closing page. */
  readonly next?: PageLink;
}

export interface PageLink {
  readonly title: string;
  /** A path relative to the site's base URL, with a leading slash. */
  readonly to: string;
}
