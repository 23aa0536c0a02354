/** Chooses the code for a lab or a simulation. Unlike grading, these run a wrong solution, to show what it breaks. */
import { formatList } from '../../lib/text/format-list.ts';
import { dependencySpecifier, type DependencySources } from './exercise-dependencies.ts';
import { chooseDependencySources, withoutComments, type DependencyCandidates } from './reference-fallback.ts';
import type { ExerciseId } from './verdict.ts';

/** Whose code runs for each exercise. */
export interface SourceOwners {
  readonly own: readonly ExerciseId[];
  readonly references: readonly ExerciseId[];
}

export interface SourcesAsWritten extends SourceOwners {
  readonly sources: DependencySources;
}

/** The exercise that exports the learner's complete Raft server. */
export const raftNodeExerciseId: ExerciseId = 'raft/raft-node';

/** The labs run the learner's Raft server once any of these is started. */
export const raftServerStages: readonly ExerciseId[] = [
  'raft/server-elections',
  'raft/server-replication',
  'raft/server-commit',
  'raft/server-restart',
  raftNodeExerciseId,
];

const codeOf = (text: string) => withoutComments(text).replace(/\s+/g, '');

/** Comments don't count, because an update of the course can reword the task. */
export const isStarted = (text: string, stub: string): boolean => !['', codeOf(stub)].includes(codeOf(text));

/**
 * The source code of exercises and of everything that they import: the learner's if it's started, and otherwise the
 * reference solution.
 */
export async function chooseSourcesAsWritten(
  exercises: readonly ExerciseId[],
  candidates: Omit<DependencyCandidates, 'findProblem'>,
): Promise<SourcesAsWritten> {
  const { own, stubs } = candidates;
  const { dependencies, fallbacks } = await chooseDependencySources(
    exercises.map((exercise) => `import '${dependencySpecifier(exercise)}';`).join('\n'),
    {
      ...candidates,
      findProblem: async (id, text) => (isStarted(text, stubs[id] ?? '') ? undefined : 'isn’t started'),
    },
  );
  return {
    sources: dependencies,
    own: Object.keys(dependencies).filter((id) => dependencies[id] === own[id]),
    references: fallbacks.map(({ exercise }) => exercise),
  };
}

/** Completes “The servers run …”, without a period. */
export function describeSourceOwners({ own, references }: SourceOwners): string {
  const reference = `the reference solution${references.length === 1 ? '' : 's'}`;
  return [
    ...(own.length > 0 ? [`your code for ${formatList(own)}`] : []),
    ...(references.length > 0
      ? [`${reference} for ${formatList(references)}, which you haven’t started`]
      : []),
  ].join(', and ');
}
