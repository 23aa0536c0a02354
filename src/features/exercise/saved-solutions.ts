import { solutionPathInEditor } from '../../grading/verdict/solution-paths.ts';
import type { DependencySources } from '../../grading/verdict/exercise-dependencies.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { progressReader } from '../progress/read-progress.ts';
import { collectSolutions, type SolutionSources } from './run-in-sandbox.ts';

/** The learner's latest saved solution to an exercise, with the solutions that it imports. */
export const savedSolutionWithImports = (exercise: ExerciseId): SolutionSources | undefined =>
  collectSolutions(
    exercise,
    (exercise) => progressReader().newest(`exercise:${exercise}`)?.files[solutionPathInEditor(exercise)],
  );

/** The exercise whose solution the cluster lab's servers can run. */
export const raftNodeExerciseId: ExerciseId = 'raft/raft-node';
export const savedRaftNodeSolutions = () => savedSolutionWithImports(raftNodeExerciseId);

/** The learner's latest saved solution to each exercise in `stubs`, or the stub if there is none. */
export const savedDependencies = (stubs: DependencySources): DependencySources =>
  Object.fromEntries(
    Object.entries(stubs).map(([part, stub]) => {
      const path = solutionPathInEditor(part);
      return [part, progressReader().readFiles(`exercise:${part}`, { [path]: stub })[path]!];
    }),
  );
