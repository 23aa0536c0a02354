import type { DeclaredTest } from '../../grading/verdict/test-meta.ts';
import type { TestVerdict } from '../../grading/verdict/verdict.ts';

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

/** The mark of one test beside a requirement. `not-passed` is for a test that's to do, was skipped, or failed later. */
export interface TestMark {
  readonly name: string;
  readonly state: 'passed' | 'not-passed' | 'first-failure';
  /** Whether the test is counted beside another requirement, or among those that name none. */
  readonly isCountedElsewhere?: boolean;
}

/**
 * The marks beside each requirement, and then those of the tests that name none. Only the first failure stands out,
 * because one bug also fails the tests of requirements that the code meets. If that failure names another requirement
 * than its test does, it's added there. The test still counts beside its own, which would otherwise look met.
 *
 * @param rules the result of `testsByRequirement`
 * @param count how many requirements the task has
 */
export function markRequirements(
  tests: readonly TestVerdict[],
  rules: readonly (readonly number[])[],
  count: number,
): TestMark[][] {
  const groups = Array.from({ length: count }, (_, point) => (rules[point] ?? []).map((at) => tests[at]!));
  const others = tests.filter((test) => !groups.flat().includes(test));
  const first = tests.find(({ failure }) => failure);
  const named = groups[(first?.failure?.requirement ?? 0) - 1];
  const isCountedElsewhere = !!first && !!named && !named.includes(first);
  if (isCountedElsewhere) named.push(first);
  return [...groups, others].map((group) =>
    group.map((test) => {
      if (test === first && (named ?? group) === group)
        return { name: test.name, state: 'first-failure', isCountedElsewhere };
      return { name: test.name, state: test.state === 'passed' ? 'passed' : 'not-passed' };
    }),
  );
}
