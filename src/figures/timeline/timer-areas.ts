import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { TimerInterval } from './node-activity.ts';
import { axisPosition, type TimelineLayout } from './layout.ts';
import type { Point } from '../geometry.ts';
import type { TimelineModel } from './segments.ts';

/** The time left on a node's election timer, as an area chart on its row. */
export interface TimerAreaChart {
  readonly hue: string | undefined;
  /** The points of its upper edge. */
  readonly top: readonly Point[];
  /** Where it starts and ends on the row's line. */
  readonly foot: readonly [Point, Point];
}

/** The milliseconds left on a timer at a position on the time axis. */
interface TimerSample {
  readonly at: number;
  readonly left: Time;
}

/**
 * In pixels. Consecutive timer intervals narrower than this are merged into one area, whose edge connects the
 * resets.
 */
const minAreaWidth = 12;

/**
 * The areas of all election timers, on a common scale. The edge is steeper where the time axis is collapsed.
 */
export function electionTimerAreaCharts(
  model: TimelineModel,
  layout: TimelineLayout,
): readonly TimerAreaChart[] {
  const maxTimeoutMs = Math.max(...model.timerIntervals.map(({ due, from }) => due - from.time));
  const areas: { node: NodeId; hue: string | undefined; samples: TimerSample[]; isNarrow: boolean }[] = [];
  const latest = new Map<NodeId, (typeof areas)[number]>();
  for (const timer of model.timerIntervals) {
    const { node, hue } = timer;
    if (!layout.lanes.has(node)) continue;
    const samples = samplesOf(timer, model, layout);
    const [start, end] = [samples[0]!, samples.at(-1)!];
    const isNarrow = end.at - start.at < minAreaWidth;
    const before = latest.get(node);
    if (isNarrow && before?.isNarrow && before.hue === hue && start.at - before.samples.at(-1)!.at < 1)
      before.samples.splice(
        -1,
        1,
        ...(start.at - before.samples.at(-2)!.at < minAreaWidth / 3 ? [] : [start]),
        end,
      );
    else {
      const area = { node, hue, samples, isNarrow };
      areas.push(area);
      latest.set(node, area);
    }
  }
  return areas.map(({ node, hue, samples }) => {
    const { at: row, timerHeight } = layout.lanes.get(node)!;
    const point = ({ at, left }: TimerSample): Point => {
      const height = (left / maxTimeoutMs) * timerHeight;
      return layout.isVertical ? { x: row + height, y: at } : { x: at, y: row - height };
    };
    const top = simplify(samples.map(point));
    return { hue, top, foot: [point({ ...samples[0]!, left: 0 }), point({ ...samples.at(-1)!, left: 0 })] };
  });
}

function samplesOf(
  { from, until, due }: TimerInterval,
  model: TimelineModel,
  layout: TimelineLayout,
): TimerSample[] {
  const [start, end] = [axisPosition(layout, model, from), axisPosition(layout, model, until)];
  const samples: TimerSample[] = [{ at: start, left: due - from.time }];
  for (
    let pointIndex = partitionPoint(layout.timePoints, (at) => at <= start);
    layout.timePoints[pointIndex]! < end;
    pointIndex++
  )
    samples.push({ at: layout.timePoints[pointIndex]!, left: due - model.timePoints[pointIndex]!.at });
  // A paused server's timer can expire without firing.
  if (due < until.time) samples.push({ at: axisPosition(layout, model, { ...until, time: due }), left: 0 });
  samples.push({ at: end, left: due - until.time });
  return samples.flatMap(({ at, left }) => (left < 0 && at < end ? [] : [{ at, left: Math.max(0, left) }]));
}

/** In pixels. */
const tolerance = 0.7;

/** Simplifies a polyline by dropping the points that are almost collinear with their neighbors. */
function simplify(points: readonly Point[]): readonly Point[] {
  const kept: Point[] = [];
  points.forEach((point, index) => {
    const [before, next] = [kept.at(-1), points[index + 1]];
    if (before && next) {
      const [x, y] = [next.x - before.x, next.y - before.y];
      const off = (point.x - before.x) * y - (point.y - before.y) * x;
      if (off * off <= tolerance * tolerance * (x * x + y * y)) return;
    }
    kept.push(point);
  });
  return kept;
}
