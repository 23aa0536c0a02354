import type { DeclaredTest } from '../../grading/verdict/test-meta.ts';

export interface TaskParts {
  readonly before: string;
  /** The inner HTML of each requirement, with its first sentence in bold. */
  readonly points: readonly string[];
  readonly after: string;
}

/**
 * Splits a task at its first list.
 *
 * @param task HTML rendered by micromark
 */
export function splitTaskAtRequirements(task: string): TaskParts {
  const points: string[] = [];
  let before = task;
  let depth = 0;
  let begin = 0;
  for (const { 0: tag, index } of task.matchAll(/<\/?(?:ul|ol|li)\b[^>]*>/g)) {
    const next = index + tag.length;
    if (tag.startsWith('</')) {
      depth--;
      if (depth === 1) points.push(boldFirstSentence(task.slice(begin, index).trim()));
      if (depth === 0) return { before, points, after: task.slice(next).trim() };
    } else {
      if (depth === 0) before = task.slice(0, index).trim();
      if (depth === 1) begin = next;
      depth++;
    }
  }
  return { before, points, after: '' };
}

/**
 * A sentence ends with its paragraph at the latest. A period inside an element, such as code, doesn't end it.
 */
const firstSentence =
  /^(<p>)?(?!<strong>)((?:[^<]|<(code|em|strong|a)\b[^>]*>.*?<\/\3>)+?)(?=(?<=[.?!])\s|<(?!code|em|strong|a\b)|$)/s;

const boldFirstSentence = (point: string) => point.replace(firstSentence, '$1<strong>$2</strong>');

/** The 0-based indexes of the tests that cover each requirement of a task, up to the last one that has a test. */
export const testsByRequirement = (tests: readonly DeclaredTest[]): readonly (readonly number[])[] =>
  Array.from({ length: Math.max(0, ...tests.map(({ meta }) => meta.requirement ?? 0)) }, (_, point) =>
    tests.flatMap(({ meta }, index) => (meta.requirement === point + 1 ? [index] : [])),
  );
