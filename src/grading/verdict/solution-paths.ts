import type { ExerciseId } from './verdict.ts';

/**
 * Whether an exercise's solution is a scenario (a text description of a simulated run) instead of a program.
 */
export const isScenarioExercise = (exercise: ExerciseId): boolean => exercise.startsWith('hunts/');

const extensionOf = (exercise: ExerciseId): string => (isScenarioExercise(exercise) ? 'scenario' : 'ts');

/** The path of the learner's file, relative to `exercises/`: `raft/request-vote.ts`. */
export const learnerSolutionPath = (exercise: ExerciseId): string => `${exercise}.${extensionOf(exercise)}`;

/** The path of the learner's file in the editor: `/request-vote.ts`. */
export const solutionPathInEditor = (exercise: ExerciseId): string =>
  `/${learnerSolutionPath(exercise).split('/')[1]}`;

/** The file name of the reference solution, in the exercise's test folder. */
export const referenceSolutionFile = (exercise: ExerciseId): string => `solution.${extensionOf(exercise)}`;

/**
 * The path of the compiled solution, in the browser and in Node, which identifies its stack frames. It ends
 * in `.js` so that Vite doesn't compile it again.
 */
export const compiledSolutionPath = (exercise: ExerciseId) => `/exercises/${exercise}.answer.js`;

/** The line number of the solution's topmost frame in a stack trace. See `compiledSolutionPath`. */
export function solutionLineInStack(stack: string): number | undefined {
  const line = /\.answer\.js(?:\?[^:\s]*)?:(\d+)/.exec(stack)?.[1];
  return line === undefined ? undefined : Number(line);
}

/** Such as `Stack: termAt (line 80), called from append (line 41).` Empty if no frame is in the learner's file. */
export function describeSolutionStack(stack: string): string {
  const frames = stack.split('\n').flatMap((frame) => {
    const line = solutionLineInStack(frame);
    const name = /([\w#$]+)(?: \(|@)/.exec(frame)?.[1];
    return line === undefined ? [] : [name ? `${name} (line ${line})` : `line ${line}`];
  });
  return frames.length > 0 ? `Stack: ${frames.join(', called from ')}.` : '';
}
