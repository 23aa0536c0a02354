import { equals, iterableEquality, subsetEquality } from '@vitest/expect';
import { inspectInFull } from '../compiler/inspect-value.ts';
import { isPlainObject } from '../../lib/data/deep-equal.ts';
import { diffValues, formatPath, type PathSegment, type ValueChange } from '../../lib/data/diff.ts';
import type { ValueDifference } from './verdict.ts';

/** More differences would distract from the first one. */
const maxDifferences = 8;

/** A list that prints in at most this many characters is easier to read as a whole. */
const maxInlineListLength = 60;

export interface Differences {
  readonly differences: readonly ValueDifference[];
  /** How many further differences there are. */
  readonly omittedCount: number;
}

/**
 * Prints the fields in which two values differ, so that nobody has to compare two whole states by eye. It compares
 * as Vitest does, including matchers such as `expect.any(Number)`.
 *
 * @param subset whether to ignore fields that only the received value has, as `toMatchObject` does
 */
export function differencesBetween(
  expected: unknown,
  received: unknown,
  { subset = false } = {},
): Differences {
  const testers = subset ? [iterableEquality, subsetEquality] : [iterableEquality];
  const isShortList = (value: unknown) =>
    Array.isArray(value) &&
    value.length <= maxInlineListLength &&
    inspectInFull(value).length <= maxInlineListLength;
  const isAtomic = (one: unknown, other: unknown, path: readonly PathSegment[]) =>
    (isShortList(one) && isShortList(other)) ||
    // The fields of two different effects or messages have nothing to do with each other.
    (typeof path.at(-1) === 'number' && !subset && kindOf(one) !== kindOf(other));
  const changes = [
    ...diffValues(expected, received, {
      isEqual: (expected, received) => equals(received, expected, testers),
      isAtomic,
    }),
  ].filter(({ kind, path }) => !(subset && kind === 'added' && typeof path.at(-1) === 'string'));
  // A changed number or flag, such as `success`, usually explains the larger differences, so it comes first.
  changes.sort((one, other) => Number(isScalarChange(other)) - Number(isScalarChange(one)));
  return {
    differences: changes.slice(0, maxDifferences).map(({ kind, path, before, after }) => ({
      at: formatPath(path),
      ...(kind !== 'added' && { expected: inspectInFull(before) }),
      ...(kind !== 'removed' && { received: inspectInFull(after) }),
    })),
    omittedCount: Math.max(0, changes.length - maxDifferences),
  };
}

const kindOf = (value: unknown): unknown => (isPlainObject(value) ? value['kind'] : undefined);

const isScalarChange = ({ kind, before, after }: ValueChange): boolean =>
  kind !== 'added' && kind !== 'removed' && [before, after].some((value) => Object(value) !== value);
