import { playheadAt } from '../playhead.ts';
import {
  drawTimeline,
  pointAlongLine,
  type TimelineDrawing,
  type DrawnArrow,
  type LineSegment,
} from './drawing.ts';
import { axisPosition, type TimelineLayout } from './layout.ts';
import type { Box, Point } from '../geometry.ts';
import type { LabelPlacer } from './label-placement.ts';
import type { TimelineMessage, TimelineModel } from './segments.ts';

/** A run to compare with, and a one-word name for it, such as `before`. */
export interface OverlaidRun {
  readonly name: string;
  readonly model: TimelineModel;
}

/**
 * The messages and statuses that only the other run has. They're drawn as dotted lines behind the timeline.
 */
export interface ComparedRunOverlay {
  readonly arrows: readonly LineSegment[];
  readonly bars: readonly Box[];
}

interface DrawingWithOverlay {
  readonly drawing: TimelineDrawing;
  readonly behind: ComparedRunOverlay | undefined;
}

/**
 * Draws a run and the overlay of another. They share one label placer, so that their labels don't overlap.
 */
export function drawWithOverlay(
  model: TimelineModel,
  layout: TimelineLayout,
  other?: OverlaidRun,
): DrawingWithOverlay {
  const drawing = drawTimeline(model, layout);
  return { drawing, behind: other && overlayOf(model, layout, other, drawing.placer) };
}

function overlayOf(
  model: TimelineModel,
  layout: TimelineLayout,
  { name, model: other }: OverlaidRun,
  placer: LabelPlacer,
): ComparedRunOverlay {
  const same = new Set(model.messages.map(keyOf));
  // Map the other run's time points onto this run's axis.
  const timePoints = other.timePoints.map(({ at }) =>
    axisPosition(layout, model, playheadAt(model.indexedTrace, at)),
  );
  const { arrows, bars } = drawTimeline(other, { ...layout, timePoints });
  const others = arrows.filter(({ arrow }) => !same.has(keyOf(arrow)));
  // A different message with the same route and send time would be hidden behind this run's, so it's offset
  // and labeled.
  const routes = new Set(model.messages.map(routeOf));
  const isReplaced = ({ arrow }: DrawnArrow) => !layout.isVertical && routes.has(routeOf(arrow));
  const shown = others.map((drawn) => {
    const by = isReplaced(drawn) ? overlayOffset : 0;
    const [from, to] = [drawn.from, drawn.to].map(({ x, y }) => ({ x: x + by, y }));
    return { from: from!, to: to! };
  });
  const first = others.findIndex((drawn) => isReplaced(drawn) && drawn.arrow.words);
  const put = (words: string, at: readonly Point[]) =>
    placer.put({ words: `${name}: ${words}`, kind: 'other', at });
  if (first >= 0)
    put(
      others[first]!.arrow.words,
      [0.45, 0.6, 0.3, 0.75, 0.15].map((fraction) => pointAlongLine(shown[first]!, fraction)),
    );
  const boxes = bars.flatMap(({ interval: { node, status, head, from: begins }, from, to }): Box[] => {
    const words = status === 'up' ? head.says : status === 'down' ? 'down' : 'paused';
    const isHere = model.statusIntervals.some(
      (mine) =>
        mine.node === node &&
        mine.status === status &&
        mine.head.says === head.says &&
        timeOf(model, mine.from) === timeOf(other, begins),
    );
    if (!words || isHere || layout.isVertical) return [];
    const box = { x: from.x, y: from.y - 25, width: to.x - from.x, height: 13 };
    put(
      words,
      [0.5, 0.2, 0.8, 0.35, 0.65].map((fraction) => ({ x: box.x + box.width * fraction, y: box.y + 6.5 })),
    );
    return [box];
  });
  return { arrows: shown, bars: boxes };
}

/** In pixels. */
const overlayOffset = 14;

const routeOf = ({ flight }: TimelineMessage): string => [flight.from, flight.to, flight.sentAt].join(' ');

const keyOf = ({ flight, words, isLost }: TimelineMessage): string =>
  [flight.from, flight.to, words, flight.sentAt, flight.end?.at, isLost].join(' ');

const timeOf = ({ indexedTrace }: TimelineModel, step: number) => indexedTrace.steps[step]?.at;
