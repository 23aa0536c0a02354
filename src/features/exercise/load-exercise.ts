import type { Hint } from '../../grading/verdict/hint.ts';
import type { Parts } from '../../grading/verdict/dependencies.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { CompiledSuite } from '../../grading/sandbox/runner.ts';
import { loaders } from '@generated/lockstep-exercises/default/loaders';

/** The parts of an exercise that load only when they are needed. They are hidden, not secret. */
export interface ExerciseFiles {
  readonly suite: CompiledSuite;
  /** The functions to write, as the reference solution has them. */
  readonly solution: readonly WrittenFunction[];
  /** Right answers that differ from it, each with its reason. */
  readonly others: readonly OtherAnswer[];
  /** What was wrong with the cluster of a hunt. */
  readonly bug?: Bug;
  /** Exercises whose answers this one can import, directly or indirectly → their stubs. */
  readonly parts: Parts;
  /** Their reference solutions, if the exercise lends them: see `lendParts`. */
  readonly references?: Parts;
  /** Full test name → hint. */
  /** The whole reference solution, for an exercise with a call to try. */
  readonly reference?: string;
  readonly hints: Readonly<Record<string, Hint>>;
}

export interface WrittenFunction {
  readonly name: string;
  readonly code: string;
}

export interface OtherAnswer {
  /** The end of a sentence about the answer: `counts the ids`. */
  readonly does: string;
  /** The end of a sentence that begins with “Right because”. It can be followed by another sentence. */
  readonly because: string;
  /** The functions that differ from the reference. */
  readonly functions: readonly ChangedFunction[];
}

export interface ChangedFunction extends WrittenFunction {
  /** The lines that the reference does not have, counted from 1. */
  readonly changed: readonly number[];
}

export interface Bug {
  /** The end of a sentence about a server: `wins with half of the votes`. */
  readonly does: string;
  /** The wrong lines. */
  readonly code: string;
  /** Lines of the servers that took part. One of them is wrong. */
  readonly decisions: readonly Decision[];
}

/** A line of a hunt's servers. */
export interface Decision {
  readonly code: string;
  /** Why it is right. Undefined for the wrong one. */
  readonly because?: string;
  /** The line in its place in a correct server, if that has another. */
  readonly correct?: string;
}

/** @throws Error when the chunk cannot be loaded, for example offline before the first visit */
export async function loadExercise(id: ExerciseId): Promise<ExerciseFiles> {
  const load = loaders[id];
  if (!load) throw new Error(`There is no exercise "${id}".`);
  return (await load()).default;
}
