import { normalizeErrorMessage } from '../../lib/text/normalize-js-errors.ts';
import { differenceInWords, matcherInWords } from './messages.ts';
import { answerLine } from './answer-file.ts';
import { lineOfAnswer } from './line-of-answer.ts';
import { codeFrame } from '../compiler/code-frame.ts';
import { elsewhere, endlessLoopMessage, seconds } from '../compiler/loop-guard.ts';
import { whyMissing } from './missing-globals.ts';
import type { Comparison } from './comparison.ts';
import type { Ending, TestEvent, RawError, RawResult } from './test-events.ts';
import { limits, mostPrinted } from './limits.ts';
import { concludeVerdict, type ExerciseId, type Failure, type TestVerdict, type Verdict } from './verdict.ts';

/** Turns a journal into a verdict, even if it ends early. Pure: the same journal gives the same verdict. */
export function buildVerdict(
  exercise: ExerciseId,
  answer: string,
  journal: readonly TestEvent[],
  ending: Ending,
): Verdict {
  const collected = journal.find((entry) => entry.at === 'collected');
  if (!collected) return concludeVerdict(exercise, [], loadingFailure(ending));
  if (collected.waited !== undefined)
    return concludeVerdict(
      exercise,
      [],
      timedOut(`${waitedInWords('file', collected.waited)} Look for a top-level \`await\`.`),
    );
  if (collected.error) return concludeVerdict(exercise, [], failureFrom(collected.error, answer));
  if (collected.tampered !== undefined)
    return concludeVerdict(exercise, [], tamperedFailure(collected.tampered));

  const verdicts = new Map<string, TestVerdict>();
  for (const entry of journal) {
    if (entry.at === 'start') verdicts.set(entry.test, interrupted(entry.test, ending));
    if (entry.at === 'end') verdicts.set(entry.test, testVerdict(entry.test, entry.result, answer));
  }
  const printed = printedIn(journal);
  const tests = collected.tests.map((name): TestVerdict => {
    const verdict = verdicts.get(name) ?? { name, state: 'not-run' };
    return { ...verdict, ...printed.get(name) };
  });
  return { ...concludeVerdict(exercise, tests), ...printed.get(whileLoading) };
}

const whileLoading = '';

/** By the name of the test that was running when it was printed. */
function printedIn(journal: readonly TestEvent[]): Map<string, { readonly printed: readonly string[] }> {
  const lines = new Map<string, string[]>();
  const cut = new Map<string, number>();
  let test = whileLoading;
  for (const entry of journal) {
    if (entry.at === 'start') test = entry.test;
    if (entry.at !== 'printed') continue;
    const all = [...(lines.get(test) ?? []), ...entry.lines];
    lines.set(test, all.slice(0, mostPrinted));
    cut.set(test, (cut.get(test) ?? 0) + all.slice(mostPrinted).length + entry.dropped);
  }
  return new Map(
    [...lines].map(([test, printed]) => {
      const more = cut.get(test)!;
      return [test, { printed: more > 0 ? [...printed, `… and ${more} more lines`] : printed }];
    }),
  );
}

function testVerdict(name: string, result: RawResult, answer: string): TestVerdict {
  const { tampered, unfinished, endlessLine, waited, state, error = noError, last, skipped } = result;
  if (tampered !== undefined) return { name, state: 'failed', failure: tamperedFailure(tampered) };
  if (unfinished !== undefined) return { name, state: 'todo', todo: unfinished };
  const endless =
    endlessLine !== undefined
      ? endlessLoop(endlessLine, answer)
      : waited !== undefined && timedOut(waitedInWords('test', waited));
  if (endless) return { name, state: 'timed-out', failure: { ...endless, ...(last && { calls: [last] }) } };
  if (state === 'pass') return { name, state: 'passed' };
  if (state === 'skip') return { name, state: 'not-run', ...(skipped !== undefined && { why: skipped }) };
  return { name, state: 'failed', failure: testFailure(error, result, answer) };
}

export function testFailure(error: RawError, result: RawResult, answer: string): Failure {
  const { blame, drawn, isUnsteady = false } = result;
  if (drawn)
    return nondeterministic(
      `Your solution calls \`${drawn.what}\` on line ${drawn.line}, so it isn’t deterministic. Use only the function’s arguments.`,
      drawn.line,
      answer,
    );
  if (isUnsteady)
    return nondeterministic(
      'This test failed once and passed when it was repeated, so your solution depends on state outside its functions. Use only the function’s arguments.',
      undefined,
      answer,
    );
  if (!blame) return failureFrom(error, answer, result);
  const { call, earlier, differences, more, sentence, stack = '' } = blame;
  const line = answerLine(stack) ?? (blame.line && lineOfAnswer(answer, blame, differences[0]?.at));
  return {
    kind: call.threw === undefined || earlier ? 'wrong' : 'threw',
    name: call.threw === undefined || earlier ? 'AssertionError' : error.name,
    message: sentence ?? comparisonInWords(blame),
    calls: earlier ? [earlier, call] : [call],
    ...(differences.length > 0 && { differences }),
    ...(more > 0 && { moreDifferences: more }),
    ...at(line, answer),
  };
}

const nondeterministic = (message: string, line: number | undefined, answer: string): Failure => ({
  kind: 'nondeterministic',
  name: 'NondeterministicError',
  message,
  ...at(line, answer),
});

const waitedInWords = (what: 'file' | 'test', ms: number) =>
  `The ${what} waited ${seconds(ms)} for a promise that never settled.`;

/** `suspectLine` is the line that caused a wrong value, if only one function of the learner's ran. */
export function failureFrom(
  error: RawError,
  answer: string,
  { suspectLine, compared }: Pick<RawResult, 'suspectLine' | 'compared'> = {},
): Failure {
  const { name, message } = clean(error, compared);
  if (name === 'EndlessLoopError') return endlessLoop(Number(/line (\d+)/.exec(message)?.[1]), answer);
  if (name === 'AssertionError') {
    return {
      kind: 'wrong',
      name,
      message,
      ...(compared && { differences: compared.differences }),
      ...(compared && compared.more > 0 && { moreDifferences: compared.more }),
      ...at(suspectLine, answer),
    };
  }
  const line = answerLine(error.stack);
  const kind = /^(Invalid string length|Array buffer allocation failed)/.test(message)
    ? 'out-of-memory'
    : 'threw';
  return { kind, name, message, ...at(line, answer) };
}

const noError: RawError = { name: 'Error', message: 'The test failed without an error message.', stack: '' };

function clean(error: RawError, compared?: Comparison): { name: string; message: string } {
  const { name } = error;
  if (name === 'AssertionError' && compared) return { name, message: comparisonInWords(compared) };
  const message = normalizeErrorMessage(withoutColour(error.message));
  const absentName = /^(\w+) is not defined$/.exec(message)?.[1];
  const why = whyMissing(absentName);
  if (why !== undefined) return { name, message: `${absentName} is not defined. ${why}` };
  if (/^Maximum call stack size exceeded/.test(message)) {
    return { name, message: `${message}: a function kept calling itself and never returned.` };
  }
  return { name, message: name === 'AssertionError' ? matcherInWords(message) : message };
}

function comparisonInWords({ about, differences, more }: Comparison): string {
  if (about !== undefined) return /[.!?]$/.test(about) ? about : `${about}.`;
  const count = differences.length + more;
  return count === 1 ? `${differenceInWords(differences[0]!)}.` : `${count} values differ.`;
}

function loadingFailure(ending: Ending): Failure {
  if (ending === 'crashed') return outOfMemory;
  if (ending === 'stopped') return timedOut('You stopped the check before the first test.');
  return timedOut(
    `The file did not finish loading within ${seconds(limits.blocked)}. Look for an infinite loop at the top level.`,
  );
}

const timedOut = (message: string): Failure => ({ kind: 'timed-out', name: 'TimeoutError', message });

const outOfMemory: Failure = {
  kind: 'out-of-memory',
  name: 'OutOfMemoryError',
  message: 'The run exceeded the memory limit and was stopped.',
};

function interrupted(name: string, ending: Ending): TestVerdict {
  if (ending === 'stopped') return { name, state: 'not-run' };
  const failure = killed(ending, 'whole check', ' during this test');
  return { name, state: failure.kind === 'timed-out' ? 'timed-out' : 'failed', failure };
}

/** Why a run was killed. @param during where, as the end of a sentence */
export function killed(ending: Ending, what = 'run', during = ''): Failure {
  if (ending === 'crashed') return outOfMemory;
  return timedOut(
    ending === 'overran'
      ? `The ${what} took more than ${seconds(limits.total)} and was stopped${during}.`
      : `Your code blocked for ${seconds(limits.blocked)}. Look for endless recursion between promises, or a very large array. The run was stopped${during}.`,
  );
}

const tamperedFailure = (path: string): Failure => ({
  kind: 'tampered',
  name: 'TamperError',
  message: `Your solution modified \`${path}\`, a built-in that the grader also uses. Don’t modify built-ins.`,
});

function endlessLoop(line: number, answer: string): Failure {
  return {
    kind: 'timed-out',
    name: 'EndlessLoopError',
    message: endlessLoopMessage(line, limits.loop),
    ...at(line === elsewhere ? undefined : line, answer),
  };
}

function at(line: number | undefined, answer: string): { line?: number; frame?: string } {
  return line === undefined ? {} : { line, frame: codeFrame(answer, line) };
}

// oxlint-disable-next-line no-control-regex
const withoutColour = (text: string) => text.replace(/\u001b\[\d+(;\d+)*m/g, '');
