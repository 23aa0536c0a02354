import { existsSync } from 'node:fs';
import { readText } from '../../lib/node/read-text.ts';
import { chooseSourcesAsWritten, type SourcesAsWritten } from '../verdict/sources-as-written.ts';
import type { ExerciseId } from '../verdict/verdict.ts';
import {
  exerciseFilePaths,
  readDependencySources,
  readReferenceSolution,
  readStub,
} from '../../catalogue/catalogue.ts';

/** A missing file is empty. */
export function readLearnerFile(exercise: ExerciseId, course: string): string {
  const { answer } = exerciseFilePaths(exercise, course);
  return existsSync(answer) ? readText(answer) : '';
}

/** `chooseSourcesAsWritten` for the files in `exercises/`. */
export function readSourcesAsWritten(
  exercise: ExerciseId,
  course: string,
  readOwn = readLearnerFile,
): Promise<SourcesAsWritten> {
  const readAll = (read: typeof readOwn) => ({
    ...readDependencySources(exercise, course, read),
    [exercise]: read(exercise, course),
  });
  return chooseSourcesAsWritten([exercise], {
    own: readAll(readOwn),
    stubs: readAll(readStub),
    references: readAll(readReferenceSolution),
  });
}
