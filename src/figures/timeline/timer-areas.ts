import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { TimerInterval } from './node-activity.ts';
import { along, type Layout } from './layout.ts';
import type { Point } from './label-placement.ts';
import type { TimelineModel } from './segments.ts';

/** The patience of a node, as sand on its row: it runs to the right, or down on a narrow page. */
export interface TimerArea {
  readonly hue: string | undefined;
  /** Its upper edge. */
  readonly top: readonly Point[];
  /** Where it begins and ends on the row. */
  readonly foot: readonly [Point, Point];
}

/** How much patience is left at a place on the axis of time. */
interface Level {
  readonly at: number;
  readonly left: Time;
}

/** In pixels. Where an hourglass is turned more often than this, one hill has room for all, and its edge goes from turn to turn. */
const narrow = 12;

/** Sand runs at the same pace everywhere. Where time is folded, it is steep. */
export function timerAreas(story: TimelineModel, plan: Layout): readonly TimerArea[] {
  const most = Math.max(...story.sands.map(({ due, from }) => due - from.time));
  const hills: { node: NodeId; hue: string | undefined; levels: Level[]; isNarrow: boolean }[] = [];
  const latest = new Map<NodeId, (typeof hills)[number]>();
  for (const sand of story.sands) {
    const { node, hue } = sand;
    if (!plan.lanes.has(node)) continue;
    const levels = levelsOf(sand, story, plan);
    const [start, end] = [levels[0]!, levels.at(-1)!];
    const isNarrow = end.at - start.at < narrow;
    const before = latest.get(node);
    if (isNarrow && before?.isNarrow && before.hue === hue && start.at - before.levels.at(-1)!.at < 1)
      before.levels.splice(-1, 1, ...(start.at - before.levels.at(-2)!.at < narrow / 3 ? [] : [start]), end);
    else {
      const hill = { node, hue, levels, isNarrow };
      hills.push(hill);
      latest.set(node, hill);
    }
  }
  return hills.map(({ node, hue, levels }) => {
    const { at: row, sand } = plan.lanes.get(node)!;
    const point = ({ at, left }: Level): Point => {
      const high = (left / most) * sand;
      return plan.isDown ? { x: row + high, y: at } : { x: at, y: row - high };
    };
    const top = withoutStraight(levels.map(point));
    return { hue, top, foot: [point({ ...levels[0]!, left: 0 }), point({ ...levels.at(-1)!, left: 0 })] };
  });
}

function levelsOf({ from, until, due }: TimerInterval, story: TimelineModel, plan: Layout): Level[] {
  const [start, end] = [along(plan, story, from), along(plan, story, until)];
  const levels: Level[] = [{ at: start, left: due - from.time }];
  for (let beat = partitionPoint(plan.beats, (at) => at <= start); plan.beats[beat]! < end; beat++)
    levels.push({ at: plan.beats[beat]!, left: due - story.beats[beat]!.at });
  // A server that is frozen does nothing when its sand has run out.
  if (due < until.time) levels.push({ at: along(plan, story, { ...until, time: due }), left: 0 });
  levels.push({ at: end, left: due - until.time });
  return levels.flatMap(({ at, left }) => (left < 0 && at < end ? [] : [{ at, left: Math.max(0, left) }]));
}

/** In pixels. */
const visible = 0.7;

/** Most beats lie on a straight edge. */
function withoutStraight(points: readonly Point[]): readonly Point[] {
  const kept: Point[] = [];
  points.forEach((point, nth) => {
    const [before, next] = [kept.at(-1), points[nth + 1]];
    if (before && next) {
      const [x, y] = [next.x - before.x, next.y - before.y];
      const off = (point.x - before.x) * y - (point.y - before.y) * x;
      if (off * off <= visible * visible * (x * x + y * y)) return;
    }
    kept.push(point);
  });
  return kept;
}
