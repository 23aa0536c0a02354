import { formatList } from '../../lib/text/format-list.ts';
import { isAlike, isIndex, partsOfCall, spoiltBy, wrongIn, type CallParts, type Wrong } from './call.ts';
import {
  isList,
  isRecord,
  isSame,
  lengthOf,
  showPlain,
  type Plain,
  type PlainRecord,
} from './serialize-value.ts';
import type { Argument, Call } from './verdict.ts';
import type { Difference, Failure } from './verdict.ts';
import { differenceInWords, extractLink } from './messages.ts';

/** Describes a failed test in a few short sentences. Names and values of the program are between backticks. */
export function explainFailure(failure: Failure): string {
  const { calls = [], differences = [], kind, name } = failure;
  const call = calls.at(-1);
  if (call)
    return [
      calls.map(callInWords).join(' Then '),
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

function callInWords(call: Call): string {
  const { asked, state } = partsOfCall(call);
  const before = state && { name: state.name, value: state.before };
  const short = before && inFewWords(before.value) !== undefined ? argumentInWords(before) : [];
  const told = [...short, ...asked.flatMap((argument) => argumentInWords(argument, call.given))];
  if (told.length === 0 && before) told.push(...argumentInWords(before));
  return `\`${call.name}\` was called${told.length === 0 ? '' : ` with ${formatList(told)}`}.`;
}

/** Omits values that only the program can read. @param all the arguments of the call */
function argumentInWords({ name, value }: Argument, all: readonly Argument[] = []): string[] {
  const label = name === undefined ? '' : `${name}: `;
  const twin = all.find((other) => other.value !== value && isAlike(other.value, value));
  const short = (twin && gistApart(value, twin.value)) ?? inFewWords(value);
  if (short !== undefined) return /\ba function\b|^undefined$/.test(short) ? [] : [`\`${label}${short}\``];
  const part = isRecord(value) ? gist(value) : isList(value) ? gistOfList(value, name) : undefined;
  const isCut = isList(value) && (part === undefined || part.endsWith(', … ]'));
  const count = isCut ? ` (${lengthOf(value) === 1 ? '1 item' : `${lengthOf(value)} items`})` : '';
  if (part === undefined) return isCut && name !== undefined ? [`\`${name}\`${count}`] : [];
  return [`\`${label}${part}\`${count}`];
}

/** A description of a value, if it is short enough for a sentence. */
function inFewWords(value: Plain, most = 60): string | undefined {
  const text = showPlain(value);
  return text.length <= most ? text : undefined;
}

type Fields = readonly (readonly [name: string, value: Plain])[];

/** What distinguishes two states, such as those before and after a step. */
function gistApart(value: Plain, other: Plain): string | undefined {
  if (!isRecord(value) || !isRecord(other)) return undefined;
  const apart = Object.entries<Plain>(value).filter(([name, each]) => !isSame(each, other[name]));
  return apart.length === 0 ? undefined : gistOf(apart, Object.keys(value).length);
}

const gist = (value: PlainRecord, most?: number, isInner?: boolean): string | undefined => {
  const fields = Object.entries<Plain>(value);
  return gistOf(fields, fields.length, most, isInner);
};

/**
 * The first fields of a record that is too long for a sentence, and the first ones of those: an event has `data`.
 *
 * @param count how many fields the record has
 */
function gistOf(fields: Fields, count: number, most = 100, isInner = false): string | undefined {
  const told: string[] = [];
  for (const [name, each] of fields) {
    const isPlain = !isList(each) && !isRecord(each);
    if (isInner && !isPlain) continue;
    const left = most - [...told, name].join(', ').length - 2;
    const part = isPlain ? left : Math.min(left, 40);
    const text =
      inFewWords(each, part) ??
      (isRecord(each) ? gist(each, part, true) : isList(each) ? termsOf(each, name, part) : undefined);
    if (text !== undefined) told.push(`${name}: ${text}`);
    else if (isPlain) break;
  }
  if (told.length === 0) return undefined;
  return `{ ${told.join(', ')}${told.length < count ? ', …' : ''} }`;
}

/** The first items of a list that is too long for a sentence. */
function gistOfList(list: readonly Plain[], name = '', most = 70): string | undefined {
  const terms = termsOf(list, name, most);
  if (terms !== undefined) return terms;
  const told: string[] = [];
  for (const item of list) {
    const left = most - told.join(', ').length;
    const text = inFewWords(item, left) ?? (isRecord(item) ? gist(item, left, true) : undefined);
    if (text === undefined || text.length > left) break;
    told.push(text);
  }
  if (told.length === 0) return undefined;
  return `[ ${told.join(', ')}${told.length < list.length ? ', …' : ''} ]`;
}

/** A log as the lessons draw it: the term of each entry, `1 1 3`. */
function termsOf(list: readonly Plain[], name: string, most: number): string | undefined {
  const terms = list.map((entry) => (isRecord(entry) ? entry['term'] : undefined));
  const text = terms.join(' ');
  return name === 'log' && terms.every((term) => typeof term === 'number') && text.length <= most
    ? text
    : undefined;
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
