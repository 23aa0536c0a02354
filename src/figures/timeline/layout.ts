import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { isOver, momentAt, type Moment } from '../playhead.ts';
import { wrap } from './text-metrics.ts';
import { lengthOf, wayBetween, type Segment } from './segments.ts';
import type { Lane, TimelineModel } from './segments.ts';

/**
 * Where everything is drawn, in pixels. Time runs along the picture: to the right, or down on a narrow page. The nodes stand across it.
 */
export interface Layout {
  readonly isDown: boolean;
  readonly length: number;
  readonly breadth: number;
  /** Room for the titles of the scenes, and for the time below the rows. */
  readonly above: number;
  readonly below: number;
  /** The place of each beat on the axis of time. */
  readonly beats: readonly number[];
  readonly lanes: ReadonlyMap<NodeId, LaneLayout>;
  readonly scenes: readonly PlacedScene[];
  readonly folds: readonly CollapsedGap[];
  /** The scene that the reader looks at. */
  readonly open: number;
}

export interface LaneLayout {
  /** Where its room begins, and how much it has. */
  readonly start: number;
  readonly size: number;
  /** Where its line is. */
  readonly at: number;
  /** How high the sand of a full hourglass stands on it. */
  readonly sand: number;
}

export interface PlacedScene extends Segment {
  readonly start: number;
  readonly size: number;
  /** Whether there is room for words on its messages. */
  readonly isOpen: boolean;
}

/** A time in which nothing that matters is on its way. */
export interface CollapsedGap {
  readonly start: number;
  readonly size: number;
  readonly ms: Time;
  /** Whether no message arrives in it at all. Silence is part of a story: a patience may end. */
  readonly isSilent: boolean;
}

export interface Viewport {
  /** The width of the page that the picture has. */
  readonly width: number;
  readonly isDown: boolean;
  /** Whether the picture has little height: its lanes are low, and its scenes have no titles. */
  readonly isLow?: boolean;
  /** The scene that the reader looks at. */
  readonly open: number;
}

/** The width of 10 ms of an open scene. */
const unit = 54;
const margin = 10;
const room = { above: 48, below: 24 } as const;
const noRoom = { above: 8, below: 6 } as const;

export const computeLayout = (story: TimelineModel, frame: Viewport): Layout =>
  frame.isDown ? downwards(story, frame) : across(story, frame);

function across(story: TimelineModel, { width, open, isLow = false }: Viewport): Layout {
  const { scenes, beats } = story;
  const gaps = gapsOf(story);
  const narrow = (width * (width < 650 ? 0.14 : 0.2)) / gaps.length;
  const folded = gaps.map(({ ms, isSilent }, nth) => {
    if (ms < 8) return Math.min(5, narrow);
    if (!isSilent || ms <= 60 || nth === 0) return Math.min(20, narrow);
    // In silence, sand runs: that is what happens then.
    return story.sands.length > 0
      ? Math.min(ms * 1.3, width * 0.25, narrow * 6)
      : Math.max(narrow, Math.min(56, narrow * 4));
  });
  const sizes = sizesOf(story, width - sumOf(folded), open);
  const places: number[] = [];
  const placed: PlacedScene[] = [];
  const folds: CollapsedGap[] = [];
  let start = 0;
  const fold = (nth: number) => {
    folds.push({ start, size: folded[nth]!, ...gaps[nth]! });
    start += folded[nth]!;
  };
  scenes.forEach((scene, nth) => {
    fold(nth);
    const size = sizes[nth]!;
    const length = lengthOf(story, scene.from, scene.to);
    const inner = Math.max(2, size - 2 * margin);
    const inset = (size - inner) / 2;
    let way = 0;
    for (let beat = scene.from; beat <= scene.to; beat++) {
      if (beat > scene.from) way += wayBetween(beats[beat - 1]!.at, beats[beat]!.at);
      places.push(start + inset + (length > 0 ? (way / length) * inner : inner / 2));
    }
    placed.push({ ...scene, start, size, isOpen: nth === open || (length > 0 && inner / length > 24) });
    start += size;
  });
  fold(scenes.length);
  const lanes = new Map<NodeId, LaneLayout>();
  const { above, below } = isLow ? noRoom : room;
  let top = above;
  for (const lane of story.lanes) {
    const size = isLow ? lowHeightOf(lane) : heightOf(lane);
    // Sand stands on the line, and what a node writes below it.
    const at = lane.isBusy && story.sands.length > 0 && lane.kind === 'node' ? size - 27 : size / 2;
    lanes.set(lane.name, { start: top, size, at: top + at, sand: at - 5 });
    top += size;
  }
  return {
    isDown: false,
    length: width,
    breadth: top + below,
    above,
    below,
    beats: places,
    lanes,
    scenes: placed,
    folds,
    open,
  };
}

const heightOf = ({ kind, isBusy, rows }: Lane): number => {
  if (kind === 'client') return 36;
  return isBusy ? [52, 70, 80][Math.min(rows, 2)]! + Math.max(0, rows - 2) * 20 : 26;
};

const lowHeightOf = ({ kind, isBusy, rows }: Lane): number =>
  kind === 'client' ? 24 : isBusy ? 46 + Math.max(0, rows - 1) * 18 : 26;

/** On a narrow page, time has all the room that it needs: the page scrolls. */
function downwards(story: TimelineModel, { width, open }: Viewport): Layout {
  const { scenes, beats } = story;
  const gaps = gapsOf(story);
  const places: number[] = [];
  const placed: PlacedScene[] = [];
  const folds: CollapsedGap[] = [];
  let start = 8;
  const fold = (nth: number) => {
    const { ms, isSilent } = gaps[nth]!;
    const isLong = isSilent && nth > 0 && story.sands.length > 0;
    const size = ms < 8 ? 6 : isLong ? Math.min(180, Math.max(28, ms * 0.7)) : 28;
    folds.push({ start, size, ...gaps[nth]! });
    start += size;
  };
  scenes.forEach((scene, nth) => {
    fold(nth);
    let at = start + (scene.title === '' ? 14 : 20 + 16 * wrap(scene.title, width - 16, 13).length);
    for (let beat = scene.from; beat <= scene.to; beat++) {
      if (beat > scene.from) at += wayBetween(beats[beat - 1]!.at, beats[beat]!.at) * 36;
      places.push(at);
    }
    placed.push({ ...scene, start, size: at + 18 - start, isOpen: true });
    start = at + 18;
  });
  fold(scenes.length);
  const lanes = story.lanes.filter(({ isBusy }) => isBusy);
  const size = width / Math.max(1, lanes.length);
  return {
    isDown: true,
    length: start + 16,
    ...room,
    breadth: width,
    beats: places,
    lanes: new Map(
      lanes.map(({ name }, nth) => [
        name,
        { start: size * nth, size, at: size * (nth + 0.5), sand: size / 2 - 3 },
      ]),
    ),
    scenes: placed,
    folds,
    open,
  };
}

/** What lies before each scene, and after the last one. */
function gapsOf({ scenes, beats, frames }: TimelineModel): readonly Omit<CollapsedGap, 'start' | 'size'>[] {
  const { index, until } = frames;
  const arrivals = index.flights
    .flatMap(({ end }) => (end && end.lost === null ? [end.at] : []))
    .toSorted((one, other) => one - other);
  const edges = [0, ...scenes.flatMap(({ from, to }) => [beats[from]!.at, beats[to]!.at]), until];
  return Array.from({ length: scenes.length + 1 }, (_, nth) => {
    const [from, to] = [edges[2 * nth]!, edges[2 * nth + 1]!];
    const heard = partitionPoint(arrivals, (at) => at < to) - partitionPoint(arrivals, (at) => at <= from);
    return { ms: Math.max(0, to - from), isSilent: to - from > 40 && heard < 2 };
  });
}

/** How wide each scene is: the open one first, then what follows from it, then what led to it. The others keep a short title. */
function sizesOf(story: TimelineModel, room: number, open: number): readonly number[] {
  const { scenes } = story;
  const natural = scenes.map(
    ({ from, to }) => Math.max(46, Math.min(1100, lengthOf(story, from, to) * unit)) + 2 * margin,
  );
  const sum = sumOf(natural);
  if (sum <= room) return natural.map((size) => size * Math.min(room / sum, 1.6));
  const left = (room - Math.min(natural[open] ?? 0, room * 0.45)) / Math.max(1, scenes.length - 1);
  const least = scenes.map((scene, nth) => {
    if (nth === open) return 0;
    // In a narrow column, only the neighbours keep a title.
    const isFar = room < 560 && Math.abs(nth - open) > 1;
    const wanted = Math.min(isFar ? 11 : closedWidth(scene), left);
    return Math.min(natural[nth]!, wanted);
  });
  const sizes = [...least];
  let spare = room - sumOf(least);
  for (const nth of [open, open + 1, open - 1, open + 2, open + 3, open - 2]) {
    const wanted = (natural[nth] ?? 0) - (least[nth] ?? 0);
    const more = Math.min(wanted, spare);
    // Half open is of no use, except for the scene that the reader looks at.
    if (wanted <= 0 || (nth !== open && more < wanted * 0.5)) continue;
    sizes[nth]! += more;
    spare -= more;
  }
  const used = sumOf(sizes);
  return sizes.map((size) => size + (spare * size) / used);
}

const closedWidth = ({ short }: Segment): number =>
  Math.max(30, Math.min(60, 10 + 6.2 * Math.max(0, ...short.map((words) => words.length))));

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

/** The place of a moment on the axis of time. */
export function along(
  { beats: places, length }: Layout,
  { beats, frames }: TimelineModel,
  { event, time }: Moment,
): number {
  const passed = partitionPoint(beats, ({ at, start }) => at < time || (at === time && start < event)) - 1;
  const [from, to] = [
    beats[passed]?.at ?? 0,
    beats[passed + 1]?.at ?? Math.max(frames.until, (beats[passed]?.at ?? 0) + 1),
  ];
  const [start, end] = [places[passed] ?? 0, places[passed + 1] ?? length];
  return to <= from ? start : start + Math.min(1, Math.max(0, (time - from) / (to - from))) * (end - start);
}

/** The moment at a place on the axis of time. */
export function momentThere(
  { beats: places, length }: Layout,
  { beats, frames }: TimelineModel,
  there: number,
): Moment {
  const passed = partitionPoint(places, (place) => place <= there) - 1;
  const [from, to] = [
    beats[passed]?.at ?? 0,
    beats[passed + 1]?.at ?? Math.max(frames.until, beats[passed]?.at ?? 0),
  ];
  const [start, end] = [places[passed] ?? 0, places[passed + 1] ?? length];
  const share = end <= start ? 0 : Math.min(1, Math.max(0, (there - start) / (end - start)));
  const moment = momentAt(frames, from + share * (to - from));
  const next = beats[passed + 1];
  // The next beat may be in the same millisecond.
  return next && there < end ? { ...moment, event: Math.min(moment.event, next.start) } : moment;
}

/**
 * Plays a run frame by frame. Two beats of the same millisecond are drawn apart, and no moment lies between them: so it remembers how far it has
 * come from one to the next.
 *
 * @param speed in pixels in a second
 */
export function createPlayer(speed: number) {
  let shown: Moment | undefined;
  let [beat, share] = [-1, 0];
  const edges = ({ beats, length }: Layout) => [beats[beat] ?? 0, beats[beat + 1] ?? length] as const;
  return (story: TimelineModel, plan: Layout, now: Moment, ms: number): Moment => {
    const [from, to] = edges(plan);
    const place =
      (now === shown ? from + share * (to - from) : along(plan, story, now)) + (speed * ms) / 1_000;
    beat = partitionPoint(plan.beats, (at) => at <= place) - 1;
    const [start, end] = edges(plan);
    share = end <= start ? 1 : (place - start) / (end - start);
    return (shown = momentThere(plan, story, place));
  };
}

/** The scene of a moment: the one that lasts, or the last one before. */
export const sceneAt = ({ scenes, beats }: TimelineModel, { event }: Moment): number =>
  Math.max(0, partitionPoint(scenes, ({ from }) => beats[from]!.start < event) - 1);

/** The scene with which a picture opens: at the end of a run, the last one in which something came about. */
export function firstScene(story: TimelineModel, opening: Moment): number {
  const last = isOver(story.frames, opening)
    ? story.scenes.findLastIndex(({ short }) => short.length > 0)
    : -1;
  return last < 0 ? sceneAt(story, opening) : last;
}
