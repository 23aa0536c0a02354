/**
 * Input mutators for the fuzzer. Each one transforms all arguments of a call consistently, so that valid
 * inputs stay valid.
 */
import { isPlainObject } from '../../lib/data/deep-equal.ts';
import type { Random } from '../../sim/random.ts';
import type { RecordedCall } from './call-recorder.ts';

/**
 * Transforms an argument, or a part of one. It changes all names, all timestamps or all tables in the same
 * way, so that a reachable state stays reachable.
 *
 * @param field the name of the parameter or field that holds the value
 */
type Transform = (value: unknown, field: string) => unknown;

export interface InputMutator {
  readonly change: Transform;
  /** All names that occur in its output. If it renames, adjacent names are nearly identical. */
  readonly names: readonly string[];
  /**
   * Swaps a name with a nearly identical one, in this argument only. Returns undefined if the value contains
   * no name.
   */
  readonly exchange?: (value: unknown, random: Random) => unknown;
}

/** Transformations that expose common bugs: IDs that are prefixes of each other, real timestamps, and large tables. */
export function inputMutators(
  calls: readonly RecordedCall[],
  code: string,
  parameters: ReadonlyMap<string, readonly (string | undefined)[]>,
): readonly InputMutator[] {
  const { names, alone: unlisted, constants, inherited, repeating } = namesIn(calls, code, parameters);
  const toMutator = (change: Transform): InputMutator => ({
    change,
    names: [...[...names].map((name) => change(name, '') as string), ...constants, ...inherited],
  });
  const renamed = (nameOf: (index: number) => string): InputMutator => {
    const places = new Map([...names].map((name, index) => [name, nameOf(index)]));
    const own = [...places.values()];
    const exchange = (value: unknown, random: Random) => {
      const inside = stringsIn(value).filter((text) => own.includes(text));
      if (inside.length === 0) return undefined;
      const name = random.pick(inside);
      const at = own.indexOf(name);
      const other = random.pick([own[at - 1], own[at + 1]]) ?? nameOf(own.length);
      // Swap instead of replacing: the argument can contain the other name too, and names must stay unique.
      return createTransform(new Set(own), {
        names: new Map([
          [name, other],
          [other, name],
        ]),
      })(value, '');
    };
    return { ...toMutator(createTransform(names, { names: places })), exchange };
  };
  return [
    toMutator((value) => value),
    toMutator(createTransform(names, { number: toEpochTime })),
    // Exposes `startsWith` or `includes` in place of `===`, and keys that are joined without a separator.
    renamed((index) => `${constants[index % constants.length] ?? 'id'}${prefixSharingSuffix(index ^ 7)}`),
    toMutator(
      createTransform(names, { more: { count: 7, of: new Set([...names, ...inherited]), in: repeating } }),
    ),
    // Member lists are excluded, because no cluster has a thousand members.
    toMutator(
      createTransform(names, {
        more: { count: 1_100, of: new Set([...unlisted, ...inherited]), in: repeating },
      }),
    ),
  ];
}

/** The strings and keys in the first 10 entries at each level of a value. A state can have thousands. */
function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  const parts = Object.entries(value).slice(0, 10);
  return parts.flatMap(([key, part]) => [...(isPlainObject(value) ? [key] : []), ...stringsIn(part)]);
}

/** `1`, `11`, `111` …: of any two such strings, one is nearly always a prefix of the other. */
const prefixSharingSuffix = (index: number) => 'b'.repeat(index / 12) + '1'.repeat((index % 12) + 1);

/** Fields that hold a discriminator or an enum value, not a name. */
const discriminatorField = /^(kind|type|status|phase|stage|outcome|code)$/;

const namePattern = /^\p{L}[\p{L}\d]{0,11}$/u;

/**
 * Whether two values differ only in their strings. Items with different numbers could be part of a sequence.
 */
const differOnlyInStrings = (one: unknown, other: unknown) => withoutStrings(one) === withoutStrings(other);
const withoutStrings = (item: unknown) =>
  JSON.stringify(item, (_, value: unknown) => (typeof value === 'string' ? '' : value));

/** Creates an item like `one`, with `name` in each field where `one` and `other` have different names. */
function createSimilarItem(one: unknown, other: unknown, name: string, names: ReadonlySet<string>): unknown {
  if (typeof one === 'string') return one !== other && names.has(one) ? name : one;
  if (!isPlainObject(one)) return one;
  const fields = Object.entries(one);
  return Object.fromEntries(
    fields.map(([field, value]) => [
      field,
      createSimilarItem(value, isPlainObject(other) ? other[field] : value, name, names),
    ]),
  );
}

/**
 * Finds the strings in the calls that are names or IDs. A string that the code mentions could be an enum
 * value, and one with spaces could have a format, so neither counts.
 */
function namesIn(
  calls: readonly RecordedCall[],
  code: string,
  parameters: ReadonlyMap<string, readonly (string | undefined)[]>,
) {
  const mentioned = new Set(code.match(/(?<=['"`])[^'"`\n]*(?=['"`])|[\w$]+(?=\s*[:(])|(?<=\.)[\w$]+/g));
  const [texts, listed] = [new Set<string>(), new Set<unknown>()];
  /** Objects already visited: many calls share one long log. */
  const known = new Set<object>();
  const inFields = new Map<string, Set<string>>();
  const repeating = new Set<string>();
  const visit = (value: unknown, field?: string): void => {
    if (typeof value === 'string' && !(field && discriminatorField.test(field))) {
      texts.add(value);
      if (field) inFields.set(field, (inFields.get(field) ?? new Set()).add(value));
    }
    if (typeof value !== 'object' || value === null || known.has(value)) return;
    known.add(value);
    if (Array.isArray(value)) {
      if (field && value.length > 1 && differOnlyInStrings(value[0], value[1])) repeating.add(field);
      for (const item of value) {
        listed.add(item);
        visit(item);
      }
    } else if (isPlainObject(value)) for (const [name, each] of Object.entries(value)) visit(each, name);
  };
  for (const { name, given } of calls)
    for (const [at, value] of given.entries()) visit(value, parameters.get(name)?.[at]);
  const names = [...texts].filter((text) => namePattern.test(text) && !mentioned.has(text) && !(text in {}));
  const stringsInNameFields = new Set(
    [...inFields.values()].flatMap((own) => (names.some((name) => own.has(name)) ? [...own] : [])),
  );
  return {
    names: new Set(names),
    /** Names that occur in no list, which excludes the members of a cluster. */
    alone: new Set(names.filter((name) => !listed.has(name))),
    /** Strings that occur where names do, but that the code mentions, such as the account `cash`. */
    constants: [...stringsInNameFields].filter((text) => mentioned.has(text) && !(text in {})),
    inherited: [...texts].filter((text) => text in {}),
    /**
     * Fields with lists whose items differ only in their strings, such as a log. These lists can be extended.
     */
    repeating,
  };
}

interface TransformOptions {
  readonly names?: ReadonlyMap<string, string>;
  readonly number?: (value: number, field: string) => number;
  /**
   * Adds `count` rows to each table whose keys are numbers or names from `of`, and to each list in a field
   * from `in`.
   */
  readonly more?: {
    readonly count: number;
    readonly of: ReadonlySet<string>;
    readonly in: ReadonlySet<string>;
  };
}

function createTransform(
  known: ReadonlySet<string>,
  {
    names = new Map(),
    number = (value) => value,
    more: { count, of, in: repeating } = { count: 0, of: known, in: new Set() },
  }: TransformOptions,
): Transform {
  /** Also renames words inside a string: `t1: take` refers to `t1`. */
  const renameWords = (text: string) =>
    names.size === 0 || text.length > 60
      ? text
      : text.replace(/\p{L}[\p{L}\d]*/gu, (word) => names.get(word) ?? word);
  const newNames = Array.from({ length: count }, (_, index) => `m${index}`);
  /** Caches transformed objects, because many calls share one long log. */
  const cache = new Map<object, unknown>();
  const others = new Map<unknown, readonly unknown[]>();
  const similarItems = (one: unknown, other: unknown) => {
    const more = others.get(one) ?? newNames.map((name) => createSimilarItem(one, other, name, known));
    others.set(one, more);
    return more;
  };
  /** The current list nesting. Growing nested lists to a thousand items each would take seconds. */
  let depth = 0;
  const canGrow = () => count > 0 && (depth === 0 || count < 10);
  const transformObject = (value: object, field: string): unknown => {
    if (Array.isArray(value)) {
      depth++;
      const items = value.map((item) => change(item, field));
      depth--;
      const areAlike = typeof items[0] === 'string' ? areAmong(items, of) : items.length > 1;
      if (canGrow() && repeating.has(field) && areAlike)
        return [items[0], ...similarItems(items[0], items[1]), ...items.slice(1)];
      return items.some((item, at) => item !== value[at]) ? items : value;
    }
    if (!isPlainObject(value)) return value;
    const keys = Object.keys(value);
    const areNumbers = keys.length > 0 && keys.every((key) => /^\d+$/.test(key));
    const isTable = areNumbers || areAmong(keys, known);
    const rows = keys.map(
      (key) => [names.get(key) ?? key, change(value[key], isTable ? field : key)] as const,
    );
    if (canGrow() && (areNumbers || areAmong(keys, of))) {
      const more = newNames.map((name, index) => [areNumbers ? 100_000 + index : name, rows[0]![1]]);
      return Object.fromEntries([rows[0]!, ...more, ...rows.slice(1)]);
    }
    return rows.some(([key, row], at) => key !== keys[at] || row !== value[key])
      ? Object.fromEntries(rows)
      : value;
  };
  const change: Transform = (value, field) => {
    if (typeof value === 'string') return names.get(value) ?? renameWords(value);
    if (typeof value === 'number') return number(value, field);
    if (typeof value !== 'object' || value === null) return value;
    if (!cache.has(value)) cache.set(value, transformObject(value, field));
    return cache.get(value);
  };
  return change;
}

const areAmong = (texts: readonly unknown[], names: ReadonlySet<string>): boolean =>
  texts.length > 0 && texts.every((text) => names.has(text as string));

/** Moves a timestamp to 2026, so that a solution can't confuse it with a duration. */
const toEpochTime = (value: number, field: string): number =>
  Number.isInteger(value) && Math.abs(value) <= 2 ** 31 && /^(now|at|until|time)$|[a-z]At$/.test(field)
    ? value + 1_767_614_400_001
    : value;
