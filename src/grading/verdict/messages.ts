import { isTypeError } from './type-problems.ts';
import type { Difference, Failure, TestState, Verdict } from './verdict.ts';

export const kindInWords: Record<Failure['kind'], string> = {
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
  isTypeError(failure) ? 'type error' : kindInWords[failure.kind];

export const stateInWords: Record<TestState, string> = {
  passed: 'passed',
  failed: 'failed',
  todo: 'to do',
  'timed-out': 'timed out',
  'not-run': 'not run',
};

export const marks: Record<TestState, string> = {
  passed: '✓',
  failed: '✗',
  todo: '○',
  'timed-out': '◷',
  'not-run': '–',
};

/** A message may end with a link to another page of the site: `Open in the cluster lab: /lab/#…`. */
export function extractLink({ message }: Pick<Failure, 'message'>): {
  readonly text: string;
  readonly way?: { readonly label: string; readonly to: string };
} {
  // The message can come from a stranger's code, and a browser reads `//host` or `/\host` as another site.
  const [line, label, to] = /\n(.+): (\/(?!\/)[\w/-]*#\S+)$/.exec(message) ?? [];
  if (line === undefined) return { text: message };
  return { text: message.slice(0, -line.length), way: { label: label!, to: to! } };
}

/** A sentence that sums up a verdict; screen readers read it first. @param total tests in the suite */
export function verdictSentence(verdict: Verdict, total: number): string {
  const { outcome, passed, failure } = verdict;
  if (failure && isTypeError(failure)) {
    return `The file has a type error on line ${failure.line}. ${testsInWords(verdict, total)}`;
  }
  if (failure) return `The file ${fileTrouble[failure.kind]}. No tests were run.`;
  switch (outcome) {
    case 'solved':
      return `Solved: ${all(total)} pass.`;
    case 'not-started':
      return `${capital(all(total))} are still to do.`;
    case 'in-progress':
      return `${passed} of ${total} tests pass. The rest are still to do.`;
    case 'failed':
      return testsInWords(verdict, total);
  }
}

const all = (total: number): string => (total === 2 ? 'both tests' : `all ${total} tests`);
const capital = (text: string): string => text[0]!.toUpperCase() + text.slice(1);

function testsInWords(verdict: Verdict, total: number): string {
  const { passed } = verdict;
  return passed === total
    ? `${capital(all(total))} pass.`
    : `${passed} of ${total} tests pass. ${listed(verdict)}`;
}

const fileTrouble: Record<Failure['kind'], string> = {
  wrong: 'is wrong',
  threw: 'threw an error while loading',
  'does-not-compile': 'does not compile',
  'timed-out': 'did not finish loading',
  'out-of-memory': 'ran out of memory',
  tampered: 'changed a built-in',
  nondeterministic: 'isn’t deterministic',
};

function listed({ tests }: Verdict): string {
  const counted = (['failed', 'timed-out', 'todo', 'not-run'] as const).flatMap((state) => {
    const count = tests.filter((test) => test.state === state).length;
    return count === 0 ? [] : [`${count} ${stateInWords[state]}`];
  });
  return `${counted.join(', ')}.`;
}

/** The differences, unless the message already contains them. */
export const differencesBeside = ({ message, differences = [] }: Failure): readonly Difference[] =>
  differences.length === 1 && message.startsWith(differenceInWords(differences[0]!)) ? [] : differences;

/** `reply.term: expected 5, received 4` */
export function differenceInWords({ at, expected, received }: Difference): string {
  const place = at === '' ? 'The result' : at;
  if (expected === undefined) return `${place}: expected nothing, received ${received}`;
  return `${place}: expected ${expected}, received ${received ?? 'nothing'}`;
}

/** The first difference in a few words, to stand after a line of code: `votedFor: expected "n1", received null`. */
export function differenceInNote({ differences = [] }: Failure): string | undefined {
  const [{ at, expected, received } = { at: '' }] = differences;
  if (expected === undefined || received === undefined) return undefined;
  const note = `${at.split('.').at(-1) || 'result'}: expected ${expected}, received ${received}`;
  return note.length <= 60 ? note : undefined;
}

/** Vitest's matchers describe functions and values as code; a learner needs a sentence. */
export function matcherInWords(message: string): string {
  const [, about = '', received, wish, expected = ''] =
    /^(?:([\s\S]+?): )?expected ([\s\S]+?) (?:to )?(throw an error|include|match|be (?:less|greater) than(?: or equal to)?)( [\s\S]+?)?(?:, but .*)?$/.exec(
      message,
    ) ?? [];
  if (wish === undefined) return message;
  const says =
    wish === 'throw an error'
      ? 'Expected an error, but none was thrown.'
      : `Expected ${received} to ${wish}${expected}.`;
  return about === '' ? says : `${/[.!?]$/.test(about) ? about : `${about}:`} ${says}`;
}
