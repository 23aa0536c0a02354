import type { Time } from '../../sim/index.ts';
import { estimateTextWidthPx, wrapText } from '../text-metrics.ts';
import { bandLabel, laneStatusAt, type LaneStateBand, type Lanes, type Role } from './lanes.ts';
import type { Box, Point } from '../geometry.ts';
import {
  amountY,
  messageArrowsAt,
  interpolatePoint,
  bandBox,
  cutLinkLines,
  nameSize,
  type LaneArrow,
  type CutLinkLine,
  type LanesLayout,
} from './layout.ts';

/** One line of text, in a box that no other label overlaps. */
export interface LaneLabel extends Box {
  readonly text: string;
  readonly size: number;
  readonly kind: 'name' | 'status' | 'cut' | 'band' | 'note';
  /** The role that a status names. */
  readonly role?: Role | undefined;
  /** The band that it's drawn on. */
  readonly band?: LaneStateBand;
  /** A point of the band that it names, if it doesn't fit on the band. */
  readonly pointsTo?: Point;
}

/** A label that had no room in the figure, to be listed under it. */
export interface LaneFootnote {
  readonly laneName: string;
  readonly at: Time;
  readonly text: string;
}

const size = 12;
const lineHeight = 14;

/**
 * Places all text of a figure, horizontally and without overlaps. A label that doesn't fit on its band goes beside it. One that fits nowhere
 * becomes a footnote, unless the same text is already in the figure.
 *
 * @param figure the lanes up to `now` (see `truncateLanes`)
 * @param marker the center of the handle's marker, which labels avoid
 * @param downtimeLabel what a lane's downtime is called, unless its status says "paused"
 */
export function placeLabels(
  figure: Lanes,
  layout: LanesLayout,
  now: Time,
  marker?: Point,
  downtimeLabel = 'down',
) {
  const { lanes } = figure;
  const labels: LaneLabel[] = [];
  const footnotes: LaneFootnote[] = [];
  const arrows = messageArrowsAt(figure, layout, now);
  const cuts = cutLinkLines(lanes, layout);
  const bands = lanes.flatMap((lane, index) =>
    lane.bands.map((band) => ({ lane, index, band, box: bandBox(layout, index, band) })),
  );
  const shapes = bands.map(({ box }) => box);
  const marks = [
    ...(marker ? [marker] : []),
    ...arrows.flatMap(({ isLost, end }) => (isLost ? [end] : [])),
  ].map(({ x, y }): Box => ({ x: x - 6, y: y - 6, width: 12, height: 12 }));
  /** The line that marks `now` while the run is paused or playing. */
  const cursor = { x: layout.xOf(now) - 1, y: 0, width: now < layout.time[1] ? 2 : 0, height: layout.axis };
  const [left, right] = [layout.lanes[0]!.x - 8, layout.width - 2];
  const isFree = (box: Box, obstacles: readonly Box[]) =>
    box.x >= left &&
    box.x + box.width <= right + 0.1 &&
    box.y >= 0 &&
    box.y + box.height <= layout.axis &&
    ![labels, obstacles].some((boxes) => boxes.some((other) => boxesOverlap(box, other)));

  /** Uses the first free position. Among the first `near` candidates, it prefers one that no line crosses. */
  function place(
    label: Omit<LaneLabel, keyof Box | 'size'>,
    centers: (width: number) => readonly Point[],
    near = 0,
    owner?: LaneArrow,
  ) {
    const width = estimateTextWidthPx(label.text, size) + 4;
    const boxes = centers(width).map(({ x, y }): Box => ({
      x: Math.max(left, Math.min(right - width, x - width / 2)),
      y: y - lineHeight / 2,
      width,
      height: lineHeight,
    }));
    const fits = (box: Box) => isFree(box, [...shapes, ...marks, cursor]);
    const isOnCut = (box: Box) =>
      label.kind !== 'cut' &&
      cuts.some(({ from, to, y }) => boxesOverlap(box, { x: from, y, width: to - from, height: 1 }));
    const isClear = (box: Box) => !isOnCut(box) && !arrows.some((arrow) => crosses(arrow, box));
    // A label that is closer to another arrow would seem to belong to that one.
    const isUnambiguous = (box: Box) =>
      !owner || arrows.every((arrow) => distance(arrow, box) >= distance(owner, box));
    const free = boxes.filter(fits);
    const box =
      boxes.slice(0, near).find((box) => free.includes(box) && isClear(box) && isUnambiguous(box)) ??
      free.find((box) => !isOnCut(box) && isUnambiguous(box)) ??
      free.find((box) => !isOnCut(box)) ??
      free[0];
    if (box) labels.push({ ...label, ...box, size });
    return box !== undefined;
  }
  const footnote = (note: LaneFootnote) => {
    if (![...labels, ...footnotes].some(({ text }) => text === note.text)) footnotes.push(note);
  };

  lanes.forEach((lane, index) =>
    labels.push(...headerLabels(lane, layout.lanes[index]!, layout.hasNamesAbove, now)),
  );

  for (const { at, words } of lanes.flatMap(({ moments = [] }) => moments)) {
    // A label under the handle would seem to belong to it.
    const sides = marker && marker.x > layout.xOf(at) ? [-1, 1] : [1, -1];
    const centers = (width: number) =>
      layout.lanes.flatMap(({ y }) =>
        sides
          .map((side) => ({ x: layout.xOf(at) + side * (width / 2 + 5), y: y - 10 }))
          .filter(({ x }) => left <= x - width / 2 && x + width / 2 <= right),
      );
    if (!place({ text: words, kind: 'note' }, centers, 2)) footnote({ laneName: 'All', at, text: words });
  }

  lanes.forEach(({ name, scale }, index) => {
    if (!scale?.limit) return;
    const [{ amount, words }, box] = [scale.limit, layout.lanes[index]!];
    const centers = (width: number) => [{ x: box.x + 5 + width / 2, y: amountY(box, scale.max, amount) - 9 }];
    if (!place({ text: words, kind: 'note' }, centers))
      footnote({ laneName: name, at: layout.time[0], text: words });
  });

  const unlabeled = bands.filter(({ band, box }) => {
    const words = bandLabel(band);
    if (words === '') return false;
    const others = bands.flatMap((each) => (each.band === band ? [] : [each.box]));
    const inset =
      marker &&
      boxesOverlap(box, { x: marker.x - 1, y: marker.y - 1, width: 2, height: 2 }) &&
      marker.x < box.x + 8
        ? 10
        : 5;
    const room = box.width - inset;
    // On the band, then wrapped or in smaller type, then running over its end into empty space.
    const layouts = wordingsOf(band).flatMap((text) =>
      [size, 11].flatMap((size) => {
        const lines = wrapText(text, room, size);
        const fits =
          lines.length * lineHeight <= box.height + 1 &&
          lines.every((each) => estimateTextWidthPx(each, size) <= room);
        return fits ? [{ lines, size }] : [];
      }),
    );
    for (const { lines, size: fontSize } of [...layouts, { lines: [words], size }]) {
      const top = box.y + (box.height - lines.length * lineHeight) / 2;
      const isCut =
        layouts.length === 0 &&
        boxesOverlap(cursor, { ...box, width: inset + estimateTextWidthPx(words, size) });
      const x = isCut ? cursor.x + 5 : box.x + inset;
      const placed = lines.map((text, index): LaneLabel => ({
        ...{ text, size: fontSize, kind: isCut ? 'note' : 'band', band },
        ...{ x, y: top + index * lineHeight, width: estimateTextWidthPx(text, fontSize), height: lineHeight },
      }));
      if (isCut && band.to < now) break;
      if (placed.every((label) => isFree(label, layouts.length > 0 ? [] : others))) {
        labels.push(...placed);
        return false;
      }
    }
    return true;
  });

  lanes.forEach(({ downtime = [], statuses }, index) => {
    const lane = layout.lanes[index]!;
    const text = statuses?.some(({ words }) => words === 'paused') ? 'paused' : downtimeLabel;
    const width = estimateTextWidthPx(text, size);
    for (const [from, to] of downtime) {
      const period = bandBox(layout, index, { from, to });
      const boxes = [0.5, 1, 0]
        .flatMap((fraction) =>
          [(lane.height - lineHeight) / 2, 3].map((top) => ({
            x: period.x + 4 + fraction * (period.width - width - 8),
            y: lane.y + top,
            width,
            height: lineHeight,
          })),
        )
        .filter((box) => width + 8 <= period.width && isFree(box, marks));
      const box = boxes.find((box) => isFree(box, shapes)) ?? boxes[0];
      if (box) labels.push({ ...box, text, size, kind: 'band' });
    }
  });

  const labelCut = ({ from, to, y, text }: CutLinkLine) => {
    const centers = (width: number) => [
      ...[0.5, 0.25, 0.75, 0, 1].map((fraction) => ({
        x: from + width / 2 + fraction * (to - from - width),
        y,
      })),
      { x: from - width / 2 - 4, y },
      { x: to + width / 2 + 4, y },
    ];
    return place({ text, kind: 'cut' }, centers, 7);
  };
  // Without its label, such a line would seem to separate the two lanes next to it.
  for (const cut of cuts)
    if (!cut.isAdjacent && !labelCut(cut))
      footnote({ laneName: 'Network', at: Math.round(layout.timeAt(cut.from)), text: cut.text });

  for (const arrow of arrows) {
    const { message, start, end } = arrow;
    const { words, from, to, at } = message;
    if (!words) continue;
    // The middle of the gap next to the sender comes first, then the one next to the receiver.
    const first = Math.min(0.5, 18 / Math.abs(end.y - start.y));
    const points = [first, 1 - first, first * 0.5, first * 1.5, 1 - first * 0.5, 1 - first * 1.5, 0.5].map(
      (fraction) => interpolatePoint(start, end, fraction),
    );
    const side = end.x - start.x > 4 * Math.abs(end.y - start.y) ? [0] : [1, -1];
    const centers = (width: number) =>
      [4, 12, -width / 4, -width / 2].flatMap((away) =>
        points.flatMap(({ x, y }) =>
          side.flatMap((direction) =>
            direction === 0
              ? [-11, 11, 0].map((by) => ({ x, y: y + by }))
              : [{ x: x + direction * (width / 2 + away), y }],
          ),
        ),
      );
    // As a last resort, a label goes a little further away.
    const shifted = (width: number) =>
      [0, 24, -24].flatMap((dx) =>
        [-7, 7, 0].flatMap((dy) => centers(width).map(({ x, y }) => ({ x: x + dx, y: y + dy }))),
      );
    if (
      !place({ text: words, kind: 'note' }, centers, 28, arrow) &&
      !place({ text: words, kind: 'note' }, shifted, 0, arrow)
    )
      footnote({ laneName: `${from} → ${to}`, at: at[0], text: words });
  }

  const labeled = new Set(labels.map(({ band }) => band));
  for (const { lane, index, band, box } of unlabeled) {
    const words = wordingsOf(band).at(-1)!;
    // A lane that repeats a label, such as "waits", needs it only once.
    const isRepeat = bands.some(
      (each) =>
        each.lane === lane &&
        labeled.has(each.band) &&
        wordingsOf(each.band).at(-1) === words &&
        each.band.tone === band.tone,
    );
    if (isRepeat) continue;
    labeled.add(band);
    const { y, height } = layout.lanes[index]!;
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    const rows = middle.y > y + height / 2 ? [y + height + 11, y - 11] : [y - 11, y + height + 11];
    const centers = (width: number) => [
      { x: box.x - width / 2 - 6, y: middle.y },
      ...[0, 0.3, -0.3, 0.5, -0.5, 0.8, -0.8].flatMap((by) =>
        rows.map((y) => ({ x: middle.x + by * width, y })),
      ),
      ...[0, 0.5, -0.5].flatMap((by) =>
        [y - 25, y + height + 25].map((y) => ({ x: middle.x + by * width, y })),
      ),
    ];
    if (!place({ text: words, kind: 'note', pointsTo: middle }, centers, 11))
      footnote({ laneName: lane.title ?? lane.name, at: band.from, text: words });
  }

  // The legend explains these lines, so they get whatever room is left.
  for (const cut of cuts) if (cut.isAdjacent) labelCut(cut);
  return { labels, footnotes };
}

/** The name of a lane and its current status: in one line above the lane, or wrapped beside it. */
function headerLabels(
  lane: Lanes['lanes'][number],
  box: Box,
  isAbove: boolean,
  now: Time,
): readonly LaneLabel[] {
  const status = laneStatusAt(lane, now);
  const parts = [
    { text: lane.title ?? lane.name, size: nameSize, kind: 'name' },
    { text: status?.words ?? '', size, kind: 'status', role: status?.role },
  ] as const;
  const lines = parts
    .filter(({ text }) => text !== '')
    .flatMap((part) =>
      isAbove ? [part] : wrapText(part.text, box.x - 18, part.size).map((text) => ({ ...part, text })),
    )
    .map((part) => ({ ...part, width: estimateTextWidthPx(part.text, part.size), height: 16 }));
  return lines.map((part, index): LaneLabel => ({
    ...part,
    x: isAbove ? box.x + index * (lines[0]!.width + 8) : 12,
    y: isAbove ? box.y - 19 : box.y + box.height / 2 + (index - lines.length / 2) * 16,
  }));
}

/** The label of a band, and a shorter one if there is one: a role can do without its term. */
function wordingsOf(band: LaneStateBand): readonly string[] {
  const words = bandLabel(band);
  return band.tone && words.startsWith(`${band.tone},`) ? [words, band.tone] : [words];
}

/** Boxes that only touch don't overlap. */
export const boxesOverlap = (one: Box, other: Box): boolean =>
  Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x) > 0.1 &&
  Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y) > 0.1;

function crosses({ start, end }: LaneArrow, box: Box): boolean {
  const [one, other] = [box.y, box.y + box.height].map((y) =>
    Math.min(1, Math.max(0, (y - start.y) / (end.y - start.y))),
  ) as [number, number];
  const xs = [one, other].map((fraction) => interpolatePoint(start, end, fraction).x);
  return one !== other && Math.min(...xs) < box.x + box.width && box.x < Math.max(...xs);
}

/** The horizontal gap between a box and an arrow at the height of the box's middle; Infinity if it isn't there. */
function distance({ start, end }: LaneArrow, box: Box): number {
  const fraction = (box.y + box.height / 2 - start.y) / (end.y - start.y);
  if (fraction < 0 || fraction > 1) return Infinity;
  const { x } = interpolatePoint(start, end, fraction);
  return Math.max(0, box.x - x, x - box.x - box.width);
}

/** Round times for the axis, with their labels. A label that would touch the one before it is left out. */
export function axisTicks({ time: [from, to], xOf, width }: LanesLayout, formatTime: (at: Time) => string) {
  const labelWidth = estimateTextWidthPx(formatTime(Math.round(to)), size) + 8;
  const minStep = (to - from) / Math.min(6, (xOf(to) - xOf(from)) / labelWidth);
  const powerOfTen = Number(`1e${minStep.toExponential().split('e')[1]}`);
  // Some demos count days or requests, which have no fractions.
  const step = Math.max(
    to - from > 1 ? 1 : 0,
    powerOfTen * [1, 2, 5, 10].find((multiple) => multiple * powerOfTen >= minStep)!,
  );
  const ticks: { readonly x: number; readonly center: number; readonly text: string }[] = [];
  let occupiedUntil = 0;
  for (let index = Math.ceil(from / step); index * step <= to; index++) {
    const at = Number((index * step).toPrecision(12));
    const text = formatTime(at);
    const half = estimateTextWidthPx(text, size) / 2;
    const center = Math.max(half + 4, Math.min(xOf(at), width - 4 - half));
    if (center - half < occupiedUntil) continue;
    occupiedUntil = center + half + 6;
    ticks.push({ x: xOf(at), center, text });
  }
  return ticks;
}
