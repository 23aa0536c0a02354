import { isList, isRecord, standIn, type Plain } from './serialize-value.ts';
import { formatPath, type PathSegment } from './value-path.ts';
import type { Argument, Call } from './verdict.ts';
import type { Difference } from './verdict.ts';

/** The parts of a call: the state before and after, the arguments, and the answer. */
export interface CallParts {
  readonly state?: { readonly name: string; readonly before: Plain; readonly after: Plain };
  readonly asked: readonly Argument[];
  /** Absent when the call returned only the state. */
  readonly answer?: Plain;
}

export function partsOfCall({ given, result }: Call): CallParts {
  const asked = (state: Argument) => given.filter((each) => each !== state && !isFunction(each.value));
  const changed = given.find(({ after }) => after !== undefined);
  if (changed && result === undefined)
    return {
      state: { name: changed.name ?? 'state', before: changed.value, after: changed.after! },
      asked: asked(changed),
    };
  const whole = given.find(({ value }) => result !== undefined && isAlike(value, result));
  if (whole)
    return {
      state: { name: whole.name ?? 'state', before: whole.value, after: result! },
      asked: asked(whole),
    };
  for (const argument of given) {
    const name = isRecord(result) ? fieldFor(argument, result) : undefined;
    if (name === undefined || !isRecord(result)) continue;
    const { [name]: after, ...answer } = result;
    return {
      state: { name, before: argument.value, after: after! },
      asked: asked(argument),
      ...(Object.keys(answer).length > 0 && { answer }),
    };
  }
  return {
    asked: given.filter(({ value }) => !isFunction(value)),
    ...(result !== undefined && { answer: result }),
  };
}

/** The field of a result that holds the new value of an argument: it has the same name or the same fields. */
function fieldFor({ name, value }: Argument, result: Readonly<Record<string, Plain>>): string | undefined {
  if (!isList(value) && !isRecord(value)) return undefined;
  if (name !== undefined && Object.hasOwn(result, name) && isList(result[name]) === isList(value))
    return name;
  return Object.keys(result).find((field) => isAlike(value, result[field]!));
}

/** Whether two records have most of their fields in common. */
export function isAlike(one: Plain, other: Plain): boolean {
  if (!isRecord(one) || !isRecord(other) || standIn(one) !== undefined) return false;
  const [names, others] = [Object.keys(one), Object.keys(other)];
  const shared = names.filter((name) => others.includes(name)).length;
  return shared > 1 && shared * 2 > Math.max(names.length, others.length);
}

const isFunction = (value: Plain) => standIn(value) === 'a function';

/** A value in the result of a call that should be another one. */
export interface Wrong extends Difference {
  readonly path: readonly string[];
}

/** Finds the differences in the result of a call. Those in values that the test computed from it are not found. */
export const wrongIn = ({ result }: Call, differences: readonly Difference[]): readonly Wrong[] =>
  result === undefined ? [] : wrongAt(result, differences);

/** Finds an argument that a call changed although it returned a result: a pure function never does that. */
export function spoiltBy(
  { given, result }: Call,
  differences: readonly Difference[],
): { readonly name: string; readonly before: Plain; readonly wrong: Wrong } | undefined {
  if (result === undefined) return undefined;
  for (const { name = 'input', value, after } of given) {
    // What was deleted is only in the value before.
    const wrong =
      after === undefined ? undefined : (wrongAt(after, differences)[0] ?? wrongAt(value, differences)[0]);
    if (wrong) return { name, before: value, wrong };
  }
  return undefined;
}

function wrongAt(value: Plain, differences: readonly Difference[]): readonly Wrong[] {
  const paths = new Map([...pathsIn(value)].map((path) => [formatPath(path), path.map(String)]));
  return differences.flatMap((difference) => {
    const path = paths.get(difference.at);
    return path ? [{ ...difference, path }] : [];
  });
}

function* pathsIn(value: Plain, path: readonly PathSegment[] = []): Iterable<readonly PathSegment[]> {
  yield path;
  if (standIn(value) !== undefined) return;
  if (isList(value)) for (const [at, inside] of value.entries()) yield* pathsIn(inside, [...path, at]);
  else if (isRecord(value))
    for (const [name, inside] of Object.entries<Plain>(value)) yield* pathsIn(inside, [...path, name]);
}

export const isIndex = (name: string): boolean => /^\d+$/.test(name);
