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

/**
 * The 0-based indexes of the tests that cover each requirement of a task.
 *
 * @param rules for each requirement, the prefixes of its tests' names, from about.json
 */
export const testsByRequirement = (rules: readonly (readonly string[])[], tests: readonly string[]) =>
  rules.map((prefixes) =>
    tests.flatMap((test, index) => (prefixes.some((prefix) => test.startsWith(prefix)) ? [index] : [])),
  );
