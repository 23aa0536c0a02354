import type { Hint } from '../../grading/verdict/hint.ts';
import type { DependencySources } from '../../grading/verdict/exercise-dependencies.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { CompiledSuite } from '../../grading/sandbox/runner-types.ts';
import { loaders } from '@generated/lockstep-exercises/default/loaders';

/** The parts of an exercise that load on demand. They're hidden, but not secret. */
export interface LazyExerciseData {
  readonly suite: CompiledSuite;
  /** The reference solution. For a bug hunt, it's the shortest known scenario. */
  readonly solution: SolutionListing;
  /** The bug in a bug hunt's cluster. */
  readonly bug?: HuntBug;
  /** The stubs of the exercises that this one can import, directly or indirectly, by ID. */
  readonly stubs: DependencySources;
  /** Their reference solutions, if the exercise falls back to them: see `chooseDependencySources`. */
  readonly references?: DependencySources;
  /** The whole reference solution. */
  readonly reference: string;
  readonly stub: string;
  /** What to read after solving, as HTML. */
  readonly debrief?: string;
  /** Hints by full test name. */
  readonly hints: Readonly<Record<string, Hint>>;
}

/** A solution without its task, for display. */
export interface SolutionListing {
  readonly code: string;
  /** The 1-based lines to mark. */
  readonly changed: readonly number[];
}

export interface HuntBug {
  /** Completes "Each of these servers …", for example `wins with half of the votes`. */
  readonly behavior: string;
  /** The options of the "Which line contains the bug?" quiz. Exactly one is buggy. */
  readonly decisions: readonly BugLineOption[];
}

/** A line of server code that the bug hunt's quiz offers. */
export interface BugLineOption {
  readonly code: string;
  /** Why the line is correct. Undefined for the buggy line. */
  readonly because?: string;
  /** The fixed version of the buggy line. */
  readonly correct?: string;
}

/** @throws Error when the chunk cannot be loaded, for example offline before the first visit */
export async function loadExercise(id: ExerciseId): Promise<LazyExerciseData> {
  const load = loaders[id];
  if (!load) throw new Error(`There is no exercise "${id}".`);
  return (await load()).default;
}
