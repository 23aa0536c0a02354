import { capitalize } from '../../lib/text/capitalize.ts';
import { foldHistory, type HistorySection } from './fold-history.ts';
import { printCall, type PrintedCall } from './format-call.ts';
import { splitTrailingLink } from './format-verdict.ts';
import type { Failure, ValueDifference } from './verdict.ts';

/**
 * A failed test's explanation, in the order in which the page and the terminal show it. In its sentences, identifiers
 * and values are in backticks.
 */
export interface FailureExplanation {
  /** The exception, or else the test's hand-written message, or else its name. */
  readonly title: string;
  /** The test's name below a message. Below a name, what went wrong, because a name alone can point at the wrong rule. */
  readonly detail: string;
  /** The assertion's label and other remarks, one paragraph each. */
  readonly notes: readonly string[];
  /** What happened in the test, step by step. */
  readonly history: readonly string[];
  /** How many of those steps the test recorded. The rest are lines of its message. */
  readonly recordedCount: number;
  /** The indexes in `history` of the faults, and of the steps that the title names. */
  readonly keySteps: readonly number[];
  /** The test's last call to the solution. */
  readonly calls: readonly PrintedCall[];
  /** The rows of the table. Each has a field name, even if whole results differ. */
  readonly differences: readonly ValueDifference[];
  readonly moreDifferences: number;
  /** A page of the site that shows the failing run. */
  readonly link?: { readonly label: string; readonly to: string };
}

/** A longer message continues below the title. */
const maxTitleLength = 140;

/** A longer value appears only in the table. */
const maxValueLength = 60;

export function explainFailure(testName: string, failure: Failure): FailureExplanation {
  const { testMessage, label, steps = [], calls = [], differences = [], moreDifferences = 0 } = failure;
  const [message, labeled] = [splitText(testMessage), splitText(label)];
  const [first, ...otherLines] = message.lines;
  const test = testSentence(testName);
  const exception =
    failure.kind === 'threw' ? describeException(failure).split(/\n+/).flatMap(splitTitle) : [];
  const [title, ...rest] = [...exception, ...(first === undefined ? [] : splitTitle(asSentence(first)))];
  const remarks = failure.message === '' || failure.kind === 'threw' ? [] : [failure.message];
  const findings = [
    ...remarks,
    ...differences.slice(0, 1).map((difference) => describeDifference(difference, calls.at(-1)?.name)),
  ];
  // A line such as “Minimal reproduction:” introduces the steps, and isn't one of them.
  const introduction = otherLines.splice(0, otherLines.findIndex((line) => line.endsWith(':')) + 1);
  const link = message.link ?? labeled.link;
  return {
    title: title ?? `Failed: ${asSentence(test)}`,
    detail: title === undefined ? findings.join(' ') : `Test: ${asSentence(test)}`,
    notes: [
      ...rest,
      ...labeled.lines.map((line, index) =>
        index === 0 ? `Failed check: “${line.replace(/\.$/, '')}”.` : line,
      ),
      ...(title === undefined ? [] : remarks),
      ...message.commands,
      ...labeled.commands,
      ...introduction,
    ],
    history: [...steps, ...otherLines],
    recordedCount: steps.length,
    keySteps: failure.keySteps ?? [],
    calls: calls.map(printCall),
    differences: differences.map((difference) => ({ ...difference, at: fieldName(difference.at) })),
    moreDifferences,
    ...(link && { link }),
  };
}

export type ExplainedHistory = Pick<FailureExplanation, 'history' | 'recordedCount' | 'keySteps'>;

/** Only recorded steps are folded, because nothing says which lines of a message are faults. */
export function historySections(
  { history, recordedCount, keySteps }: ExplainedHistory,
  maxShown?: number,
): HistorySection[] {
  const sections = foldHistory(history.slice(0, recordedCount), keySteps, maxShown);
  return [
    ...sections.slice(0, -1),
    { from: sections.at(-1)?.from ?? 0, to: history.length, isFolded: false },
  ];
}

/** A test's full name, which reads as one sentence. */
const testSentence = (testName: string): string =>
  capitalize(testName.replace(/^(Milestone \d+:) .+? ›/, '$1').replaceAll(' › ', ' '));

/** Separates the lines of a test's text from its command to repeat a seed and its link. */
function splitText(message = '') {
  const { text, link } = splitTrailingLink({ message: `\n${message}` });
  const [commands, lines] = [[], []] as [string[], string[]];
  for (const line of text.split(/\n|(?=To run only this seed: )/))
    if (line.trim() !== '') (line.startsWith('To run only this seed: ') ? commands : lines).push(line.trim());
  return { lines, commands, link };
}

function splitTitle(line: string): readonly string[] {
  const [, sentence, rest] = /^(.{20,}?[.!?]”?) ([A-Z“`].*)$/.exec(line) ?? [];
  return line.length <= maxTitleLength || sentence === undefined ? [line] : [sentence, rest!];
}

/** What the grader has to say about a failure, with the name of an error that was thrown. */
export const describeError = ({ kind, name, message }: Failure): string =>
  // A name with a space comes from `toError`, whose message is already a full sentence.
  kind === 'threw' && !name.includes(' ') ? `${name}: ${message}` : message;

/** An error without a line can come from the test's own code, for example when it reads a missing field of a result. */
function describeException(failure: Failure): string {
  const { name, message, line, thrownIn } = failure;
  // Version 1.0.0 stored a whole sentence.
  if (/^`[\w.]+` threw /.test(message)) return message;
  const error = asSentence(describeError(failure));
  const location = thrownIn ? `Line ${thrownIn.line} of \`${thrownIn.exercise}\`` : line && `Line ${line}`;
  if (name.includes(' ')) return location ? `${location}: ${error}` : error;
  return location ? `${location} threw ${error}` : `The test stopped with ${error}`;
}

/** A path in a list that was returned has no name to start with. */
const fieldName = (at: string): string =>
  at === 'length' ? 'result.length' : /^(\[|$)/.test(at) ? `result${at}` : at;

function describeDifference({ at, expected, received }: ValueDifference, callee?: string): string {
  const resultLabel = callee === undefined ? 'the result' : `the result of \`${callee}\``;
  // A path that isn't code is a test's label for a value.
  const location = at === '' ? resultLabel : at.includes(' ') ? `“${at}”` : `\`${fieldName(at)}\``;
  const [should, is] = [expected, received].map(mention);
  if (expected === undefined) return `Expected no ${location}${is ? `, but received ${is}` : ''}.`;
  if (received === undefined)
    return `Expected ${location}${should ? ` to be ${should}` : ''}, but it’s missing.`;
  return should && is && should !== is
    ? `Expected ${location} to be ${should}, but received ${is}.`
    : `${capitalize(location)} isn’t the expected value.`;
}

/** A short value itself, or the kind of a long effect or message. */
function mention(value: string | undefined): string | undefined {
  if (value !== undefined && value.length <= maxValueLength) return `\`${value}\``;
  const [, kind] = /^\{ kind: ('[\w -]{1,40}')/.exec(value ?? '') ?? [];
  return kind && `an object of kind \`${kind}\``;
}

const asSentence = (text: string): string => (/[.!?…:]”?$/.test(text) ? text : `${text}.`);
