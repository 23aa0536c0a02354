import { isTypeError } from './type-problems.ts';
import type { ValueDifference, Failure, TestState, Verdict } from './verdict.ts';

export const failureKindLabels: Record<Failure['kind'], string> = {
  wrong: 'wrong',
  threw: 'threw',
  'does-not-compile': 'does not compile',
  'timed-out': 'timed out',
  'out-of-memory': 'out of memory',
  tampered: 'changed a built-in',
  nondeterministic: 'nondeterministic',
};

/** What went wrong, in two or three words. */
export const failureLabel = (failure: Failure): string =>
  isTypeError(failure) ? 'type error' : failureKindLabels[failure.kind];

export const testStateLabels: Record<TestState, string> = {
  passed: 'passed',
  failed: 'failed',
  todo: 'to do',
  'timed-out': 'timed out',
  'not-run': 'not run',
};

export const testStateGlyphs: Record<TestState, string> = {
  passed: '✓',
  failed: '✗',
  todo: '○',
  'timed-out': '◷',
  'not-run': '–',
};

/**
 * Splits a message into its text and an optional trailing link to a page of the site: `Open in the cluster
 * lab: /lab/#…`.
 */
export function splitTrailingLink({ message }: Pick<Failure, 'message'>): {
  readonly text: string;
  readonly link?: { readonly label: string; readonly to: string };
} {
  // The message can come from untrusted code, and a browser resolves `//host` or `/\host` to another site.
  const [line, label, to] = /\n(.+): (\/(?!\/)[\w/-]*#\S+)$/.exec(message) ?? [];
  if (line === undefined) return { text: message };
  return { text: message.slice(0, -line.length), link: { label: label!, to: to! } };
}

/**
 * Summarizes a verdict in a sentence, which screen readers announce first.
 *
 * @param total the number of tests in the suite
 */
export function verdictSentence(verdict: Verdict, total: number): string {
  const { outcome, passed, failure } = verdict;
  if (failure && isTypeError(failure)) {
    return `The file has a type error on line ${failure.line}. ${summarizeTests(verdict, total)}`;
  }
  if (failure) return `The file ${fileFailurePhrases[failure.kind]}. No tests were run.`;
  switch (outcome) {
    case 'solved':
      return `Solved: ${allTests(total)} pass.`;
    case 'not-started':
      return `${capitalize(allTests(total))} are still to do.`;
    case 'in-progress':
      return `${passed} of ${total} tests pass. The rest are still to do.`;
    case 'failed':
      return summarizeTests(verdict, total);
  }
}

const allTests = (total: number): string => (total === 2 ? 'both tests' : `all ${total} tests`);
const capitalize = (text: string): string => text[0]!.toUpperCase() + text.slice(1);

function summarizeTests(verdict: Verdict, total: number): string {
  const { passed } = verdict;
  return passed === total
    ? `${capitalize(allTests(total))} pass.`
    : `${passed} of ${total} tests pass. ${formatStateCounts(verdict)}`;
}

const fileFailurePhrases: Record<Failure['kind'], string> = {
  wrong: 'is wrong',
  threw: 'threw an error while loading',
  'does-not-compile': 'does not compile',
  'timed-out': 'did not finish loading',
  'out-of-memory': 'ran out of memory',
  tampered: 'changed a built-in',
  nondeterministic: 'isn’t deterministic',
};

function formatStateCounts({ tests }: Verdict): string {
  const counted = (['failed', 'timed-out', 'todo', 'not-run'] as const).flatMap((state) => {
    const count = tests.filter((test) => test.state === state).length;
    return count === 0 ? [] : [`${count} ${testStateLabels[state]}`];
  });
  return `${counted.join(', ')}.`;
}

/** The differences, unless the message already contains them. */
export const differencesNotInMessage = ({ message, differences = [] }: Failure): readonly ValueDifference[] =>
  differences.length === 1 && message.startsWith(formatDifference(differences[0]!)) ? [] : differences;

/** `reply.term: expected 5, received 4` */
export function formatDifference({ at, expected, received }: ValueDifference): string {
  const place = at === '' ? 'The result' : at;
  if (expected === undefined) return `${place}: expected nothing, received ${received}`;
  return `${place}: expected ${expected}, received ${received ?? 'nothing'}`;
}

/**
 * Formats the first difference as an inline note for the editor: `votedFor: expected "n1", received null`.
 * Undefined if it's too long.
 */
export function formatInlineDifference({ differences = [] }: Failure): string | undefined {
  const [{ at, expected, received } = { at: '' }] = differences;
  if (expected === undefined || received === undefined) return undefined;
  const note = `${at.split('.').at(-1) || 'result'}: expected ${expected}, received ${received}`;
  return note.length <= 60 ? note : undefined;
}

/** Rewrites the message of a Vitest matcher as a sentence. Unknown messages are returned unchanged. */
export function formatMatcherMessage(message: string): string {
  const [, about = '', received, matcher, expected = ''] =
    /^(?:([\s\S]+?): )?expected ([\s\S]+?) (?:to )?(throw an error|include|match|be (?:less|greater) than(?: or equal to)?)( [\s\S]+?)?(?:, but .*)?$/.exec(
      message,
    ) ?? [];
  if (matcher === undefined) return message;
  const sentence =
    matcher === 'throw an error'
      ? 'Expected an error, but none was thrown.'
      : `Expected ${received} to ${matcher}${expected}.`;
  return about === '' ? sentence : `${/[.!?]$/.test(about) ? about : `${about}:`} ${sentence}`;
}
