import { deepEqual } from '../../lib/data/deep-equal.ts';
import {
  isSerializedList,
  isSerializedRecord,
  lengthBeforeTruncation,
  placeholderKey,
  formatSerialized,
  placeholderText,
  type SerializedValue,
  type SerializedRecord,
} from './serialize-value.ts';
import type { CallArgument, SerializedCall } from './verdict.ts';

/** The length, in characters, beyond which an argument's lists and tables are abridged. */
const maxArgumentLength = 200;

/** An object with more keys than this is taken for a table, whose rows can be left out. */
const maxFields = 16;

/** An argument or a result, printed on one line. */
export interface PrintedValue {
  /** The name of the parameter, unless the function destructures it. */
  readonly name?: string;
  /** Leaves out the later items of long lists and tables, and what an earlier argument has too. */
  readonly text: string;
  /** All that was recorded of the value, if that's more than `text`. */
  readonly unfolded?: string;
}

export interface PrintedCall {
  readonly name: string;
  /** Every argument, because any of them can decide the result. One that has only functions is `…`. */
  readonly args: readonly PrintedValue[];
  readonly result?: PrintedValue;
}

export function printCall({ name, given, result }: SerializedCall): PrintedCall {
  const args = given.map((argument, index) => {
    const mentioned = new Set(given.flatMap((other) => (other === argument ? [] : scalarsIn(other.value))));
    const text = hasData(argument.value) ? formatArgument(argument, given.slice(0, index), mentioned) : '…';
    return { ...(argument.name !== undefined && { name: argument.name }), ...folded(text, argument.value) };
  });
  return {
    name,
    args,
    ...(result !== undefined && { result: folded(formatValue(result, '', new Set()), result) }),
  };
}

function folded(text: string, value: SerializedValue): PrintedValue {
  const unfolded = formatSerialized(value);
  return { text, ...(unfolded !== text && { unfolded }) };
}

function hasData(value: SerializedValue): boolean {
  if (placeholderText(value) !== undefined) return placeholderText(value) !== 'a function';
  const parts =
    isSerializedList(value) || isSerializedRecord(value) ? Object.values<SerializedValue>(value) : [];
  return parts.length === 0 || parts.some(hasData);
}

/** A record that repeats most of an earlier argument is written as `{ ...before, term: 2 }`. */
function formatArgument(
  { name = '', value }: CallArgument,
  earlier: readonly CallArgument[],
  mentioned: ReadonlySet<string>,
): string {
  const base = earlier.find((other) => other.name !== undefined && hasSimilarFields(other.value, value));
  if (base && isSerializedRecord(value) && isSerializedRecord(base.value)) {
    const before = base.value;
    const changed = Object.entries(value).filter(([field, inner]) => !deepEqual(inner, before[field]));
    const hasAllFields = Object.keys(before).every((field) => Object.hasOwn(value, field));
    // Truncated copies can look the same although the values differ.
    const isComplete = !JSON.stringify(value).includes(placeholderKey);
    if (hasAllFields && isComplete && changed.length > 0 && changed.length * 2 <= Object.keys(value).length)
      return `{ ...${base.name}, ${formatValue(Object.fromEntries(changed), name, mentioned).slice(2)}`;
  }
  return formatValue(value, name, mentioned);
}

function formatValue(value: SerializedValue, name: string, mentioned: ReadonlySet<string>): string {
  const versions = [Infinity, 8, 4, 2, 1].map((maxItems) => abridge(value, name, { maxItems, mentioned }));
  return versions.find((text) => text.length <= maxArgumentLength) ?? versions.at(-1)!;
}

interface Abridgment {
  /** How many items of each list, or rows of each table, to show. */
  readonly maxItems: number;
  /** The values in the other arguments. A row or an item that they refer to is shown in any case. */
  readonly mentioned: ReadonlySet<string>;
}

function abridge(value: SerializedValue, name: string, options: Abridgment): string {
  if (placeholderText(value) !== undefined) return formatSerialized(value);
  if (isSerializedList(value)) return abridgeList(value, name, options);
  return isSerializedRecord(value) ? abridgeRecord(value, options) : formatSerialized(value);
}

function abridgeList(list: readonly SerializedValue[], name: string, options: Abridgment): string {
  const { maxItems, mentioned } = options;
  const length = lengthBeforeTruncation(list);
  if (length === 0) return '[]';
  const [isTruncated, ending = ''] = /^\d+ more(, .*)?$/s.exec(placeholderText(list.at(-1)!) ?? '') ?? [];
  const items = isTruncated ? list.slice(0, -1) : list;
  // The lessons draw a Raft log as the terms of its entries.
  const terms = items.map((entry) =>
    isSerializedRecord(entry) && !('members' in entry) ? entry['term'] : undefined,
  );
  const isLog = name === 'log' && terms.every((term) => typeof term === 'number');
  if (isLog && maxItems !== Infinity && !isTruncated) return `[ terms ${terms.join(' ')} ]`;
  const shownFirst = isTruncated ? Math.min(maxItems, 2) : length <= maxItems + 2 ? length : maxItems;
  const texts: string[] = [];
  let omitted = 0;
  for (const [index, item] of items.entries()) {
    const id = isSerializedRecord(item) ? item['id'] : item;
    if (index < shownFirst || index === length - 1 || (typeof id === 'string' && mentioned.has(id))) {
      if (omitted > 0) texts.push(`… ${omitted} more`);
      texts.push(abridge(item, '', options));
      omitted = 0;
    } else omitted++;
  }
  if (isTruncated) texts.push(`… ${omitted + length - items.length} more${ending}`);
  return `[ ${texts.join(', ')} ]`;
}

function abridgeRecord(record: SerializedRecord, options: Abridgment): string {
  const { maxItems, mentioned } = options;
  const entries = Object.entries(record).filter(([key]) => key !== placeholderKey);
  const size = entries.length + (Number.parseInt(String(record[placeholderKey])) || 0);
  const isTable =
    size > maxFields || (size > 4 && entries.every(([, row]) => hasSimilarFields(row, entries[0]![1])));
  const shownFirst = size > entries.length ? Math.min(maxItems, 3) : maxItems;
  const shown = entries.filter(([key], index) => !isTable || index < shownFirst || mentioned.has(key));
  const texts = shown.map(([key, inner]) => {
    const label = /^[\w$]+$/.test(key) ? key : formatSerialized(key);
    return `${label}: ${abridge(inner, key, mentioned.has(key) ? { ...options, maxItems: Math.max(maxItems, 4) } : options)}`;
  });
  if (shown.length < size) texts.push(`… ${size - shown.length} more`);
  return texts.length === 0 ? '{}' : `{ ${texts.join(', ')} }`;
}

/** The strings and numbers in a value, outside of lists. */
const scalarsIn = (value: SerializedValue): readonly string[] =>
  isSerializedList(value)
    ? []
    : isSerializedRecord(value)
      ? Object.values<SerializedValue>(value).flatMap(scalarsIn)
      : [String(value)];

/** Whether two records have most of their fields in common. */
function hasSimilarFields(one: SerializedValue, other: SerializedValue): boolean {
  if (!isSerializedRecord(one) || !isSerializedRecord(other) || placeholderText(one) !== undefined)
    return false;
  const [names, others] = [Object.keys(one), Object.keys(other)];
  const shared = names.filter((name) => others.includes(name)).length;
  return shared > 1 && shared * 2 > Math.max(names.length, others.length);
}
