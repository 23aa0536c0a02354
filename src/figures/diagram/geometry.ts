import type { DiagramPoint, Rect } from './diagram.ts';

export const centerOf = ([x, y, width, height]: Rect): DiagramPoint => [x + width / 2, y + height / 2];

export const rectAround = ([x, y]: DiagramPoint, width: number, height: number): Rect => [
  x - width / 2,
  y - height / 2,
  width,
  height,
];

export const inflateRect = ([x, y, width, height]: Rect, by: number): Rect => [
  x - by,
  y - by,
  width + 2 * by,
  height + 2 * by,
];

export const rectsOverlap = (a: Rect, b: Rect): boolean =>
  a[0] < b[0] + b[2] && b[0] < a[0] + a[2] && a[1] < b[1] + b[3] && b[1] < a[1] + a[3];

export const rectContains = (outer: Rect, [x, y, width, height]: Rect): boolean =>
  x >= outer[0] && y >= outer[1] && x + width <= outer[0] + outer[2] && y + height <= outer[1] + outer[3];

export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

export const distance = ([x1, y1]: DiagramPoint, [x2, y2]: DiagramPoint): number =>
  Math.sqrt((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1));

/** The point at a fraction of a path's length, and the unit vector of the path's direction there. */
export function pointAlong(
  path: readonly DiagramPoint[],
  fraction: number,
): { point: DiagramPoint; direction: DiagramPoint } {
  const lengths = path.slice(1).map((point, index) => distance(path[index]!, point));
  let left = fraction * lengths.reduce((sum, length) => sum + length, 0);
  let index = 0;
  while (index < lengths.length - 1 && left > lengths[index]!) left -= lengths[index++]!;
  const [[x1, y1], [x2, y2], length] = [path[index]!, path[index + 1]!, lengths[index] || 1];
  const direction: DiagramPoint = [(x2 - x1) / length, (y2 - y1) / length];
  return { point: [x1 + direction[0] * left, y1 + direction[1] * left], direction };
}

/** The fraction of a path's length at which the middle of its longest segment is. */
export function longestSegmentMidpointFraction(path: readonly DiagramPoint[]): number {
  const lengths = path.slice(1).map((point, index) => distance(path[index]!, point));
  const longest = lengths.indexOf(Math.max(...lengths));
  const sum = (some: readonly number[]) => some.reduce((total, length) => total + length, 0);
  return (sum(lengths.slice(0, longest)) + lengths[longest]! / 2) / (sum(lengths) || 1);
}

/** The line from the edge of one box to the edge of another, through the given corners. */
export function pathBetween(
  from: Rect,
  to: Rect,
  corners: readonly DiagramPoint[] = [],
): readonly DiagramPoint[] {
  const [a, b] = [inflateRect(from, 3), inflateRect(to, 3)];
  if (corners.length > 0) return [nearest(a, corners[0]!), ...corners, nearest(b, corners.at(-1)!)];
  // Boxes that face each other get a horizontal or vertical line.
  for (const axis of [0, 1] as const) {
    const start = Math.max(a[axis], b[axis]);
    const end = Math.min(a[axis] + a[axis + 2]!, b[axis] + b[axis + 2]!);
    if (end - start < 0.75 * Math.min(a[axis + 2]!, b[axis + 2]!)) continue;
    const facing = (other: Rect): DiagramPoint =>
      axis === 0 ? [(start + end) / 2, centerOf(other)[1]] : [centerOf(other)[0], (start + end) / 2];
    return [nearest(a, facing(b)), nearest(b, facing(a))];
  }
  return [exit(a, centerOf(b)), exit(b, centerOf(a))];
}

const nearest = ([x, y, width, height]: Rect, point: DiagramPoint): DiagramPoint => [
  clamp(point[0], x, x + width),
  clamp(point[1], y, y + height),
];

function exit(rect: Rect, toward: DiagramPoint): DiagramPoint {
  const [x, y] = centerOf(rect);
  const [dx, dy] = [toward[0] - x, toward[1] - y];
  const part = Math.min(rect[2] / 2 / Math.abs(dx), rect[3] / 2 / Math.abs(dy));
  return [x + dx * part, y + dy * part];
}
