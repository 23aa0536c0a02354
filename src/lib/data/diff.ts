import { diffArrays } from 'diff';

/** One difference between two states. `path` is written as in code: `log[2].command`. */
export interface ValueChange {
  readonly path: string;
  readonly before?: unknown;
  readonly after?: unknown;
}

/** The states can come from untrusted code, and a diff takes quadratic time in the number of edits. */
export const maxDiffChanges = 1_000;
const maxEditLength = 200;

/**
 * Lists the differences between two states place by place: an added field has no `before`, a removed one has no
 * `after`. It stops after `maxDiffChanges`.
 */
export function diffValues(before: unknown, after: unknown): readonly ValueChange[] {
  const changes: ValueChange[] = [];
  for (const change of eachChange(before, after, '')) if (changes.push(change) === maxDiffChanges) break;
  return changes;
}

function* eachChange(before: unknown, after: unknown, path: string): Generator<ValueChange> {
  if (same(before, after)) return;
  if (isRecord(before) && isRecord(after)) {
    for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
      const inside = path === '' ? nameOf(key) : isName(key) ? `${path}.${key}` : `${path}[${nameOf(key)}]`;
      if (!Object.hasOwn(before, key)) yield { path: inside, after: after[key] };
      else if (!Object.hasOwn(after, key)) yield { path: inside, before: before[key] };
      else yield* eachChange(before[key], after[key], inside);
    }
  } else if (Array.isArray(before) && Array.isArray(after)) yield* listChanges(before, after, path);
  else yield { path, before, after };
}

/** The elements removed from a list and those added; one that replaces another is compared with it. */
function* listChanges(
  before: readonly unknown[],
  after: readonly unknown[],
  path: string,
): Generator<ValueChange> {
  /** The removed elements that nothing has replaced yet are `before[unmatched]` to `before[old - 1]`. */
  let [unmatched, old, now] = [0, 0, 0];
  function* removals() {
    for (; unmatched < old; unmatched++) yield { path: `${path}[${unmatched}]`, before: before[unmatched] };
  }
  for (const { value, removed, added } of diffLists(before.map(textOf), after.map(textOf))) {
    if (removed) old += value.length;
    else if (added)
      for (const _ of value) {
        const index = now++;
        const place = `${path}[${index}]`;
        if (unmatched < old) yield* eachChange(before[unmatched++], after[index], place);
        else yield { path: place, after: after[index] };
      }
    else {
      yield* removals();
      unmatched = old += value.length;
      now += value.length;
    }
  }
  yield* removals();
}

/** `diffArrays` in bounded time. After too many edits, everything after the common prefix counts as replaced. */
export function diffLists(before: string[], after: string[]) {
  const parts = diffArrays(before, after, { maxEditLength });
  if (parts) return parts;
  let common = 0;
  while (common < before.length && before[common] === after[common]) common++;
  return [
    { value: before.slice(0, common), added: false, removed: false },
    { value: before.slice(common), added: false, removed: true },
    { value: after.slice(common), added: true, removed: false },
  ];
}

/** How many fields of a state did not change. */
export function countUnchangedFields(before: unknown, after: unknown): number {
  if (!isRecord(before) || !isRecord(after)) return 0;
  return Object.keys(after).filter((key) => Object.hasOwn(before, key) && same(before[key], after[key]))
    .length;
}

/** Formats a value as lines of at most about 64 characters, like TypeScript with less punctuation. */
export function prettyPrintLines(value: unknown, limit = 200): readonly string[] {
  const lines = [...formatLines(value, '', '')];
  return lines.length <= limit ? lines : [...lines.slice(0, limit), `… ${lines.length - limit} more lines`];
}

function* formatLines(value: unknown, indent: string, name: string): Generator<string> {
  const flat = formatValueOnOneLine(value);
  if (indent.length + name.length + flat.length <= 64 || !(Array.isArray(value) || isRecord(value)))
    return yield indent + name + flat;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  yield indent + name + open;
  for (const [key, inside] of Object.entries(value))
    yield* formatLines(inside, `${indent}  `, Array.isArray(value) ? '' : `${nameOf(key)}: `);
  yield indent + close;
}

export const truncateWithEllipsis = (text: string, limit: number): string =>
  text.length <= limit ? text : `${text.slice(0, limit - 1)}…`;

/** Formats a value on one line: `{ kind: 'entry', position: 3 }`. */
export function formatValueOnOneLine(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  if (Array.isArray(value))
    return value.length === 0 ? '[]' : `[${value.map(formatValueOnOneLine).join(', ')}]`;
  if (!isRecord(value)) return String(value);
  const fields = Object.entries(value).map(
    ([key, inside]) => `${nameOf(key)}: ${formatValueOnOneLine(inside)}`,
  );
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

const isName = (key: string): boolean => /^[A-Za-z_$][\w$]*$/.test(key);
const nameOf = (key: string): string => (isName(key) ? key : `'${key}'`);
const textOf = (value: unknown): string => JSON.stringify(value) ?? 'undefined';
const same = (a: unknown, b: unknown): boolean => a === b || textOf(a) === textOf(b);
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
