import type { ComparedRunOverlay } from './overlay.ts';
import { pointAlongLine, rowsBoundingBox, type TimelineDrawing, type LineSegment } from './drawing.ts';
import { hueOfTermOrCommand } from './colors.ts';
import type { TimelineLayout } from './layout.ts';
import type { Box, Point } from '../geometry.ts';
import { labelHasBorder } from './label-placement.ts';
import type { TimelineModel } from './segments.ts';

/**
 * One SVG path. Shapes with the same style are merged into one path, so that thousands of messages need only
 * a few elements.
 */
export interface StyledPath {
  /** Its class in rows.module.css. */
  readonly look: string;
  readonly tone: string | undefined;
  readonly hue: number | undefined;
  /** The value of the `d` attribute. */
  readonly path: string;
}

/** Converts all shapes of a drawing, except text, into SVG paths in painting order. */
export function timelinePaths(
  { commands }: Pick<TimelineModel, 'commands'>,
  layout: TimelineLayout,
  { timers, bars, syncs, waits, arrows, ticks, marks, placer }: TimelineDrawing,
  behind?: ComparedRunOverlay,
): readonly StyledPath[] {
  const found = new Map<string, Omit<StyledPath, 'path'> & { readonly paths: string[] }>();
  const draw = (look: string, path: string, name?: string, tone?: string) => {
    const hue = hueOfTermOrCommand(commands, name);
    const key = [look, tone, hue].join(' ');
    const stroke = found.get(key);
    if (stroke) stroke.paths.push(path);
    else found.set(key, { look, tone, hue, paths: [path] });
  };

  const rows = rowsBoundingBox(layout);
  const { isVertical, segments, collapsedGaps, open } = layout;
  const span = ({ start, size }: { readonly start: number; readonly size: number }): Box =>
    isVertical ? { ...rows, y: start, height: size } : { ...rows, x: start, width: size };
  if (!isVertical && segments.length > 1)
    draw('scene', boxPath({ ...span(segments[open]!), y: 0, height: rows.y + rows.height }));
  for (const fold of collapsedGaps) if (fold.isSilent && fold.size >= 8) draw('silence', boxPath(span(fold)));
  for (const line of behind?.arrows ?? []) draw('behind', linePath(line));
  for (const box of behind?.bars ?? []) draw('behind', boxPath(box));
  for (const { top, foot, hue } of timers) {
    draw('timer', `${polyline([foot[0], ...top, foot[1]])}Z`, hue);
    draw('edge', polyline(top), hue);
  }
  for (const { interval, box, ...line } of bars) {
    const { role, term } = interval.head;
    const look = role === 'leads' || role === 'stands' ? role : 'is';
    draw(
      box ? look : interval.status,
      box ? boxPath(box) : linePath(line),
      term === undefined ? undefined : `term ${term}`,
    );
  }
  for (const line of syncs) draw('sync', linePath(line));
  for (const { request, ...line } of waits)
    draw(request.responseStep === Infinity ? 'never' : 'waits', linePath(line));
  for (const { arrow, isOpen, isFocused, ...line } of arrows) {
    const { tone, hue, isLost } = arrow;
    const look = isFocused ? 'near' : 'far';
    if (isLost) draw(`${look}Lost`, linePath(line));
    else draw(look, linePath(line), hue, tone);
    if (isOpen || isFocused)
      if (isLost) draw('cross', crossPath(line.to, 5));
      else draw('tip', arrowheadPath(line), hue, tone);
  }
  for (const { hue, isDiscarded, ...box } of ticks)
    draw('tick', boxPath(box), hue, isDiscarded ? 'no' : undefined);
  for (const { fault, ...at } of marks)
    if (fault.node === null)
      draw(
        'links',
        isVertical ? `M0 ${round(at.y)}h${round(rows.width)}` : `M${round(at.x)} ${rows.y}v${rows.height}`,
        undefined,
        fault.isFailure ? 'no' : 'yes',
      );
    else if (fault.isFailure) draw('fails', crossPath(at, 8));
    else draw('returns', `M${round(at.x)} ${round(at.y)}h0`);
  for (const label of placer.labels)
    if (labelHasBorder(label))
      draw('frame', (label.kind === 'asks' ? pillPath : boxPath)(label), label.hue, label.tone);
  return [...found.values()].map(({ paths, ...stroke }) => ({ ...stroke, path: paths.join('') }));
}

/** Fractions of a pixel are invisible, and would double the size of a lesson's HTML. */
const round = Math.round;

const polyline = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${round(x)} ${round(y)}`).join('L')}`;

export const linePath = ({ from, to }: LineSegment): string => polyline([from, to]);

const boxPath = ({ x, y, width, height }: Box): string =>
  `M${round(x)} ${round(y)}h${round(width)}v${round(height)}h${-round(width)}z`;

/** A box with round ends. */
function pillPath({ x, y, width, height }: Box): string {
  const [half, straight] = [round(height / 2), round(width - height)];
  const end = (down: number) => `a${half} ${half} 0 0 1 0 ${down}`;
  return `M${round(x) + half} ${round(y)}h${straight}${end(2 * half)}h${-straight}${end(-2 * half)}z`;
}

const crossPath = ({ x, y }: Point, half: number): string =>
  `M${round(x - half)} ${round(y - half)}l${2 * half} ${2 * half}m0 ${-2 * half}l${-2 * half} ${2 * half}`;

/** An arrowhead at the end of the line. */
function arrowheadPath(line: LineSegment): string {
  const { from, to } = line;
  const [x, y] = [to.x - from.x, to.y - from.y];
  const length = Math.sqrt(x * x + y * y) || 1;
  const back = pointAlongLine(line, 1 - Math.min(1, 9 / length));
  const side = { x: (-y / length) * 4.2, y: (x / length) * 4.2 };
  return `${polyline([to, { x: back.x + side.x, y: back.y + side.y }, { x: back.x - side.x, y: back.y - side.y }])}Z`;
}
