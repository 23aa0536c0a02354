import type { Scene, SceneDiagram } from './scene.ts';

/** The height of every scene's lifelines, in pixels. */
export const sceneHeightPx = 270;
/** Below this width in pixels, a scene has smaller type and no room beside its outer lifelines. */
const narrowWidth = 560;
const verticalMargin = 16;
const handleRadius = 15;

/** A rectangle around its center, in pixels. */
interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A place where the reader drags a handle: an actor's name and a time. */
export interface HandlePosition {
  readonly on: string;
  readonly at: number;
}

/** @param values the value of each handle */
export const handlePositions = (
  { handles }: Scene,
  values: Readonly<Record<string, number>>,
): HandlePosition[] =>
  Object.entries(handles).flatMap(([name, handle]) =>
    'on' in handle ? [{ on: handle.on, at: values[name]! }] : [],
  );

/** Maps actors to x coordinates and times to y coordinates, in pixels. */
export function sceneScales({ actors, time: [from, to] }: SceneDiagram, width: number) {
  const names = actors.map(({ name }) => name);
  const plotHeight = sceneHeightPx - 2 * verticalMargin;
  const sideMargin = Math.max(width / names.length / 2, width < narrowWidth ? 0 : 135);
  const spacing = (width - 2 * sideMargin) / Math.max(1, names.length - 1);
  return {
    spacing,
    x: (name: string) => sideMargin + names.indexOf(name) * spacing,
    y: (at: number) => verticalMargin + ((at - from) / (to - from)) * plotHeight,
    timeAt: (y: number) => from + ((y - verticalMargin) / plotHeight) * (to - from),
  };
}

export const overlap = (a: Area, b: Area): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

/**
 * Lays out a scene's arrows and labels, in pixels. Each label takes the nearest place that is clear of the handles
 * and of earlier labels, and if possible of the arrows.
 */
export function layOutScene(diagram: SceneDiagram, handles: readonly HandlePosition[], width: number) {
  const { x, y, spacing } = sceneScales(diagram, width);
  const fontSize = width < narrowWidth ? 12 : 14;
  const square = (x: number, y: number, size: number): Area => ({ x, y, width: size, height: size });
  const textWidth = (text: string) => text.length * fontSize * 0.57;

  const arrows = (diagram.arrows ?? []).map((arrow) => {
    // A lost message stops halfway.
    const fraction = arrow.isLost ? 0.5 : 1;
    const [x1, y1] = [x(arrow.from), y(arrow.at[0])];
    return { ...arrow, x1, y1, dx: (x(arrow.to) - x1) * fraction, dy: (y(arrow.at[1]) - y1) * fraction };
  });
  const lines = arrows.flatMap(({ x1, y1, dx, dy }) =>
    Array.from({ length: 21 }, (_, step) => square(x1 + (dx * step) / 20, y1 + (dy * step) / 20, 2)),
  );
  // A handle has arrowheads above and below it.
  const occupied: Area[] = handles.map(({ on, at }) => ({
    ...square(x(on), y(at), 2 * handleRadius),
    height: 42,
  }));

  /** @param centers the candidates, best first */
  function place(text: string, centers: readonly (readonly [x: number, y: number])[]): Area {
    const size = { width: textWidth(text), height: fontSize + 1 };
    const candidates = centers.map(([x, y], rank) => {
      const area = { x, y, ...size };
      const isClipped = Math.min(x, width - x) < size.width / 2 || Math.min(y, sceneHeightPx - y) < 6;
      const covered = (others: readonly Area[]) => others.filter((other) => overlap(area, other)).length;
      return { area, cost: 1000 * (covered(occupied) + Number(isClipped)) + 2 * covered(lines) + rank };
    });
    const { area } = candidates.reduce((best, each) => (each.cost < best.cost ? each : best));
    occupied.push(area);
    return area;
  }

  const marks = (diagram.marks ?? []).map((mark) => {
    const [left, top] = [x(mark.on), y(mark.at)];
    const text = `${mark.is === 'good' ? '✓ ' : mark.is === 'wrong' ? '✗ ' : ''}${mark.text}`;
    const isAtHandle = handles.some(({ on, at }) => on === mark.on && Math.abs(y(at) - top) < 28);
    const gap = isAtHandle ? handleRadius + 3 : 6;
    // The first lifeline has its arrows on its right.
    const outward = (mark.on === diagram.actors[0]!.name ? -1 : 1) * (gap + textWidth(text) / 2);
    const centers = [0, 15, -15, 30].flatMap((down) => [
      [left + outward, top + down] as const,
      [left - outward, top + down] as const,
      [left, top + down + (isAtHandle ? 29 : 13)] as const,
    ]);
    return { ...mark, text, x: left, y: top, label: text ? place(text, centers) : undefined };
  });

  const labeledArrows = arrows.map((arrow) => {
    const { text, x1, y1, dx, dy } = arrow;
    const clearance = fontSize / 2 + 3 + Math.min(12, (Math.abs(dy / dx) * textWidth(text)) / 2);
    // An arrow that crosses other lifelines has its label before the first of them.
    const first = Math.min(0.5, spacing / 2 / Math.abs(dx));
    const centers = [-clearance, clearance, 0].flatMap((down) =>
      [first, 1 - first, 0.5, 0.35, 0.65].map((along) => [x1 + dx * along, y1 + dy * along + down] as const),
    );
    return { ...arrow, label: place(text, centers) };
  });
  return { fontSize, arrows: labeledArrows, marks };
}
