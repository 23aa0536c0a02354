/**
 * What has changed in plain data: the new value at a path, or a path alone if nothing is there any more. A list has its
 * `length` at the path `length`.
 */
export type Change = readonly [path: Path, value?: unknown];

type Path = readonly (string | number)[];

type Container = Readonly<Record<string, unknown>>;

/**
 * The changes that turn one value into another. Programs never change a value in place, so two states share all their
 * equal parts, and the comparison skips those.
 */
export function changesBetween(before: unknown, after: unknown, path: Path = []): Change[] {
  const changes: Change[] = [];
  compare(before, after, path, changes);
  return changes;
}

function compare(before: unknown, after: unknown, path: Path, changes: Change[]): void {
  if (before === after) return;
  if (Array.isArray(before) && Array.isArray(after)) compareLists(before, after, path, changes);
  else if (isContainer(before) && isContainer(after)) compareObjects(before, after, path, changes);
  else changes.push([path, after]);
}

function compareLists(
  before: readonly unknown[],
  after: readonly unknown[],
  path: Path,
  changes: Change[],
): void {
  if (after.length < before.length) changes.push([[...path, 'length'], after.length]);
  for (let at = 0; at < after.length; at++) {
    if (at >= before.length) changes.push([[...path, at], after[at]]);
    else if (before[at] !== after[at]) compare(before[at], after[at], [...path, at], changes);
  }
}

function compareObjects(before: Container, after: Container, path: Path, changes: Change[]): void {
  for (const key of Object.keys(before)) if (!Object.hasOwn(after, key)) changes.push([[...path, key]]);
  for (const [key, value] of Object.entries(after)) {
    if (!Object.hasOwn(before, key)) changes.push([[...path, key], value]);
    else if (before[key] !== value) compare(before[key], value, [...path, key], changes);
  }
}

const isContainer = (value: unknown): value is Container =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Makes a change in place. The data must belong to the caller, as what it has read from a file does. */
export function makeChange(data: object, [path, ...value]: Change): void {
  let place = data as Record<string | number, unknown>;
  for (const key of path.slice(0, -1)) place = place[key] as typeof place;
  const last = path[path.length - 1]!;
  if (value.length === 0) delete place[last];
  else if (last === '__proto__') Object.defineProperty(place, last, { ...own, value: value[0] });
  else place[last] = value[0];
}

/** Assigning to this name would change the prototype. */
const own = { enumerable: true, configurable: true, writable: true };
