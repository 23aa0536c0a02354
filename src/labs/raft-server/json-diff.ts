/**
 * One change to JSON data: a path and its new value, or only a path if the value was deleted. An array is
 * truncated by setting its `length`.
 */
export type JsonChange = readonly [path: Path, value?: unknown];

type Path = readonly (string | number)[];

type Container = Readonly<Record<string, unknown>>;

/**
 * A structural diff: the changes that turn `before` into `after`. States are immutable and share their
 * unchanged parts, which the comparison skips by identity.
 */
export function changesBetween(before: unknown, after: unknown, path: Path = []): JsonChange[] {
  const changes: JsonChange[] = [];
  compare(before, after, path, changes);
  return changes;
}

function compare(before: unknown, after: unknown, path: Path, changes: JsonChange[]): void {
  if (before === after) return;
  if (Array.isArray(before) && Array.isArray(after)) compareLists(before, after, path, changes);
  else if (isContainer(before) && isContainer(after)) compareObjects(before, after, path, changes);
  else changes.push([path, after]);
}

function compareLists(
  before: readonly unknown[],
  after: readonly unknown[],
  path: Path,
  changes: JsonChange[],
): void {
  if (after.length < before.length) changes.push([[...path, 'length'], after.length]);
  for (let at = 0; at < after.length; at++) {
    if (at >= before.length) changes.push([[...path, at], after[at]]);
    else if (before[at] !== after[at]) compare(before[at], after[at], [...path, at], changes);
  }
}

function compareObjects(before: Container, after: Container, path: Path, changes: JsonChange[]): void {
  for (const key of Object.keys(before)) if (!Object.hasOwn(after, key)) changes.push([[...path, key]]);
  for (const [key, value] of Object.entries(after)) {
    if (!Object.hasOwn(before, key)) changes.push([[...path, key], value]);
    else if (before[key] !== value) compare(before[key], value, [...path, key], changes);
  }
}

const isContainer = (value: unknown): value is Container =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Applies a change in place, so the caller must own `data`. */
export function applyJsonChangeInPlace(data: object, [path, ...value]: JsonChange): void {
  let parent = data as Record<string | number, unknown>;
  for (const key of path.slice(0, -1)) parent = parent[key] as typeof parent;
  const last = path[path.length - 1]!;
  if (value.length === 0) delete parent[last];
  else if (last === '__proto__') Object.defineProperty(parent, last, { ...ownProperty, value: value[0] });
  else parent[last] = value[0];
}

/** `__proto__` has to be defined as an own property, because assigning to it would change the prototype. */
const ownProperty = { enumerable: true, configurable: true, writable: true };
