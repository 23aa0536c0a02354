/** How every part of the page reads the learner's solutions, apart from the one in its editor. */
import { solutionPathInEditor } from '../../grading/verdict/solution-paths.ts';
import type { DependencySources } from '../../grading/verdict/exercise-dependencies.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { progressReader } from '../progress/read-progress.ts';
import { refreshSolutions } from '../progress/refresh-solutions.ts';
import { collectSolutions, type SolutionSources } from './run-in-sandbox.ts';

/** The learner's latest saved solution to an exercise, with the solutions that it imports. */
export async function savedSolutionWithImports(exercise: ExerciseId): Promise<SolutionSources | undefined> {
  const refreshed = new Set<ExerciseId>();
  // A refreshed solution can import further exercises.
  for (;;) {
    const stale: ExerciseId[] = [];
    const solutions = collectSolutions(exercise, (each) => {
      if (!refreshed.has(each)) stale.push(each);
      return progressReader().newest(`exercise:${each}`)?.files[solutionPathInEditor(each)];
    });
    if (stale.length === 0) return solutions;
    await refreshSolutions(stale);
    for (const each of stale) refreshed.add(each);
  }
}

/** The learner's latest saved solution to each exercise in `stubs`, or the stub if there is none. */
export async function savedDependencies(stubs: DependencySources): Promise<DependencySources> {
  await refreshSolutions(Object.keys(stubs));
  return Object.fromEntries(
    Object.entries(stubs).map(([part, stub]) => {
      const path = solutionPathInEditor(part);
      return [part, progressReader().readFiles(`exercise:${part}`, { [path]: stub })[path]!];
    }),
  );
}
