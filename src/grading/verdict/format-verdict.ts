import { capitalize } from '../../lib/text/capitalize.ts';
import { formatPassCount } from './format-pass-count.ts';
import type { Failure, TestState, Verdict } from './verdict.ts';

export const failureKindLabels: Record<Failure['kind'], string> = {
  wrong: 'wrong',
  threw: 'threw',
  'does-not-compile': 'does not compile',
  'timed-out': 'timed out',
  'out-of-memory': 'out of memory',
  tampered: 'changed a built-in',
  nondeterministic: 'nondeterministic',
};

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
 * `Milestone 2 (replication): 3 of 12 tests pass`, for the first top-level `describe('Milestone 2: replication')` that
 * doesn't pass yet. Undefined if the suite has no such group.
 */
export function formatMilestone({ tests }: Pick<Verdict, 'tests'>): string | undefined {
  const open =
    tests.find(({ state }) => state !== 'passed' && state !== 'not-run') ??
    tests.find(({ state }) => state === 'not-run');
  const [group, number, subject] = /^(Milestone \d+): (.+?) › /.exec(open?.name ?? '') ?? [];
  if (group === undefined) return undefined;
  const own = tests.filter(({ name }) => name.startsWith(group));
  return `${number} (${subject}): ${formatPassCount(own.filter(({ state }) => state === 'passed').length, own.length)}`;
}

/**
 * Summarizes a verdict in a sentence, which screen readers announce first.
 *
 * @param total the number of tests in the suite
 */
export function verdictSentence(verdict: Verdict, total: number): string {
  const { outcome, passed, failure } = verdict;
  if (failure) return `The file ${fileFailurePhrases[failure.kind]}. No tests were run.`;
  if (verdict.interruption) return `Unfinished: ${formatPassCount(passed, total)} so far.`;
  const milestone = outcome !== 'solved' && formatMilestone(verdict);
  if (milestone) return `${milestone}.`;
  switch (outcome) {
    case 'solved':
      return `Solved: ${allTests(total)} pass.`;
    case 'not-started':
      return `${capitalize(allTests(total))} are still to do.`;
    case 'in-progress':
      return `${formatPassCount(passed, total)}. The rest are still to do.`;
    case 'failed':
      return `${formatPassCount(passed, total)}. ${formatStateCounts(verdict)}`;
  }
}

/** Counts the failed tests after the first. Their names are left out, because one bug also fails tests of other rules. */
export const formatLaterFailures = (count: number): string =>
  `${count} more ${count === 1 ? 'test fails' : 'tests fail'}`;

const allTests = (total: number): string => (total === 2 ? 'both tests' : `all ${total} tests`);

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

/** Rewrites the message of a Vitest matcher as a sentence. Other messages only get a capital letter. */
export function formatMatcherMessage(message: string): string {
  const [, received, matcher, expected = ''] =
    /^expected ([\s\S]+?) (?:to )?(throw an error|include|match|be (?:less|greater) than(?: or equal to)?)( [\s\S]+?)?(?:, but .*)?$/.exec(
      message,
    ) ?? [];
  if (matcher === undefined) return capitalize(message);
  return matcher === 'throw an error'
    ? 'Expected an error, but none was thrown.'
    : `Expected ${received} to ${matcher}${expected}.`;
}
