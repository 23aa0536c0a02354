import { isFields } from '../verdict/data.ts';
import type { RandomSource } from './stateful-test.ts';
import type { RecordedCall } from './call-recorder.ts';

/**
 * Changes an argument, or a part of one: all names, all times or all tables in the same way, so that a state remains one
 * that can exist, and the same is right.
 *
 * @param field the name of the parameter or field that holds the value
 */
type Change = (value: unknown, field: string) => unknown;

export interface InputMutator {
  readonly change: Change;
  /** Whether its lists and tables have more items than those of the suite. */
  readonly isLarger?: true;
  /** All names in it. In a world of its own names, two in a row are nearly the same. */
  readonly names: readonly string[];
  /** Swaps a name with one that is nearly the same, in this argument only. */
  readonly exchange?: (value: unknown, draw: RandomSource) => unknown;
}

/** Transformations that expose common bugs: IDs that are prefixes of each other, real timestamps, and large tables. */
export function inputMutators(
  calls: readonly RecordedCall[],
  code: string,
  parameters: ReadonlyMap<string, readonly (string | undefined)[]>,
): readonly InputMutator[] {
  const { names, alone, constants, inherited, repeating } = namesIn(calls, code, parameters);
  const all = (change: Change): InputMutator => ({
    change,
    names: [...[...names].map((name) => change(name, '') as string), ...constants, ...inherited],
  });
  const renamed = (nameOf: (nth: number) => string): InputMutator => {
    const places = new Map([...names].map((name, nth) => [name, nameOf(nth)]));
    const own = [...places.values()];
    const exchange = (value: unknown, draw: RandomSource) => {
      const inside = textsIn(value).filter((text) => own.includes(text));
      if (inside.length === 0) return undefined;
      const name = draw.pick(inside);
      const at = own.indexOf(name);
      const other = draw.pick([own[at - 1], own[at + 1]]) ?? nameOf(own.length);
      // A swap, because the argument may contain the other name too, and two things must not get the same one.
      return changeOf(new Set(own), {
        names: new Map([
          [name, other],
          [other, name],
        ]),
      })(value, '');
    };
    return { ...all(changeOf(names, { names: places })), exchange };
  };
  return [
    all((value) => value),
    all(changeOf(names, { number: toEpochTime })),
    // Exposes `startsWith` or `includes` in place of `===`, and keys that are joined without a separator.
    renamed((nth) => `${constants[nth % constants.length] ?? 'id'}${nested(nth ^ 7)}`),
    {
      ...all(changeOf(names, { more: { count: 7, of: new Set([...names, ...inherited]), in: repeating } })),
      isLarger: true,
    },
    // No cluster has a thousand members.
    {
      ...all(
        changeOf(names, { more: { count: 1_100, of: new Set([...alone, ...inherited]), in: repeating } }),
      ),
      isLarger: true,
    },
  ];
}

/** The first texts and keys in a value: a state can have thousands. */
function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  const parts = Object.entries(value).slice(0, 10);
  return parts.flatMap(([key, part]) => [...(isFields(value) ? [key] : []), ...textsIn(part)]);
}

/** `1`, `11`, `111` …: of two such texts, one nearly always begins the other. */
const nested = (nth: number) => 'b'.repeat(nth / 12) + '1'.repeat((nth % 12) + 1);

/** Fields that say what something is, and do not name it. */
const saysWhat = /^(kind|type|status|phase|stage|outcome|code)$/;

const isName = /^\p{L}[\p{L}\d]{0,11}$/u;

/** Whether two things differ at most in their texts. Those with numbers of their own may have a place in a sequence. */
const areLike = (one: unknown, other: unknown) => withoutTexts(one) === withoutTexts(other);
const withoutTexts = (thing: unknown) =>
  JSON.stringify(thing, (_, value: unknown) => (typeof value === 'string' ? '' : value));

/** One more of a kind: each name in which two of them differ is new. */
function another(one: unknown, other: unknown, name: string, names: ReadonlySet<string>): unknown {
  if (typeof one === 'string') return one !== other && names.has(one) ? name : one;
  if (!isFields(one)) return one;
  const fields = Object.entries(one);
  return Object.fromEntries(
    fields.map(([field, value]) => [
      field,
      another(value, isFields(other) ? other[field] : value, name, names),
    ]),
  );
}

/** Texts that name something. One that the code of an answer mentions may be a kind, and one with blanks a format. */
function namesIn(
  calls: readonly RecordedCall[],
  code: string,
  parameters: ReadonlyMap<string, readonly (string | undefined)[]>,
) {
  const mentioned = new Set(code.match(/(?<=['"`])[^'"`\n]*(?=['"`])|[\w$]+(?=\s*[:(])|(?<=\.)[\w$]+/g));
  const [texts, listed] = [new Set<string>(), new Set<unknown>()];
  /** Many calls share a long log. */
  const known = new Set<object>();
  const inFields = new Map<string, Set<string>>();
  const repeating = new Set<string>();
  const look = (value: unknown, field?: string): void => {
    if (typeof value === 'string' && !(field && saysWhat.test(field))) {
      texts.add(value);
      if (field) inFields.set(field, (inFields.get(field) ?? new Set()).add(value));
    }
    if (typeof value !== 'object' || value === null || known.has(value)) return;
    known.add(value);
    if (Array.isArray(value)) {
      if (field && value.length > 1 && areLike(value[0], value[1])) repeating.add(field);
      for (const item of value) {
        listed.add(item);
        look(item);
      }
    } else if (isFields(value)) for (const [name, each] of Object.entries(value)) look(each, name);
  };
  for (const { name, given } of calls)
    for (const [at, value] of given.entries()) look(value, parameters.get(name)?.[at]);
  const names = [...texts].filter((text) => isName.test(text) && !mentioned.has(text) && !(text in {}));
  const besideNames = new Set(
    [...inFields.values()].flatMap((own) => (names.some((name) => own.has(name)) ? [...own] : [])),
  );
  return {
    names: new Set(names),
    /** Those that are in no list, as the members of a cluster are. */
    alone: new Set(names.filter((name) => !listed.has(name))),
    /** Texts that occur where names do, but that the code mentions, such as the account `cash`. */
    constants: [...besideNames].filter((text) => mentioned.has(text) && !(text in {})),
    inherited: [...texts].filter((text) => text in {}),
    /** Lists of things that differ at most in their texts, such as a log: more of them can exist. */
    repeating,
  };
}

interface Changes {
  readonly names?: ReadonlyMap<string, string>;
  readonly number?: (value: number, field: string) => number;
  /** How many rows join each table whose keys are `of` these names, or are numbers, and each list `in` these fields. */
  readonly more?: {
    readonly count: number;
    readonly of: ReadonlySet<string>;
    readonly in: ReadonlySet<string>;
  };
}

function changeOf(
  known: ReadonlySet<string>,
  {
    names = new Map(),
    number = (value) => value,
    more: { count, of, in: repeating } = { count: 0, of: known, in: new Set() },
  }: Changes,
): Change {
  /** `t1: take` belongs to `t1`. */
  const within = (text: string) =>
    names.size === 0 || text.length > 60
      ? text
      : text.replace(/\p{L}[\p{L}\d]*/gu, (word) => names.get(word) ?? word);
  const newNames = Array.from({ length: count }, (_, nth) => `m${nth}`);
  /** Many calls share a long log, so only what changes is copied, and once. */
  const made = new Map<object, unknown>();
  const others = new Map<unknown, readonly unknown[]>();
  const moreLike = (one: unknown, other: unknown) => {
    const more = others.get(one) ?? newNames.map((name) => another(one, other, name, known));
    others.set(one, more);
    return more;
  };
  /** A thousand lists with a thousand things each would take seconds. */
  let depth = 0;
  const canGrow = () => count > 0 && (depth === 0 || count < 10);
  const changed = (value: object, field: string): unknown => {
    if (Array.isArray(value)) {
      depth++;
      const items = value.map((item) => change(item, field));
      depth--;
      const areAlike = typeof items[0] === 'string' ? areAmong(items, of) : items.length > 1;
      if (canGrow() && repeating.has(field) && areAlike)
        return [items[0], ...moreLike(items[0], items[1]), ...items.slice(1)];
      return items.some((item, at) => item !== value[at]) ? items : value;
    }
    if (!isFields(value)) return value;
    const keys = Object.keys(value);
    const areNumbers = keys.length > 0 && keys.every((key) => /^\d+$/.test(key));
    const isTable = areNumbers || areAmong(keys, known);
    const rows = keys.map(
      (key) => [names.get(key) ?? key, change(value[key], isTable ? field : key)] as const,
    );
    if (canGrow() && (areNumbers || areAmong(keys, of))) {
      const more = newNames.map((name, nth) => [areNumbers ? 100_000 + nth : name, rows[0]![1]]);
      return Object.fromEntries([rows[0]!, ...more, ...rows.slice(1)]);
    }
    return rows.some(([key, row], at) => key !== keys[at] || row !== value[key])
      ? Object.fromEntries(rows)
      : value;
  };
  const change: Change = (value, field) => {
    if (typeof value === 'string') return names.get(value) ?? within(value);
    if (typeof value === 'number') return number(value, field);
    if (typeof value !== 'object' || value === null) return value;
    if (!made.has(value)) made.set(value, changed(value, field));
    return made.get(value);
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
