import { normalizeErrorMessage } from '../../lib/text/normalize-js-errors.ts';
import { formatMatcherMessage } from './format-verdict.ts';
import { solutionLineInStack } from './solution-paths.ts';
import { codeFrame } from '../compiler/code-frame.ts';
import { unreportedLineNumber, endlessLoopMessage, formatSeconds } from '../compiler/loop-guard.ts';
import { explainMissingGlobal } from './missing-globals.ts';
import { splitAssertionMessage } from './assertion-differences.ts';
import { dependencyInStack } from './exercise-dependencies.ts';
import type { Differences } from './differences.ts';
import type { RunEnding, TestEvent, RawError, RawTestResult } from './test-events.ts';
import { runnerCrashFailure } from './runner-problems.ts';
import { timeLimitsMs } from './time-limits.ts';
import {
  verdictFromTests,
  type ExerciseId,
  type Failure,
  type TestVerdict,
  type Verdict,
} from './verdict.ts';

/**
 * Builds a verdict from the events of a test run, even if the run ended early. It's a pure function.
 *
 * @param solution the learner's source code, for code frames
 * @param ending how the run ended, or the failure in its last message
 */
export function buildVerdict(
  exercise: ExerciseId,
  solution: string,
  events: readonly TestEvent[],
  ending: RunEnding | Failure,
): Verdict {
  // The solution's exceptions arrive in test events, so one that ends the run is the grader's own.
  if (typeof ending === 'object' && ending.kind !== 'threw') return verdictFromTests(exercise, [], ending);
  const killed = ending === 'blocked' || ending === 'out-of-memory' ? ending : undefined;
  const collected = events.find((event) => event.type === 'collected');
  const printed = printedIn(events);
  const verdictOf = (tests: readonly TestVerdict[], failure?: Failure) => ({
    ...verdictFromTests(exercise, tests, failure),
    ...printed.get(whileLoading),
  });
  const unfinished = (tests: readonly TestVerdict[], interruption: string): Verdict => ({
    ...verdictOf(tests),
    outcome: tests.some(({ failure }) => failure) ? 'failed' : 'in-progress',
    interruption,
  });
  if (!collected)
    return killed ? verdictOf([], loadingFailure(killed)) : unfinished([], describeInterruption(ending));
  if (collected.waited !== undefined)
    return verdictOf([], timedOut(`${formatWait('file', collected.waited)} Look for a top-level \`await\`.`));
  if (collected.error && collected.tampered === undefined && isThrownInSuite(collected.error))
    return unfinished([], describeCrash('The tests crashed while loading', collected.error));
  if (collected.error) return verdictOf([], failureFromError(collected.error, solution));
  if (collected.tampered !== undefined) return verdictOf([], tamperedFailure(collected.tampered));

  const verdicts = new Map<string, TestVerdict>();
  for (const event of events) {
    if (event.type === 'end') verdicts.set(event.test, testVerdict(event.test, event.result, solution));
  }
  const running = events
    .flatMap((event) => (event.type === 'start' ? [event.test] : []))
    .find((test) => !verdicts.has(test));
  if (killed && running !== undefined) verdicts.set(running, killedTest(running, killed));
  const tests = collected.tests.map((name): TestVerdict => {
    const verdict = verdicts.get(name) ?? { name, state: 'not-run' };
    return { ...verdict, ...printed.get(name) };
  });
  const isFinished =
    running === undefined
      ? verdicts.size === tests.length || (ending === 'completed' && verdicts.size > 0)
      : killed !== undefined;
  // A modified built-in can break the grader.
  return isFinished || tests.some(({ failure }) => failure?.kind === 'tampered')
    ? verdictOf(tests)
    : unfinished(tests, describeInterruption(ending, running));
}

const isThrownInSuite = ({ stack }: RawError): boolean =>
  stack.includes('/suite.test.ts:') && (solutionLineInStack(stack) ?? dependencyInStack(stack)) === undefined;

/** @param test the test that was running */
function describeInterruption(ending: RunEnding | Failure, test?: string): string {
  const during = test === undefined ? '' : ` during “${test}”`;
  if (ending === 'stopped') return `You stopped it${during}. Click Check to run all the tests.`;
  if (ending === 'overran' || ending === 'blocked')
    return `It ran out of time${during}. Close other programs and check again. If it keeps happening, also with \`npm test\`, look for slow code in your solution.`;
  return describeCrash(`The grader crashed${during}`, typeof ending === 'object' ? ending : undefined);
}

const describeCrash = (what: string, error?: Pick<Failure, 'name' | 'message'>): string =>
  `${what}${error ? ` (${error.name}: ${stripAnsi(error.message).split('\n')[0]})` : ''}. Check again. If it keeps happening, reload the page or run \`npm ci\`, and then report it to whoever runs this course.`;

const whileLoading = '';

/** Groups console output by the test that was running. */
function printedIn(events: readonly TestEvent[]) {
  const byTest = new Map<string, { readonly printed?: readonly string[] }>();
  let test = whileLoading;
  for (const event of events) {
    if (event.type === 'start') test = event.test;
    if (event.type === 'printed') byTest.set(test, event.lines.length > 0 ? { printed: event.lines } : {});
  }
  return byTest;
}

function testVerdict(name: string, result: RawTestResult, solution: string): TestVerdict {
  const { tampered, unfinished, endlessLine, waited, state, error = noError, last, skipped } = result;
  if (tampered !== undefined) return { name, state: 'failed', failure: tamperedFailure(tampered) };
  if (unfinished !== undefined) return { name, state: 'todo', todo: unfinished };
  const timeout =
    endlessLine !== undefined
      ? endlessLoop(endlessLine, solution)
      : waited !== undefined && timedOut(formatWait('test', waited));
  if (timeout)
    return {
      name,
      state: 'timed-out',
      failure: { ...timeout, ...(last && { calls: [last] }), ...stepsOf(result) },
    };
  if (state === 'pass')
    return { name, state: 'passed', ...(result.statistics && { statistics: result.statistics }) };
  if (state === 'skip') return { name, state: 'not-run', ...(skipped !== undefined && { reason: skipped }) };
  return { name, state: 'failed', failure: failureFromTestResult(error, result, solution) };
}

/** Combines what the test says about its failure with what the grader observed. Neither replaces the other. */
export function failureFromTestResult(error: RawError, result: RawTestResult, solution: string): Failure {
  const { cause, compared, requirement, trace, last, reportedLine } = result;
  return {
    ...(error.name === 'AssertionError' && !cause
      ? { ...failureFromAssertion(error, compared), ...sourceLocation(reportedLine, solution) }
      : failureFromError(cause ?? error, solution)),
    ...wordsOfTest(error),
    ...(requirement !== undefined && { requirement }),
    ...(trace && { trace }),
    ...stepsOf(result),
    ...(last && { calls: [last] }),
  };
}

const stepsOf = ({ steps, keySteps }: RawTestResult) => ({
  ...(steps && { steps }),
  ...(keySteps && { keySteps }),
});

const isSentence = (text: string): boolean => /[.!?]”?$|^[A-Z]\S*( \S+){3}/.test(text);

/** A sentence is the test's message. A fragment labels an assertion. */
function wordsOfTest(error: RawError): Pick<Failure, 'testMessage' | 'label'> {
  if (error.name !== 'AssertionError') return {};
  const { custom, matcher } = splitAssertionMessage(stripAnsi(error.message));
  if (!custom) return {};
  return matcher === undefined || isSentence(custom.split('\n')[0]!)
    ? { testMessage: custom }
    : { label: custom };
}

function failureFromAssertion(error: RawError, compared: Differences | undefined): Failure {
  const { matcher = '' } = splitAssertionMessage(stripAnsi(error.message));
  const failure = { kind: 'wrong', name: error.name } as const;
  return compared
    ? { ...failure, message: '', ...differenceFields(compared) }
    : { ...failure, message: formatMatcherMessage(matcher) };
}

const differenceFields = ({ differences, omittedCount }: Differences) => ({
  ...(differences.length > 0 && { differences }),
  ...(omittedCount > 0 && { moreDifferences: omittedCount }),
});

const formatWait = (what: 'file' | 'test', ms: number) =>
  `The ${what} waited ${formatSeconds(ms)} for a promise that never settled.`;

/** Converts an error that a program threw to a failure. */
export function failureFromError(error: RawError, solution: string): Failure {
  const { name } = error;
  const message = explainErrorMessage(error.message);
  if (name === 'EndlessLoopError') return endlessLoop(Number(/line (\d+)/.exec(message)?.[1]), solution);
  const line = solutionLineInStack(error.stack);
  const kind = /^(Invalid string length|Array buffer allocation failed)/.test(message)
    ? 'out-of-memory'
    : 'threw';
  const thrownIn = dependencyInStack(error.stack);
  return { kind, name, message, ...sourceLocation(line, solution), ...(thrownIn && { thrownIn }) };
}

const noError: RawError = { name: 'Error', message: 'The test failed without an error message.', stack: '' };

function explainErrorMessage(original: string): string {
  const message = normalizeErrorMessage(stripAnsi(original));
  const absentName = /^(\w+) is not defined$/.exec(message)?.[1];
  const why = explainMissingGlobal(absentName);
  if (why !== undefined) return `${absentName} is not defined. ${why}`;
  return /^Maximum call stack size exceeded/.test(message)
    ? `${message}: this happens when a function keeps calling itself, or gets too many arguments.`
    : message;
}

function loadingFailure(ending: 'blocked' | 'out-of-memory'): Failure {
  if (ending === 'out-of-memory') return outOfMemory;
  return timedOut(
    `The file did not finish loading within ${formatSeconds(timeLimitsMs.blocked)}. Look for an infinite loop at the top level.`,
  );
}

const timedOut = (message: string): Failure => ({ kind: 'timed-out', name: 'TimeoutError', message });

const outOfMemory: Failure = {
  kind: 'out-of-memory',
  name: 'OutOfMemoryError',
  message: 'The run exceeded the memory limit and was stopped.',
};

function killedTest(name: string, ending: 'blocked' | 'out-of-memory'): TestVerdict {
  const failure = killedRunFailure(ending, ' during this test');
  return { name, state: failure.kind === 'timed-out' ? 'timed-out' : 'failed', failure };
}

/**
 * The failure for a run that was killed.
 *
 * @param during the end of the sentence, such as ` during this test`
 */
export function killedRunFailure(ending: RunEnding, during = ''): Failure {
  if (ending === 'out-of-memory') return outOfMemory;
  if (ending === 'crashed') return runnerCrashFailure;
  return timedOut(
    ending === 'overran'
      ? `The run took more than ${formatSeconds(timeLimitsMs.total)} and was stopped${during}.`
      : `Your code blocked for ${formatSeconds(timeLimitsMs.blocked)}. Look for endless recursion between promises, or a very large array. The run was stopped${during}.`,
  );
}

const tamperedFailure = (path: string): Failure => ({
  kind: 'tampered',
  name: 'TamperError',
  message: `Your solution modified \`${path}\`, a built-in that the grader also uses. Don’t modify built-ins.`,
});

function endlessLoop(line: number, solution: string): Failure {
  return {
    kind: 'timed-out',
    name: 'EndlessLoopError',
    message: endlessLoopMessage(line, timeLimitsMs.loop),
    ...sourceLocation(line === unreportedLineNumber ? undefined : line, solution),
  };
}

function sourceLocation(line: number | undefined, solution: string): { line?: number; frame?: string } {
  return line === undefined ? {} : { line, frame: codeFrame(solution, line) };
}

// oxlint-disable-next-line no-control-regex
const stripAnsi = (text: string) => text.replace(/\u001b\[\d+(;\d+)*m/g, '');
