import type { Time } from '../../sim/index.ts';
import type { Band, Lane, Lanes, Message, Span } from './lanes.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** The geometry of a figure, in pixels. Time runs to the right at every width. */
export interface Places {
  /** On a narrow page, each lane's name is above the lane instead of beside it. */
  readonly isNarrow: boolean;
  readonly width: number;
  readonly height: number;
  /** The times at both ends of the axis. */
  readonly time: Span;
  /** The y coordinate of the time axis. */
  readonly axis: number;
  /** The box of each lane. */
  readonly lanes: readonly Box[];
  readonly along: (at: Time) => number;
  readonly timeAt: (x: number) => Time;
}

const narrow = 560;
const layerHeight = 19;
/** The space between two lanes, for messages and their labels. */
const gap = 36;

export function placesOf({ lanes }: Pick<Lanes, 'lanes'>, time: Span, width: number): Places {
  const [from, to] = time;
  const isNarrow = width < narrow;
  const left = isNarrow ? 12 : 140;
  const long = width - left - (isNarrow ? 12 : 16);
  let y = isNarrow ? 28 : 20;
  const boxes = lanes.map(({ holds, level }): Box => {
    const layers = Math.max(1, ...holds.map(({ layer }) => layer?.of ?? 1));
    const box = { x: left, y, width: long, height: Math.max(level ? 40 : 32, layers * layerHeight) };
    y += box.height + gap + (isNarrow ? 10 : 0);
    return box;
  });
  const axis = boxes.at(-1)!.y + boxes.at(-1)!.height + 22;
  return {
    ...{ isNarrow, width, time, axis },
    height: axis + (isNarrow ? 38 : 26),
    lanes: boxes,
    along: (at) => left + ((at - from) / (to - from)) * long,
    timeAt: (x) => from + ((x - left) / long) * (to - from),
  };
}

/** The part of the axis to show when the run has reached `now`: what has happened fills 80% of it, until the whole run fits. */
export const zoomedTo = ([from, to]: Span, now: Time): Span =>
  now > from ? [from, Math.min(to, from + (now - from) / 0.8)] : [from, to];

/** The box of a band, or of any period, in lane number `nth`. */
export function boxOf({ lanes, along }: Places, nth: number, band: Pick<Band, 'from' | 'to' | 'layer'>): Box {
  const { from, to, layer = { nth: 0, of: 1 } } = band;
  const lane = lanes[nth]!;
  const height = lane.height / layer.of;
  return {
    x: along(from),
    y: lane.y + lane.height - (layer.nth + 1) * height,
    width: along(to) - along(from),
    height,
  };
}

export interface Arrow {
  readonly message: Message;
  readonly start: Point;
  readonly end: Point;
  readonly isLost: boolean;
}

/** How far a lost message gets across the gap next to its sender. Any farther, and it could seem to hit a third lane. */
const lostAt = 0.5;

/** The messages sent before `now`, each from the edge of one lane to the edge of another, or as far as it has come. */
export const arrowsOf = ({ lanes, messages }: Lanes, places: Places, now: Time): readonly Arrow[] =>
  messages.flatMap((message) => {
    const [sent, arrives] = message.at;
    const [one, other] = [message.from, message.to].map(
      (name) => places.lanes[lanes.findIndex((lane) => lane.name === name)],
    );
    if (!one || !other || sent >= now) return [];
    const isDown = other.y > one.y;
    const start = { x: places.along(sent), y: one.y + (isDown ? one.height : 0) };
    const goal = { x: places.along(arrives), y: other.y + (isDown ? 0 : other.height) };
    const come = arrives <= now ? 1 : (now - sent) / (arrives - sent);
    const next = places.lanes[places.lanes.indexOf(one) + (isDown ? 1 : -1)] ?? other;
    const stops = (lostAt * (next.y + (isDown ? 0 : next.height) - start.y)) / (goal.y - start.y);
    const isLost = message.isLost === true && come >= stops;
    return [{ message, start, end: between(start, goal, isLost ? stops : come), isLost }];
  });

export const between = (start: Point, end: Point, share: number): Point => ({
  x: start.x + (end.x - start.x) * share,
  y: start.y + (end.y - start.y) * share,
});

export interface CutLine {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly words: string;
  /** Whether the link is between the two lanes next to the line. */
  readonly isAdjacent: boolean;
}

/** A line in the gap between two lanes whose link is cut. The links of one partition share a line. */
export function cutLinesOf(lanes: readonly Lane[], places: Places): readonly CutLine[] {
  const links = lanes
    .flatMap(({ cuts = [] }, nth) =>
      cuts.flatMap(({ to, during: [from, until] }) => {
        const other = lanes.findIndex(({ name }) => name === to);
        return other < 0 ? [] : [{ upper: Math.min(nth, other), lower: Math.max(nth, other), from, until }];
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
  const nameOf = (nth: number) => lanes[nth]!.title ?? lanes[nth]!.name;
  return lines.map(({ upper, lower, from, until, isPartition }, nth) => {
    const { y, height } = places.lanes[upper]!;
    const together = lines.filter((each) => each.upper === upper && each.from < until && from < each.until);
    return {
      from: places.along(from),
      to: places.along(until),
      isAdjacent: lower - upper === 1,
      y: y + height + (gap * (together.indexOf(lines[nth]!) + 0.5)) / together.length,
      words: isPartition
        ? 'partition'
        : lower - upper === 1
          ? 'link cut'
          : `${nameOf(upper)}–${nameOf(lower)} link cut`,
    };
  });
}
