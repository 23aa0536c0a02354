import type { ExerciseId } from './verdict.ts';

/**
 * The source code of solutions to other exercises that a solution can import, by exercise ID: `import {
 * isUpToDate } from '#exercise/raft/request-vote'`. A dependency can have its own dependencies.
 */
export type DependencySources = Readonly<Record<ExerciseId, string>>;

/**
 * The specifiers that each exercise's solution can import besides `#course/unfinished`: course modules and
 * other exercises.
 */
export type AllowedImports = Readonly<Record<ExerciseId, readonly string[]>>;

export const dependencySpecifier = (dependency: ExerciseId): string => `#exercise/${dependency}`;
export const parseDependencySpecifier = (specifier: string): ExerciseId | undefined =>
  /^#exercise\/(.+)$/.exec(specifier)?.[1];

/**
 * The path of a compiled dependency in stack traces. It differs from `compiledSolutionPath`, so that their
 * lines aren't confused.
 */
export const compiledDependencyPath = (dependency: ExerciseId): string =>
  `/exercises/${dependency}.dependency.js`;

/** The path of a dependency's source file, for the type checker and the runner. */
export const dependencySourcePath = (dependency: ExerciseId): string => `/${dependency}.ts`;

export const dependencySourcesByPath = (dependencies: DependencySources): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(dependencies).map(([dependency, text]) => [dependencySourcePath(dependency), text]),
  );

/**
 * The module that replaces `#course/unfinished` in a dependency, so that the message names the unfinished
 * exercise.
 */
export const unfinishedModulePath = (dependency: ExerciseId): string =>
  `${compiledDependencyPath(dependency)}.unfinished.js`;
export const unfinishedModuleSource = (dependency: ExerciseId): string =>
  `import { unfinished as toDo } from '#course/unfinished';
export const unfinished = (what) => toDo(${JSON.stringify(`${dependency}: `)} + what);`;

/** The dependency that has the topmost frame of all exercise files in a stack trace, unless the solution has it. */
export function dependencyInStack(stack: string): { exercise: ExerciseId; line: number } | undefined {
  const [, exercise, kind, line] =
    /\/exercises\/([\w-]+\/[\w-]+)\.(answer|dependency)\.js:(\d+)/.exec(stack) ?? [];
  return kind === 'dependency' ? { exercise: exercise!, line: Number(line) } : undefined;
}
