/**
 * Lays out a space-time diagram. The time axis is nonlinear: busy segments are stretched, and the idle gaps
 * between them are collapsed.
 */
import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { isAtEndOfRun, playheadAt, type Playhead } from '../playhead.ts';
import { wrapText } from '../text-metrics.ts';
import { axisLengthBetweenPoints, axisSpacingBetweenTimes, type TimelineSegment } from './segments.ts';
import type { TimelineLane, TimelineModel } from './segments.ts';

/**
 * The positions of a timeline's parts, in pixels. Time runs to the right, or down on a narrow page. `length`
 * is measured along the time axis, and `breadth` across it.
 */
export interface TimelineLayout {
  readonly isVertical: boolean;
  readonly length: number;
  readonly breadth: number;
  /** The space above the rows, for segment titles, and below them, for the time label. */
  readonly above: number;
  readonly below: number;
  /** The position on the time axis of each of the model's time points. */
  readonly timePoints: readonly number[];
  readonly lanes: ReadonlyMap<NodeId, LaneLayout>;
  readonly segments: readonly PlacedSegment[];
  readonly collapsedGaps: readonly CollapsedGap[];
  /** The index of the focused segment. */
  readonly open: number;
}

export interface LaneLayout {
  /** The lane's offset and extent across the time axis. */
  readonly start: number;
  readonly size: number;
  /** The position of its line. */
  readonly at: number;
  /** The height of the timer area when the longest timeout has just been set. */
  readonly timerHeight: number;
}

export interface PlacedSegment extends TimelineSegment {
  readonly start: number;
  readonly size: number;
  /** Whether it's wide enough for message labels. */
  readonly isOpen: boolean;
}

/** A period between segments, in which no relevant message is in flight. */
export interface CollapsedGap {
  readonly start: number;
  readonly size: number;
  readonly ms: Time;
  /**
   * Whether almost no messages arrive in it, not even heartbeats. Such a gap gets more space, because a
   * timeout may expire in it.
   */
  readonly isSilent: boolean;
}

export interface Viewport {
  /** The available width, in pixels. */
  readonly width: number;
  readonly isVertical: boolean;
  /** Whether to save height, with shorter lanes and no segment titles. */
  readonly isCompact?: boolean;
  /** The index of the focused segment. */
  readonly open: number;
}

/** The width of 10 ms in an expanded segment, in pixels. */
const pixelsPerUnit = 54;
const margin = 10;
const space = { above: 48, below: 24 } as const;
const compactPadding = { above: 8, below: 6 } as const;

export const layOutTimeline = (model: TimelineModel, viewport: Viewport): TimelineLayout =>
  viewport.isVertical ? verticalLayout(model, viewport) : horizontalLayout(model, viewport);

function horizontalLayout(
  model: TimelineModel,
  { width, open, isCompact = false }: Viewport,
): TimelineLayout {
  const { segments, timePoints } = model;
  const gaps = gapsOf(model);
  const narrow = (width * (width < 650 ? 0.14 : 0.2)) / gaps.length;
  const gapSizes = gaps.map(({ ms, isSilent }, index) => {
    if (ms < 8) return Math.min(5, narrow);
    if (!isSilent || ms <= 60 || index === 0) return Math.min(20, narrow);
    // Leave space to show the election timers running down.
    return model.timerIntervals.length > 0
      ? Math.min(ms * 1.3, width * 0.25, narrow * 6)
      : Math.max(narrow, Math.min(56, narrow * 4));
  });
  const sizes = segmentSizes(model, width - sumOf(gapSizes), open);
  const positions: number[] = [];
  const placed: PlacedSegment[] = [];
  const collapsedGaps: CollapsedGap[] = [];
  let start = 0;
  const addGap = (index: number) => {
    collapsedGaps.push({ start, size: gapSizes[index]!, ...gaps[index]! });
    start += gapSizes[index]!;
  };
  segments.forEach((segment, index) => {
    addGap(index);
    const size = sizes[index]!;
    const length = axisLengthBetweenPoints(model, segment.from, segment.to);
    const inner = Math.max(2, size - 2 * margin);
    const inset = (size - inner) / 2;
    let distance = 0;
    for (let pointIndex = segment.from; pointIndex <= segment.to; pointIndex++) {
      if (pointIndex > segment.from)
        distance += axisSpacingBetweenTimes(timePoints[pointIndex - 1]!.at, timePoints[pointIndex]!.at);
      positions.push(start + inset + (length > 0 ? (distance / length) * inner : inner / 2));
    }
    placed.push({ ...segment, start, size, isOpen: index === open || (length > 0 && inner / length > 24) });
    start += size;
  });
  addGap(segments.length);
  const lanes = new Map<NodeId, LaneLayout>();
  const { above, below } = isCompact ? compactPadding : space;
  let top = above;
  for (const lane of model.lanes) {
    const size = isCompact ? compactHeightOf(lane) : heightOf(lane);
    // Timer areas are drawn above the line, and written entries below it.
    const at =
      lane.isActive && model.timerIntervals.length > 0 && lane.kind === 'node' ? size - 27 : size / 2;
    lanes.set(lane.name, { start: top, size, at: top + at, timerHeight: at - 5 });
    top += size;
  }
  return {
    isVertical: false,
    length: width,
    breadth: top + below,
    above,
    below,
    timePoints: positions,
    lanes,
    segments: placed,
    collapsedGaps,
    open,
  };
}

const heightOf = ({ kind, isActive, rows }: TimelineLane): number => {
  if (kind === 'client') return 36;
  return isActive ? [52, 70, 80][Math.min(rows, 2)]! + Math.max(0, rows - 2) * 20 : 26;
};

const compactHeightOf = ({ kind, isActive, rows }: TimelineLane): number =>
  kind === 'client' ? 24 : isActive ? 46 + Math.max(0, rows - 1) * 18 : 26;

/** The layout for narrow pages. The page scrolls, so every segment is expanded. */
function verticalLayout(model: TimelineModel, { width, open }: Viewport): TimelineLayout {
  const { segments, timePoints } = model;
  const gaps = gapsOf(model);
  const positions: number[] = [];
  const placed: PlacedSegment[] = [];
  const collapsedGaps: CollapsedGap[] = [];
  let start = 8;
  const addGap = (index: number) => {
    const { ms, isSilent } = gaps[index]!;
    const isLong = isSilent && index > 0 && model.timerIntervals.length > 0;
    const size = ms < 8 ? 6 : isLong ? Math.min(180, Math.max(28, ms * 0.7)) : 28;
    collapsedGaps.push({ start, size, ...gaps[index]! });
    start += size;
  };
  segments.forEach((segment, index) => {
    addGap(index);
    let at = start + (segment.title === '' ? 14 : 20 + 16 * wrapText(segment.title, width - 16, 13).length);
    for (let pointIndex = segment.from; pointIndex <= segment.to; pointIndex++) {
      if (pointIndex > segment.from)
        at += axisSpacingBetweenTimes(timePoints[pointIndex - 1]!.at, timePoints[pointIndex]!.at) * 36;
      positions.push(at);
    }
    placed.push({ ...segment, start, size: at + 18 - start, isOpen: true });
    start = at + 18;
  });
  addGap(segments.length);
  const lanes = model.lanes.filter(({ isActive }) => isActive);
  const size = width / Math.max(1, lanes.length);
  return {
    isVertical: true,
    length: start + 16,
    ...space,
    breadth: width,
    timePoints: positions,
    lanes: new Map(
      lanes.map(({ name }, index) => [
        name,
        { start: size * index, size, at: size * (index + 0.5), timerHeight: size / 2 - 3 },
      ]),
    ),
    segments: placed,
    collapsedGaps,
    open,
  };
}

/** The gap before each segment, and the one after the last. */
function gapsOf({
  segments,
  timePoints,
  indexedTrace,
}: TimelineModel): readonly Omit<CollapsedGap, 'start' | 'size'>[] {
  const { index, until } = indexedTrace;
  const arrivals = index.flights
    .flatMap(({ end }) => (end && end.lost === null ? [end.at] : []))
    .toSorted((one, other) => one - other);
  const edges = [0, ...segments.flatMap(({ from, to }) => [timePoints[from]!.at, timePoints[to]!.at]), until];
  return Array.from({ length: segments.length + 1 }, (_, index) => {
    const [from, to] = [edges[2 * index]!, edges[2 * index + 1]!];
    const arrivalCount =
      partitionPoint(arrivals, (at) => at < to) - partitionPoint(arrivals, (at) => at <= from);
    return { ms: Math.max(0, to - from), isSilent: to - from > 40 && arrivalCount < 2 };
  });
}

/**
 * Distributes the width among the segments: first the focused one, then its neighbors, with priority for
 * later ones. The others keep enough for a short title.
 */
function segmentSizes(model: TimelineModel, space: number, open: number): readonly number[] {
  const { segments } = model;
  const natural = segments.map(
    ({ from, to }) =>
      Math.max(46, Math.min(1100, axisLengthBetweenPoints(model, from, to) * pixelsPerUnit)) + 2 * margin,
  );
  const sum = sumOf(natural);
  if (sum <= space) return natural.map((size) => size * Math.min(space / sum, 1.6));
  const left = (space - Math.min(natural[open] ?? 0, space * 0.45)) / Math.max(1, segments.length - 1);
  const minSizes = segments.map((segment, index) => {
    if (index === open) return 0;
    // In a narrow column, only the adjacent segments keep a title.
    const isFar = space < 560 && Math.abs(index - open) > 1;
    const wanted = Math.min(isFar ? 11 : collapsedWidth(segment), left);
    return Math.min(natural[index]!, wanted);
  });
  const sizes = [...minSizes];
  let spare = space - sumOf(minSizes);
  for (const index of [open, open + 1, open - 1, open + 2, open + 3, open - 2]) {
    const wanted = (natural[index] ?? 0) - (minSizes[index] ?? 0);
    const more = Math.min(wanted, spare);
    // A half-expanded segment is of no use, unless it's the focused one.
    if (wanted <= 0 || (index !== open && more < wanted * 0.5)) continue;
    sizes[index]! += more;
    spare -= more;
  }
  const used = sumOf(sizes);
  return sizes.map((size) => size + (spare * size) / used);
}

const collapsedWidth = ({ short }: TimelineSegment): number =>
  Math.max(30, Math.min(60, 10 + 6.2 * Math.max(0, ...short.map((words) => words.length))));

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

/** The position of the playhead on the time axis, in pixels. It interpolates between time points. */
export function axisPosition(
  { timePoints: positions, length }: TimelineLayout,
  { timePoints, indexedTrace }: TimelineModel,
  { event, time }: Playhead,
): number {
  const passed =
    partitionPoint(timePoints, ({ at, start }) => at < time || (at === time && start < event)) - 1;
  const [from, to] = [
    timePoints[passed]?.at ?? 0,
    timePoints[passed + 1]?.at ?? Math.max(indexedTrace.until, (timePoints[passed]?.at ?? 0) + 1),
  ];
  const [start, end] = [positions[passed] ?? 0, positions[passed + 1] ?? length];
  return to <= from ? start : start + Math.min(1, Math.max(0, (time - from) / (to - from))) * (end - start);
}

/** The playhead for a position on the time axis: the inverse of `axisPosition`. */
export function playheadAtPosition(
  { timePoints: positions, length }: TimelineLayout,
  { timePoints, indexedTrace }: TimelineModel,
  target: number,
): Playhead {
  const passed = partitionPoint(positions, (place) => place <= target) - 1;
  const [from, to] = [
    timePoints[passed]?.at ?? 0,
    timePoints[passed + 1]?.at ?? Math.max(indexedTrace.until, timePoints[passed]?.at ?? 0),
  ];
  const [start, end] = [positions[passed] ?? 0, positions[passed + 1] ?? length];
  const fraction = end <= start ? 0 : Math.min(1, Math.max(0, (target - start) / (end - start)));
  const moment = playheadAt(indexedTrace, from + fraction * (to - from));
  const next = timePoints[passed + 1];
  // The next time point may be in the same millisecond.
  return next && target < end ? { ...moment, event: Math.min(moment.event, next.start) } : moment;
}

/**
 * Returns a function that advances the playhead by one animation frame. Two time points in the same
 * millisecond are drawn apart, but no playhead value lies between them, so the function remembers its own
 * progress from one to the next.
 *
 * @param speed in pixels per second
 */
export function createPlayheadAnimator(speed: number) {
  let shown: Playhead | undefined;
  let [pointIndex, fraction] = [-1, 0];
  const edges = ({ timePoints, length }: TimelineLayout) =>
    [timePoints[pointIndex] ?? 0, timePoints[pointIndex + 1] ?? length] as const;
  return (model: TimelineModel, layout: TimelineLayout, now: Playhead, ms: number): Playhead => {
    const [from, to] = edges(layout);
    const place =
      (now === shown ? from + fraction * (to - from) : axisPosition(layout, model, now)) +
      (speed * ms) / 1_000;
    pointIndex = partitionPoint(layout.timePoints, (at) => at <= place) - 1;
    const [start, end] = edges(layout);
    fraction = end <= start ? 1 : (place - start) / (end - start);
    return (shown = playheadAtPosition(layout, model, place));
  };
}

/** The index of the segment that contains the playhead, or of the last one before it. */
export const segmentIndexAt = ({ segments, timePoints }: TimelineModel, { event }: Playhead): number =>
  Math.max(0, partitionPoint(segments, ({ from }) => timePoints[from]!.start < event) - 1);

/** The segment to focus initially. At the end of a run, it's the last one with a notable event. */
export function initialSegmentIndex(model: TimelineModel, opening: Playhead): number {
  const last = isAtEndOfRun(model.indexedTrace, opening)
    ? model.segments.findLastIndex(({ short }) => short.length > 0)
    : -1;
  return last < 0 ? segmentIndexAt(model, opening) : last;
}
