import { existsSync } from 'node:fs';
import { isScenario } from '../verdict/answer-file.ts';
import type { ExerciseId } from '../verdict/verdict.ts';
import type { SuiteFiles } from '../sandbox/prepare.ts';
import { filesOf, partsOf, readSolution } from './catalogue.ts';
import { readVariants } from './solution-patches.ts';
import { readText } from '../../lib/node/read-text.ts';

/** Everything that judges an answer to this exercise. */
export function readSuite(exercise: ExerciseId, root: string): SuiteFiles {
  const { suite, play, solution } = filesOf(exercise, root);
  const isCompared = !isScenario(exercise) && existsSync(solution);
  return {
    suite: readText(suite),
    ...(existsSync(play) && { play: readText(play) }),
    right: isCompared
      ? [readSolution(exercise, root), ...readVariants(exercise, root).map(({ text }) => text)]
      : [],
    parts: isCompared
      ? Object.fromEntries(partsOf(exercise, root).map((part) => [part, readSolution(part, root)]))
      : {},
  };
}
