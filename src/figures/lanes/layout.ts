import type { Box, Point } from '../geometry.ts';
import { estimateTextWidthPx, wrapText } from '../text-metrics.ts';
import type { Time } from '../../sim/index.ts';
import type { LaneStateBand, Lane, Lanes, LaneMessage, TimeRange } from './lanes.ts';

/** The geometry of a figure, in pixels. Time runs to the right at every width. */
export interface LanesLayout {
  /** On a narrow page, long names are above their lanes instead of beside them. */
  readonly hasNamesAbove: boolean;
  readonly width: number;
  readonly height: number;
  /** The times at both ends of the axis. */
  readonly time: TimeRange;
  /** The y coordinate of the time axis. */
  readonly axis: number;
  /** The box of each lane. */
  readonly lanes: readonly Box[];
  readonly xOf: (at: Time) => number;
  readonly timeAt: (x: number) => Time;
}

const narrowWidth = 560;
/** The font size of a lane's name, and the most room that it gets beside its lane. */
export const nameSize = 13;
const [narrowNameWidth, wideNameWidth] = [66, 120];
const layerHeight = 19;
const maxBarHeight = 56;
/** The space between two lanes, for messages and their labels. */
const gap = 36;

/**
 * Lays out the lanes for a time range and a total width in pixels.
 *
 * @param named the lanes whose names need room. Two scenarios pass the same ones, so that their axes line up.
 */
export function layOutLanes(
  { lanes }: Pick<Lanes, 'lanes'>,
  time: TimeRange,
  width: number,
  named = lanes,
): LanesLayout {
  const [from, to] = time;
  const isNarrow = width < narrowWidth;
  const room = isNarrow ? narrowNameWidth : wideNameWidth;
  const wrappedNames = named.map(({ name, title = name }) => wrapText(title, room, nameSize));
  const nameWidth = Math.max(...wrappedNames.flat().map((line) => estimateTextWidthPx(line, nameSize)));
  const hasStatuses = named.some(({ statuses }) => statuses?.length);
  const hasNamesAbove =
    isNarrow && (nameWidth > room || hasStatuses || wrappedNames.some(({ length }) => length > 3));
  const left = hasNamesAbove ? 12 : 22 + (hasStatuses ? room : Math.ceil(Math.max(nameWidth, 44)));
  const laneWidth = width - left - (isNarrow ? 12 : 16);
  let y = hasNamesAbove ? 28 : 20;
  const boxes = lanes.map(({ bands, scale }): Box => {
    const layers = Math.max(1, ...bands.map(({ layer }) => layer?.of ?? 1));
    const height = scale ? layerHeight + maxBarHeight : Math.max(32, layers * layerHeight);
    const box = { x: left, y, width: laneWidth, height };
    y += box.height + gap + (hasNamesAbove ? 10 : 0);
    return box;
  });
  const axis = boxes.at(-1)!.y + boxes.at(-1)!.height + 22;
  return {
    ...{ hasNamesAbove, width, time, axis },
    height: axis + (hasNamesAbove ? 38 : 26),
    lanes: boxes,
    xOf: (at) => left + ((at - from) / (to - from)) * laneWidth,
    timeAt: (x) => from + ((x - left) / laneWidth) * (to - from),
  };
}

/**
 * The visible time range when the run has reached `now`. The elapsed time fills 80% of it, until the whole
 * run fits.
 */
export const visibleTimeRange = ([from, to]: TimeRange, now: Time): TimeRange =>
  now > from ? [from, Math.min(to, from + (now - from) / 0.8)] : [from, to];

/** The box of a band, or of any period, in the lane with this index. */
export function bandBox(
  { lanes, xOf }: LanesLayout,
  laneIndex: number,
  band: Pick<LaneStateBand, 'from' | 'to' | 'layer' | 'amount'>,
): Box {
  const { from, to, layer = { nth: 0, of: 1 } } = band;
  const lane = lanes[laneIndex]!;
  const height = band.amount === undefined ? lane.height / layer.of : layerHeight;
  return {
    x: xOf(from),
    y: lane.y + lane.height - (layer.nth + 1) * height,
    width: xOf(to) - xOf(from),
    height,
  };
}

/** The y coordinate of an amount in a lane whose scale ends at `max`. */
export const amountY = (lane: Box, max: number, amount: number): number =>
  lane.y + maxBarHeight * (1 - Math.min(1, amount / max));

export interface LaneArrow {
  readonly message: LaneMessage;
  readonly start: Point;
  readonly end: Point;
  readonly isLost: boolean;
}

/** How far a lost message gets across the gap next to its sender. Any farther, and it could seem to hit a third lane. */
const lossFraction = 0.5;

/** The messages sent before `now`, each from the edge of one lane to the edge of another, or as far as it has come. */
export const messageArrowsAt = (
  { lanes, messages }: Lanes,
  layout: LanesLayout,
  now: Time,
): readonly LaneArrow[] =>
  messages.flatMap((message) => {
    const [sent, arrives] = message.at;
    const [one, other] = [message.from, message.to].map(
      (name) => layout.lanes[lanes.findIndex((lane) => lane.name === name)],
    );
    if (!one || !other || sent >= now) return [];
    const isDown = other.y > one.y;
    const start = { x: layout.xOf(sent), y: one.y + (isDown ? one.height : 0) };
    const goal = { x: layout.xOf(arrives), y: other.y + (isDown ? 0 : other.height) };
    const progress = arrives <= now ? 1 : (now - sent) / (arrives - sent);
    const next = layout.lanes[layout.lanes.indexOf(one) + (isDown ? 1 : -1)] ?? other;
    const lossPoint = (lossFraction * (next.y + (isDown ? 0 : next.height) - start.y)) / (goal.y - start.y);
    const isLost = message.isLost === true && progress >= lossPoint;
    return [{ message, start, end: interpolatePoint(start, goal, isLost ? lossPoint : progress), isLost }];
  });

export const interpolatePoint = (start: Point, end: Point, fraction: number): Point => ({
  x: start.x + (end.x - start.x) * fraction,
  y: start.y + (end.y - start.y) * fraction,
});

export interface CutLinkLine {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly text: string;
  /** Whether the link is between the two lanes next to the line. */
  readonly isAdjacent: boolean;
}

/** A line in the gap between two lanes whose link is cut. The links of one partition share a line. */
export function cutLinkLines(lanes: readonly Lane[], layout: LanesLayout): readonly CutLinkLine[] {
  const links = lanes
    .flatMap(({ cuts = [] }, laneIndex) =>
      cuts.flatMap(({ to, during: [from, until] }) => {
        const other = lanes.findIndex(({ name }) => name === to);
        return other < 0
          ? []
          : [{ upper: Math.min(laneIndex, other), lower: Math.max(laneIndex, other), from, until }];
      }),
    )
    .toSorted((one, other) => one.lower - one.upper - (other.lower - other.upper));
  const lines: ((typeof links)[number] & { isPartition?: true })[] = [];
  for (const link of links) {
    const { upper, lower, from, until } = link;
    const line = lines.find(
      (each) => each.from === from && each.until === until && upper <= each.upper && each.lower <= lower,
    );
    if (!line) lines.push(link);
    else if (line.upper !== upper || line.lower !== lower) line.isPartition = true;
  }
  const nameOf = (laneIndex: number) => lanes[laneIndex]!.title ?? lanes[laneIndex]!.name;
  return lines.map(({ upper, lower, from, until, isPartition }, laneIndex) => {
    const { y, height } = layout.lanes[upper]!;
    const together = lines.filter((each) => each.upper === upper && each.from < until && from < each.until);
    return {
      from: layout.xOf(from),
      to: layout.xOf(until),
      isAdjacent: lower - upper === 1,
      y: y + height + (gap * (together.indexOf(lines[laneIndex]!) + 0.5)) / together.length,
      text: isPartition
        ? 'partition'
        : lower - upper === 1
          ? 'link cut'
          : `${nameOf(upper)}–${nameOf(lower)} link cut`,
    };
  });
}
