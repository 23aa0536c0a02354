import type { ExerciseId } from './verdict.ts';

/** The beginning of the hash in a link to a run of an answer. The exercise's page looks for it. */
export const runHashPrefix = '#stage=';

/**
 * A line that leads to a run of the learner's own answer in its system. A test that prints it cannot wait for compression, so the hash is
 * plain text.
 */
export const runLink = (exercise: ExerciseId, scenario: string): string =>
  `See this run on a timeline: /exercises/${exercise}/${runHashPrefix}0.${encodeURIComponent(JSON.stringify({ scenario }))}`;
