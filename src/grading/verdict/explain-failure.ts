import { formatCall } from './format-call.ts';
import {
  isArrayIndex,
  inferStateAndArguments,
  findArgumentMutation,
  locateDifferences,
  type StateAndArguments,
  type LocatedDifference,
} from './infer-state-and-arguments.ts';
import {
  isSerializedList,
  isSerializedRecord,
  formatSerialized,
  type SerializedValue,
} from './serialize-value.ts';
import type { SerializedCall } from './verdict.ts';
import type { ValueDifference, Failure } from './verdict.ts';
import { formatDifference, splitTrailingLink } from './format-verdict.ts';

/** Describes a failed test in a few short sentences. Identifiers and values are in backticks. */
export function explainFailure(failure: Failure): string {
  const { calls = [], differences = [], kind, name } = failure;
  const call = calls.at(-1);
  if (call)
    return [
      calls.map(formatCall).join(' Then '),
      ...(differences.length > 0 ? describeOutcome(call, differences) : [splitTrailingLink(failure).text]),
    ].join(' ');
  const message = customMessageOf(failure);
  if (kind === 'wrong') return [message, ...differences.slice(0, 2).map(describeDifference)].join(' ').trim();
  // A name with a space comes from `toError`, whose message for a thrown non-error or an unhandled rejection
  // is already a full sentence.
  return kind === 'threw' && !name.includes(' ') ? `${name}: ${message}` : message;
}

/** Summarizes a failure in one short sentence, about the first wrong value if there is one. */
export function failureHeadline(failure: Failure): string {
  const { calls = [], differences = [] } = failure;
  const [first] = differences.map((difference) => ({
    ...difference,
    ...(difference.expected !== undefined && { expected: truncate(difference.expected) }),
    ...(difference.received !== undefined && { received: truncate(difference.received) }),
  }));
  if (!first) {
    const [sentence] = /^.*?[.!?](?=\s|$)/s.exec(explainFailure({ ...failure, calls: [] })) ?? [
      failure.message,
    ];
    return sentence!.replace(/`([^`]+)`/g, (_, value: string) => `\`${truncate(value)}\``);
  }
  const call = calls.at(-1);
  return (call && describeOutcome(call, [first]).at(-1)) ?? describeDifference(first);
}

const truncate = (text: string): string => (text.length <= 32 ? text : `${text.slice(0, 31).trimEnd()}…`);

/** The suite's own message; empty if it only counts or repeats the differences. */
function customMessageOf(failure: Failure): string {
  const text = splitTrailingLink(failure).text;
  const [first] = failure.differences ?? [];
  const isGenerated = first && (/^\d+ values differ\.$/.test(text) || text === `${formatDifference(first)}.`);
  return isGenerated ? '' : text;
}

function describeOutcome(call: SerializedCall, differences: readonly ValueDifference[]): readonly string[] {
  const mutation = findArgumentMutation(call, differences);
  if (mutation) {
    const { path, received, expected } = mutation.wrong;
    const place = path.length === 0 ? 'it' : `\`${formatFieldPath(path)}\``;
    const should = expected === undefined ? 'should not be there' : `should still be \`${expected}\``;
    const is = received === undefined ? 'missing' : `\`${received}\``;
    return [`Your code mutated its argument \`${mutation.name}\`: ${place} ${should}, but is ${is}.`];
  }
  const parts = inferStateAndArguments(call);
  const wrong = locateDifferences(call, differences);
  const sentences = differences.slice(0, 2).map((difference) => {
    // The path of a missing item often leads to a different item, so it can't be looked up.
    const place = difference.received !== undefined && wrong.find(({ at }) => at === difference.at);
    return place ? describeWrongValue(place, parts) : describeDifference(difference);
  });
  return wrong.length > 0 ? sentences : [describeResult(call.result), ...sentences].filter(Boolean);
}

function describeResult(result: SerializedValue | undefined): string {
  const short = result === undefined ? undefined : formatIfShort(result, 40);
  return short === undefined ? '' : `It returned \`${short}\`.`;
}

/** Prints a value, or returns undefined if that takes more than `maxLength` characters. */
function formatIfShort(value: SerializedValue, maxLength: number): string | undefined {
  const text = formatSerialized(value);
  return text.length <= maxLength ? text : undefined;
}

function describeWrongValue(
  { path, expected, received = '' }: LocatedDifference,
  { state, output }: StateAndArguments,
): string {
  const leaf = path.at(-1);
  const named = leaf === undefined || isArrayIndex(leaf) ? received : `${leaf}: ${received}`;
  if (expected === undefined)
    return path.length > 1
      ? `Received an unexpected \`${formatFieldPath(path)}\`: \`${received}\`.`
      : `Received an unexpected \`${named}\`.`;
  if (leaf === undefined) return `Expected \`${expected}\`, but received \`${received}\`.`;
  const inState = state && (path[0] === state.name ? path.slice(1) : output === undefined ? path : undefined);
  const before = inState && valueAt(state.before, inState);
  if (before === undefined)
    return path.length > 2 || isArrayIndex(path[0]!)
      ? `Expected \`${formatFieldPath(path)}\` to be \`${expected}\`, but received \`${received}\`.`
      : `Expected \`${isArrayIndex(leaf) ? formatFieldPath(path) : leaf}\` to be \`${expected}\`, but received \`${received}\`.`;
  const field = `\`${formatFieldPath(inState!)}\``;
  if (formatSerialized(before) === received)
    return `Expected ${field} to change to \`${expected}\`, but it’s still \`${received}\`.`;
  const should = formatSerialized(before) === expected ? 'stay' : 'be';
  return `Expected ${field} to ${should} \`${expected}\`, but it changed to \`${received}\`.`;
}

export function valueAt(value: SerializedValue, path: readonly string[]): SerializedValue | undefined {
  let found: SerializedValue | undefined = value;
  for (const name of path)
    found =
      (isSerializedList(found) || isSerializedRecord(found)) && Object.hasOwn(found, name)
        ? (found as Readonly<Record<string, SerializedValue>>)[name]
        : undefined;
  return found;
}

const formatFieldPath = (path: readonly string[]): string =>
  path.map((name, at) => (isArrayIndex(name) ? `[${name}]` : at === 0 ? name : `.${name}`)).join('');

/**
 * Formats a difference as a sentence. A path that isn't code is a test's label for a derived value, and gets
 * quotation marks.
 */
function describeDifference({ at, expected, received }: ValueDifference): string {
  const isItem = /^\[\d+\]$/.test(at);
  const place = at === '' ? 'the result' : /^[\w$.[\]]+$/.test(at) ? `\`${at}\`` : `“${at}”`;
  if (expected === undefined)
    return isItem
      ? `Received an unexpected \`${received}\`.`
      : `Expected ${place} to be absent, but received \`${received}\`.`;
  if (received === undefined)
    return isItem
      ? `\`${expected}\` is missing.`
      : `Expected ${place} to be \`${expected}\`, but it’s missing.`;
  return `Expected ${place} to be \`${expected}\`, but received \`${received}\`.`;
}
