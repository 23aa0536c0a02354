export interface TaskParts {
  readonly before: string;
  /** The inner HTML of each point, its first sentence in bold. */
  readonly points: readonly string[];
  readonly after: string;
}

/** Splits a task at its first list. @param task the HTML that micromark makes of it */
export function partsOfTask(task: string): TaskParts {
  const points: string[] = [];
  let before = task;
  let depth = 0;
  let begin = 0;
  for (const { 0: tag, index } of task.matchAll(/<\/?(?:ul|ol|li)\b[^>]*>/g)) {
    const next = index + tag.length;
    if (tag.startsWith('</')) {
      depth--;
      if (depth === 1) points.push(inBold(task.slice(begin, index).trim()));
      if (depth === 0) return { before, points, after: task.slice(next).trim() };
    } else {
      if (depth === 0) before = task.slice(0, index).trim();
      if (depth === 1) begin = next;
      depth++;
    }
  }
  return { before, points, after: '' };
}

/** A sentence ends at the end of its paragraph at the latest. A full stop inside an element, such as code, ends none. */
const firstSentence =
  /^(<p>)?(?!<strong>)((?:[^<]|<(code|em|strong|a)\b[^>]*>.*?<\/\3>)+?)(?=(?<=[.?!])\s|<(?!code|em|strong|a\b)|$)/s;

const inBold = (point: string) => point.replace(firstSentence, '$1<strong>$2</strong>');

/**
 * The tests that prove each point of a task, by their numbers in the suite.
 *
 * @param rules for each point, the beginnings of their names: see `About.rules`
 */
export const testsOfPoints = (rules: readonly (readonly string[])[], tests: readonly string[]) =>
  rules.map((beginnings) =>
    tests.flatMap((test, nth) => (beginnings.some((beginning) => test.startsWith(beginning)) ? [nth] : [])),
  );
