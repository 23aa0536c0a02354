/** Turns a timeline's model and layout into lines, boxes and labels with pixel coordinates. */
import type { NodeId } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { NodeSummary } from '../../sim/trace/node-summary.ts';
import { lostMessageRouteFraction } from '../cluster-state.ts';
import type { RequestInterval, StatusInterval, FaultMark } from './node-activity.ts';
import { estimateTextWidthPx, wrapText } from '../text-metrics.ts';
import { axisPosition, type PlacedSegment, type TimelineLayout } from './layout.ts';
import type { Box, Point } from '../geometry.ts';
import { createLabelPlacer, containsPoint, type LabelPlacer } from './label-placement.ts';
import { electionTimerAreaCharts, type TimerAreaChart } from './timer-areas.ts';
import type { TimelineMessage, TimelineModel } from './segments.ts';

/** The parts of a timeline that don't depend on the playhead, in pixels. */
export interface TimelineDrawing {
  readonly timers: readonly TimerAreaChart[];
  readonly bars: readonly StatusBar[];
  /** Periods in which a node waits for a disk sync. */
  readonly syncs: readonly LineSegment[];
  readonly waits: readonly RequestLine[];
  readonly arrows: readonly DrawnArrow[];
  readonly marks: readonly DrawnFault[];
  /** Markers for entries that a node wrote or discarded, where there is no room for a label. */
  readonly ticks: readonly EntryMarker[];
  /** Holds all placed labels. */
  readonly placer: LabelPlacer;
}

export interface LineSegment {
  readonly from: Point;
  readonly to: Point;
}

/** A node's status interval, drawn on its row. */
export interface StatusBar extends LineSegment {
  readonly interval: StatusInterval;
  /** The box around the status label. Undefined if the status has no label. */
  readonly box: Box | undefined;
}

/** A client's request, from invocation to response. */
export interface RequestLine extends LineSegment {
  readonly request: RequestInterval;
}

export interface DrawnArrow extends LineSegment {
  readonly arrow: TimelineMessage;
  /** Whether its segment is wide enough for labels. */
  readonly isOpen: boolean;
  /** Whether it belongs to the focused segment. */
  readonly isFocused: boolean;
}

export interface DrawnFault extends Point {
  readonly fault: FaultMark;
}

interface EntryMarker extends Box {
  readonly hue: string | undefined;
  readonly isDiscarded: boolean;
}

/**
 * In pixels. Narrower segments are illegible, so their contents are skipped. In a long run, that's most of
 * them.
 */
const minSegmentSize = 12;

/** Computes the shapes of a timeline and places its labels without overlaps. */
export function drawTimeline(model: TimelineModel, layout: TimelineLayout): TimelineDrawing {
  const { isVertical, lanes } = layout;
  const point = (along: number, across: number): Point =>
    isVertical ? { x: across, y: along } : { x: along, y: across };
  const positionOfStep = (step: number): number => {
    if (step === Infinity) return layout.length;
    const { at, start } = model.indexedTrace.steps[step] ?? { at: 0, start: -1 };
    return axisPosition(layout, model, { event: start + 1, time: at });
  };
  const lineOf = (name: NodeId, from: number, until: number): readonly LineSegment[] => {
    const across = lanes.get(name)?.at;
    const [start, end] = [positionOfStep(from), positionOfStep(until)];
    return across === undefined || end - start < 0.2
      ? []
      : [{ from: point(start, across), to: point(end, across) }];
  };
  const [width, height] = isVertical
    ? [layout.breadth, layout.length]
    : [layout.length, layout.breadth - layout.below + 4];
  const placer = createLabelPlacer({ x: 0, y: 0, width, height });

  // Labels are placed greedily, so the most important ones come first.
  if (layout.above > 20) placeTitles(layout, placer);
  const waits = model.requests.flatMap((request) =>
    lineOf(request.client, request.step, request.responseStep).map((line): RequestLine => ({
      request,
      ...line,
    })),
  );
  const requestBoxes = isVertical ? [] : waits.flatMap((wait) => placeRequestLabel(placer, wait) ?? []);
  const marks = model.faults.map((fault): DrawnFault => {
    const at = point(positionOfStep(fault.step), fault.node === null ? 0 : (lanes.get(fault.node)?.at ?? 0));
    if (fault.node !== null) placer.take({ x: at.x - 7, y: at.y - 7, width: 14, height: 14 });
    return { fault, ...at };
  });
  const bars = model.statusIntervals.flatMap((interval) =>
    lineOf(interval.node, interval.from, interval.until).map((line): StatusBar => {
      const box = interval.status === 'up' && interval.head.says ? barOf(line, isVertical) : undefined;
      if (box && !isVertical) placeRoleLabel(placer, interval.head, box);
      return { interval, box, ...line };
    }),
  );
  for (const { fault, x, y } of marks)
    if (fault.node === null)
      placer.put({
        words: fault.words,
        kind: 'links',
        tone: fault.isFailure ? 'no' : 'yes',
        at: isVertical
          ? [{ x: width, y: y - 8 }]
          : [1, -1].map((side) => ({
              x: x + side * (6 + estimateTextWidthPx(fault.words, 11.5) / 2),
              y: layout.above + 3,
            })),
      });
  const obstacles = [...requestBoxes, ...bars.flatMap(({ box }) => box ?? [])];
  const arrows = model.messages.flatMap((arrow): DrawnArrow[] => {
    const [one, other] = [arrow.flight.from, arrow.flight.to].map((name) => lanes.get(name)?.at);
    if (one === undefined || other === undefined) return [];
    const [start, end] = [layout.timePoints[arrow.from]!, layout.timePoints[arrow.to]!];
    const isLostImmediately = arrow.isLost && end - start < 8;
    const segment = segmentOf(layout, arrow.from);
    if (!segment || segment.size < minSegmentSize) return [];
    const line: LineSegment = {
      from: point(start, one),
      to: isLostImmediately
        ? point(start + 16, one + (other - one) * lostMessageRouteFraction)
        : point(end, other),
    };
    const isFocused = isVertical || segment === layout.segments[layout.open];
    return [{ arrow, isOpen: segment.isOpen, isFocused, ...trimToBoxes(line, obstacles) }];
  });
  placeMessageLabels(arrows, placer, layout);
  const ticks = placeEntryLabels(model, layout, positionOfStep, placer);
  const syncs = model.syncs.flatMap(({ node, from, until }) => lineOf(node, from, until));
  if (!isVertical)
    for (const { from, to } of syncs)
      if (to.x - from.x > estimateTextWidthPx(syncLabel))
        placer.put({ words: syncLabel, kind: 'quiet', at: [{ x: (from.x + to.x) / 2, y: from.y - 16 }] });
  placeGapLabels(layout, placer);
  return { timers: electionTimerAreaCharts(model, layout), bars, syncs, waits, arrows, marks, ticks, placer };
}

/** Limits the number of text elements in the page, which is otherwise unbounded for long runs. */
const maxLabels = 1_000;

/** The part of a vertical timeline between two y coordinates, for windowed rendering. */
export function clipDrawing(drawing: TimelineDrawing, from: number, until: number): TimelineDrawing {
  const isInRange = (one: number, other: number) =>
    Math.min(one, other) <= until && Math.max(one, other) >= from;
  const lines = <Each extends LineSegment>(all: readonly Each[]) =>
    all.filter((line) => isInRange(line.from.y, line.to.y));
  const boxes = <Each extends Box>(all: readonly Each[]) =>
    all.filter(({ y, height }) => isInRange(y, y + height));
  const { timers, bars, syncs, waits, arrows, marks, ticks, placer } = drawing;
  return {
    timers: timers.filter(({ foot: [one, other] }) => isInRange(one.y, other.y)),
    bars: lines(bars),
    syncs: lines(syncs),
    waits: lines(waits),
    arrows: lines(arrows),
    marks: marks.filter(({ y }) => isInRange(y, y)),
    ticks: boxes(ticks),
    placer: { ...placer, labels: boxes(placer.labels).slice(0, maxLabels) },
  };
}

const syncLabel = 'writes to disk';

const segmentOf = ({ segments }: TimelineLayout, pointIndex: number): PlacedSegment | undefined =>
  segments[partitionPoint(segments, ({ from }) => from <= pointIndex) - 1];

/** Gives the focused segment its full title, and the others a short one if the full one doesn't fit. */
function placeTitles({ segments, open, isVertical, breadth }: TimelineLayout, placer: LabelPlacer): void {
  const order = segments.toSorted(
    (one, other) => Number(other === segments[open]) - Number(one === segments[open]),
  );
  for (const segment of order) {
    const { start, size, title, short } = segment;
    const isOpen = segment === segments[open];
    if (isVertical) {
      const words = wrapText(title, breadth - 16, 13);
      placer.put({ words, kind: 'title', at: [{ x: 0, y: start + 5 + 7.5 * words.length }] });
      continue;
    }
    const candidates = [
      wrapText(title, Math.max(size - 8, isOpen ? 180 : 0), isOpen ? 13 : 11),
      short.length > 3 ? [short[0]!, '…', short.at(-1)!] : short,
    ];
    for (const words of candidates)
      if (
        words.length <= 3 &&
        (isOpen || Math.max(...words.map((line) => estimateTextWidthPx(line, 11))) <= size + 2) &&
        placer.put({ words, kind: isOpen ? 'title' : 'closed', at: [{ x: start + size / 2, y: 22 }] })
      )
        break;
  }
}

/** Places a request's label at its invocation, and returns the box at whose edge the arrow starts. */
function placeRequestLabel(
  placer: LabelPlacer,
  { request: { words }, from: { x, y } }: RequestLine,
): Box | undefined {
  const half = estimateTextWidthPx(words) / 2;
  return placer.put({
    words,
    kind: 'asks',
    hue: words,
    at: [
      { x: x + half, y },
      { x: x - half, y },
    ],
  });
}

const barOf = ({ from, to }: LineSegment, isVertical: boolean): Box =>
  isVertical
    ? { x: from.x - 8, y: from.y, width: 16, height: to.y - from.y }
    : { x: from.x, y: from.y - 9, width: to.x - from.x, height: 18 };

function placeRoleLabel(placer: LabelPlacer, { says, role, term }: NodeSummary, { x, y, width }: Box): void {
  const wanted = estimateTextWidthPx(says!) + 8;
  const kind = role === 'leads' ? role : 'is';
  if (width > wanted)
    placer.put({ words: says!, kind, hue: `term ${term}`, at: [{ x: x + wanted / 2, y: y + 9 }] });
}

/** Shortens a line that starts or ends inside a box, so that it stops at the box's edge. */
function trimToBoxes({ from, to }: LineSegment, boxes: readonly Box[]): LineSegment {
  const edge = (one: Point, other: Point): Point => {
    const box = boxes.find((each) => containsPoint(each, one));
    if (!box) return one;
    const [x, y] = [other.x - one.x, other.y - one.y];
    const out = Math.min(
      x === 0 ? 1 : ((x > 0 ? box.x + box.width : box.x) - one.x) / x,
      y === 0 ? 1 : ((y > 0 ? box.y + box.height : box.y) - one.y) / y,
    );
    return pointAlongLine({ from: one, to: other }, Math.min(0.45, out));
  };
  return { from: edge(from, to), to: edge(to, from) };
}

/** Candidate positions for a message's label, as fractions of its arrow, best first. */
const labelFractions = [0.5, 0.35, 0.65, 0.25, 0.78];

/** Places one label per broadcast, preferring the longest arrow that isn't lost. */
function placeMessageLabels(
  arrows: readonly DrawnArrow[],
  placer: LabelPlacer,
  layout: TimelineLayout,
): void {
  const named = new Set<string>();
  const groups = new Map<string, DrawnArrow[]>();
  for (const drawn of arrows)
    groups.set(drawn.arrow.labelGroup, [...(groups.get(drawn.arrow.labelGroup) ?? []), drawn]);
  for (const drawn of arrows) {
    const { arrow, isOpen } = drawn;
    const { labelGroup, tone, words, hue } = arrow;
    const name = tone === 'yes' ? `${labelGroup} ${arrow.flight.to}` : labelGroup;
    if (!isOpen || named.has(name)) continue;
    const candidates = (tone === 'yes' ? [drawn] : groups.get(labelGroup)!).toSorted(
      (one, other) =>
        Number(one.arrow.isLost) - Number(other.arrow.isLost) || squaredLength(other) - squaredLength(one),
    );
    const at = candidates
      .flatMap((each) => labelFractions.map((fraction) => pointAlongLine(each, fraction)))
      .filter((at) => !isOnRow(layout, at));
    if (placer.put({ words, kind: 'says', tone, hue, at })) named.add(name);
  }
}

/** The squared length is enough for comparisons. */
const squaredLength = ({ from, to }: LineSegment): number => (to.x - from.x) ** 2 + (to.y - from.y) ** 2;
/** The point at a fraction (0 to 1) of a line. */
export const pointAlongLine = ({ from, to }: LineSegment, fraction: number): Point => ({
  x: from.x + (to.x - from.x) * fraction,
  y: from.y + (to.y - from.y) * fraction,
});

const isOnRow = ({ isVertical, lanes }: TimelineLayout, { y }: Point): boolean =>
  !isVertical && [...lanes.values()].some(({ at, size }) => size > 30 && Math.abs(at - y) < 15);

/**
 * Labels the entries that nodes wrote or discarded, below their rows.
 *
 * @returns markers for the entries whose labels didn't fit
 */
function placeEntryLabels(
  model: TimelineModel,
  layout: TimelineLayout,
  positionOfStep: (step: number) => number,
  placer: LabelPlacer,
): readonly EntryMarker[] {
  const { isVertical, lanes, segments } = layout;
  return model.entryChanges.flatMap(({ node, step, cells, isDiscarded }) => {
    const lane = lanes.get(node);
    if (!lane) return [];
    const start = positionOfStep(step);
    const segment = segments[partitionPoint(segments, (each) => each.start <= start) - 1];
    if (segment && segment.size < minSegmentSize) return [];
    let offset = 3;
    return cells.flatMap(({ words, hue }): EntryMarker[] => {
      const half = estimateTextWidthPx(words, 11) / 2 + 5;
      const at = isVertical
        ? [{ x: lane.at, y: start }]
        : [start + offset + half, start - half - 3].map((x) => ({ x, y: lane.at + 18 }));
      const tone = isDiscarded ? 'gone' : undefined;
      const box = segment?.isOpen ? placer.put({ words, kind: 'wrote', hue, tone, at }) : undefined;
      offset += box ? box.width + 2 : 0;
      if (box) return [];
      const tick = isVertical
        ? { x: lane.at - 5, y: start - 2, width: 10, height: 4 }
        : { x: start - 1.5, y: lane.at + 10, width: 3.5, height: 9 };
      return [{ ...tick, hue, isDiscarded }];
    });
  });
}

function placeGapLabels({ collapsedGaps, isVertical }: TimelineLayout, placer: LabelPlacer): void {
  for (const { start, size, ms, isSilent } of collapsedGaps) {
    const words = isSilent ? 'silence' : 'idle';
    if (isVertical && size > 8)
      placer.put({ words: `${words}, ${ms} ms`, kind: 'quiet', at: [{ x: 0, y: start + 14 }] });
    else if (size >= 40)
      placer.put({ words: [words, `${ms} ms`], kind: 'quiet', at: [{ x: start + size / 2, y: 28 }] });
  }
}

/** The area of the rows, without the titles above them and the time label below them. */
export const rowsBoundingBox = ({ isVertical, length, breadth, above, below }: TimelineLayout): Box =>
  isVertical
    ? { x: 0, y: 0, width: breadth, height: length }
    : { x: 0, y: above - 4, width: length, height: breadth - above - below + 8 };
