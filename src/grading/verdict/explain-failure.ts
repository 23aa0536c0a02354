import { formatCall } from './format-call.ts';
import { isIndex, partsOfCall, spoiltBy, wrongIn, type CallParts, type Wrong } from './call.ts';
import { isList, isRecord, showPlain, type Plain } from './serialize-value.ts';
import type { Call } from './verdict.ts';
import type { Difference, Failure } from './verdict.ts';
import { differenceInWords, extractLink } from './messages.ts';

/** Describes a failed test in a few short sentences. Names and values of the program are between backticks. */
export function explainFailure(failure: Failure): string {
  const { calls = [], differences = [], kind, name } = failure;
  const call = calls.at(-1);
  if (call)
    return [
      calls.map(formatCall).join(' Then '),
      ...(differences.length > 0 ? outcomeInWords(call, differences) : [extractLink(failure).text]),
    ].join(' ');
  const said = saidBySuite(failure);
  if (kind === 'wrong') return [said, ...differences.slice(0, 2).map(differenceInSentence)].join(' ').trim();
  // `asError` tells in a whole sentence what was thrown without being an error, and what nobody awaited.
  return kind === 'threw' && !name.includes(' ') ? `${name}: ${said}` : said;
}

/** What went wrong, short enough for a headline: the first wrong value. */
export function headlineOf(failure: Failure): string {
  const { calls = [], differences = [] } = failure;
  const [first] = differences.map((difference) => ({
    ...difference,
    ...(difference.expected !== undefined && { expected: cut(difference.expected) }),
    ...(difference.received !== undefined && { received: cut(difference.received) }),
  }));
  if (!first) {
    const [sentence] = /^.*?[.!?](?=\s|$)/s.exec(explainFailure({ ...failure, calls: [] })) ?? [
      failure.message,
    ];
    return sentence!.replace(/`([^`]+)`/g, (_, value: string) => `\`${cut(value)}\``);
  }
  const call = calls.at(-1);
  return (call && outcomeInWords(call, [first]).at(-1)) ?? differenceInSentence(first);
}

const cut = (text: string): string => (text.length <= 32 ? text : `${text.slice(0, 31).trimEnd()}…`);

/** The suite's own message; empty if it only counts or repeats the differences. */
function saidBySuite(failure: Failure): string {
  const text = extractLink(failure).text;
  const [first] = failure.differences ?? [];
  const isMade = first && (/^\d+ values differ\.$/.test(text) || text === `${differenceInWords(first)}.`);
  return isMade ? '' : text;
}

function outcomeInWords(call: Call, differences: readonly Difference[]): readonly string[] {
  const spoilt = spoiltBy(call, differences);
  if (spoilt) {
    const { path, received, expected } = spoilt.wrong;
    const place = path.length === 0 ? 'it' : `\`${pathInWords(path)}\``;
    const should = expected === undefined ? 'should not be there' : `should still be \`${expected}\``;
    const is = received === undefined ? 'missing' : `\`${received}\``;
    return [`Your code mutated its argument \`${spoilt.name}\`: ${place} ${should}, but is ${is}.`];
  }
  const parts = partsOfCall(call);
  const wrong = wrongIn(call, differences);
  const told = differences.slice(0, 2).map((difference) => {
    // Where an item is missing, there is often another one.
    const place = difference.received !== undefined && wrong.find(({ at }) => at === difference.at);
    return place ? wrongInWords(place, parts) : differenceInSentence(difference);
  });
  return wrong.length > 0 ? told : [gaveInWords(call.result), ...told].filter(Boolean);
}

function gaveInWords(result: Plain | undefined): string {
  const short = result === undefined ? undefined : inFewWords(result, 40);
  return short === undefined ? '' : `It returned \`${short}\`.`;
}

/** A description of a value, if it is short enough for a sentence. */
function inFewWords(value: Plain, most: number): string | undefined {
  const text = showPlain(value);
  return text.length <= most ? text : undefined;
}

function wrongInWords({ path, expected, received = '' }: Wrong, { state, answer }: CallParts): string {
  const leaf = path.at(-1);
  const named = leaf === undefined || isIndex(leaf) ? received : `${leaf}: ${received}`;
  if (expected === undefined)
    return path.length > 1
      ? `Received an unexpected \`${pathInWords(path)}\`: \`${received}\`.`
      : `Received an unexpected \`${named}\`.`;
  if (leaf === undefined) return `Expected \`${expected}\`, but received \`${received}\`.`;
  const inState = state && (path[0] === state.name ? path.slice(1) : answer === undefined ? path : undefined);
  const before = inState && valueAt(state.before, inState);
  if (before === undefined)
    return path.length > 2 || isIndex(path[0]!)
      ? `Expected \`${pathInWords(path)}\` to be \`${expected}\`, but received \`${received}\`.`
      : `Expected \`${isIndex(leaf) ? pathInWords(path) : leaf}\` to be \`${expected}\`, but received \`${received}\`.`;
  const field = `\`${pathInWords(inState!)}\``;
  if (showPlain(before) === received)
    return `Expected ${field} to change to \`${expected}\`, but it’s still \`${received}\`.`;
  const should = showPlain(before) === expected ? 'stay' : 'be';
  return `Expected ${field} to ${should} \`${expected}\`, but it changed to \`${received}\`.`;
}

export function valueAt(value: Plain, path: readonly string[]): Plain | undefined {
  let found: Plain | undefined = value;
  for (const name of path)
    found =
      (isList(found) || isRecord(found)) && Object.hasOwn(found, name)
        ? (found as Readonly<Record<string, Plain>>)[name]
        : undefined;
  return found;
}

const pathInWords = (path: readonly string[]): string =>
  path.map((name, at) => (isIndex(name) ? `[${name}]` : at === 0 ? name : `.${name}`)).join('');

/** A value that a test computed from the results has a name in words. */
function differenceInSentence({ at, expected, received }: Difference): string {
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
