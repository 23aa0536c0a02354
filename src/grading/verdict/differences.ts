import { equals, iterableEquality, subsetEquality } from '@vitest/expect';
import { inspectBriefly } from '../compiler/inspect-value.ts';
import { formatPath, type PathSegment } from './value-path.ts';
import type { ValueDifference } from './verdict.ts';

/** More differences would distract from the first one. */
const maxDifferences = 6;

/** A list that prints in at most this many characters is easier to read as a whole. */
const maxInlineListLength = 60;

export interface Differences {
  readonly differences: readonly ValueDifference[];
  /** How many further differences there are. */
  readonly more: number;
}

/**
 * A structural diff: finds the innermost fields in which two values differ, with their paths, so that nobody
 * has to compare two whole states by eye.
 *
 * @param subset whether to ignore fields that only the received value has, as `toMatchObject` does
 * @param show prints a value on one line
 */
export function differencesBetween(
  expected: unknown,
  received: unknown,
  {
    subset = false,
    show = inspectBriefly,
  }: { readonly subset?: boolean; readonly show?: (value: unknown) => string } = {},
): Differences {
  const found: ValueDifference[] = [];
  const testers = subset ? [iterableEquality, subsetEquality] : [iterableEquality];
  const add = (path: readonly PathSegment[], expected?: string, received?: string) =>
    found.push({
      at: formatPath(path),
      ...(expected !== undefined && { expected }),
      ...(received !== undefined && { received }),
    });

  function compare(expected: unknown, received: unknown, path: readonly PathSegment[]): void {
    if (equals(received, expected, testers)) return;
    if (isList(expected) && isList(received)) compareLists(expected, received, path);
    else if (isRecord(expected) && isRecord(received)) compareFields(expected, received, path);
    else add(path, show(expected), show(received));
  }

  function compareLists(
    expected: readonly unknown[],
    received: readonly unknown[],
    path: readonly PathSegment[],
  ): void {
    const whole = [show(expected), show(received)] as const;
    if (whole.every((text) => text.length <= maxInlineListLength)) return void add(path, ...whole);
    const isEqual = (one: unknown, other: unknown) => equals(one, other, testers);
    const minLength = Math.min(expected.length, received.length);
    let begin = 0;
    while (begin < minLength && isEqual(received[begin], expected[begin])) begin++;
    let end = 0;
    while (end < minLength - begin && isEqual(received.at(-1 - end), expected.at(-1 - end))) end++;
    // Items were removed or inserted in one place. Comparing by index would report every later item too.
    if (begin + end === minLength) {
      for (const [offset, item] of expected.slice(begin, expected.length - end).entries())
        add([...path, begin + offset], show(item));
      for (const [offset, item] of received.slice(begin, received.length - end).entries())
        add([...path, begin + offset], undefined, show(item));
      return;
    }
    if (expected.length !== received.length)
      add([...path, 'length'], show(expected.length), show(received.length));
    for (let index = 0; index < Math.max(expected.length, received.length); index++) {
      const at = [...path, index];
      if (index >= received.length) add(at, show(expected[index]));
      else if (index >= expected.length) add(at, undefined, show(received[index]));
      else compare(expected[index], received[index], at);
    }
  }

  function compareFields(expected: Fields, received: Fields, path: readonly PathSegment[]): void {
    const before = found.length;
    for (const name of new Set([...Object.keys(expected), ...(subset ? [] : Object.keys(received))])) {
      const at = [...path, name];
      if (!Object.hasOwn(received, name) && expected[name] !== undefined) add(at, show(expected[name]));
      else if (!Object.hasOwn(expected, name) && received[name] !== undefined)
        add(at, undefined, show(received[name]));
      else compare(expected[name], received[name], at);
    }
    // All fields are equal, but the objects are of different types.
    if (found.length === before) add(path, show(expected), show(received));
  }

  compare(expected, received, []);
  return { differences: found.slice(0, maxDifferences), more: Math.max(0, found.length - maxDifferences) };
}

type Fields = Readonly<Record<string, unknown>>;

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

const isRecord = (value: unknown): value is Fields => {
  if (typeof value !== 'object' || value === null || isList(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || prototype === Object.prototype;
};
