import type { ExerciseId } from './verdict.ts';

/** The hash prefix of a link to a simulated run of a solution. The exercise page reads it. */
export const simulationHashPrefix = '#simulation=';

/**
 * A message line that links to a simulated run of the learner's solution. The hash is uncompressed, because
 * compression is asynchronous and tests build this line synchronously.
 */
export const runLink = (
  exercise: ExerciseId,
  scenario: string,
  label = 'See this run in a diagram',
): string =>
  `${label}: /exercises/${exercise}/${simulationHashPrefix}0.${encodeURIComponent(JSON.stringify({ scenario }))}`;
