import { isScenarioExercise } from './solution-paths.ts';
import type { Verdict } from './verdict.ts';

/** A hint for a test, or a sequence of increasingly specific hints. */
export type Hint = string | readonly string[];

export const hintLevelsOf = (hint: Hint): readonly string[] => (typeof hint === 'string' ? [hint] : hint);

/** Whether the solution ran. If it couldn't be parsed, the error message is more useful than a hint. */
export const didSolutionRun = ({ exercise, tests }: Verdict): boolean =>
  tests.length > 0 &&
  !(isScenarioExercise(exercise) && tests.some(({ failure }) => failure?.line !== undefined));
