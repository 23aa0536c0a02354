import {
  layoutWidths,
  type DiagramLayout,
  type LogCell,
  type DiagramPoint,
  type Rect,
  type SectionRow,
  type BoxSection,
} from './diagram.ts';
import { sectionLabel, rowText } from './describe.ts';
import type { BoxFrame, DiagramFrame, MessageFrame } from './frame.ts';
import {
  pointAlong,
  rectAround,
  centerOf,
  clamp,
  distance,
  inflateRect,
  longestSegmentMidpointFraction,
  rectsOverlap,
  pathBetween,
} from './geometry.ts';

/** A frame with the position of everything in it, in pixels. The server has no fonts to measure, so text widths are estimates. */
export interface DiagramDrawing {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly DrawnBox[];
  readonly groups: readonly { readonly rect: Rect; readonly name: DrawnText }[];
  readonly links: readonly DrawnLink[];
  readonly messages: readonly DrawnMessage[];
}

export interface DrawnBox {
  readonly box: BoxFrame;
  readonly rect: Rect;
  readonly name: DrawnText;
  readonly status?: DrawnText;
  /** Where the crash button and the timer ring go. */
  readonly controls?: Rect;
  readonly timer?: Rect;
  readonly sections: readonly DrawnSection[];
}

export interface DrawnSection {
  readonly storage: BoxSection['storage'];
  readonly rect: Rect;
  readonly label?: DrawnText;
  /** Text without a background: a value, log indexes, or the number of hidden rows. */
  readonly notes: readonly DrawnText[];
  readonly items: readonly DrawnItem[];
}

export interface DrawnItem {
  /** Changes whenever the item does. */
  readonly key: string;
  readonly row: SectionRow | LogCell;
  readonly rect: Rect;
  readonly texts: readonly DrawnText[];
}

export interface DrawnLink {
  readonly from: string;
  readonly to: string;
  readonly path: readonly DiagramPoint[];
  /** `transient` is a link without an arrow that a message is using. */
  readonly kind: 'arrow' | 'transient' | 'cut';
  /** Absent while a message needs its place. */
  readonly label?: DrawnText;
}

export interface DrawnMessage {
  readonly message: MessageFrame;
  readonly rect: Rect;
  readonly text: DrawnText;
  readonly path: readonly DiagramPoint[];
  readonly direction: DiagramPoint;
}

export interface DrawnText {
  readonly text: string;
  readonly font: FontSizeName;
  readonly rect: Rect;
  readonly align: Align;
}

type Align = 'start' | 'middle' | 'end';
export type FontSizeName = keyof typeof fontSizesPx;
export const fontSizesPx = { name: 14, label: 12, small: 11, code: 12 } as const;

/** An upper bound for Inter and JetBrains Mono. test/e2e/live-diagrams.spec.ts compares it with the browser. */
function textWidth(text: string, font: FontSizeName): number {
  if (font === 'code') return text.length * 0.6 * fontSizesPx.code;
  const em = (char: string) =>
    /[ .,:;'’!|ijlI]/.test(char)
      ? 0.29
      : /[frt1()-]/.test(char)
        ? 0.42
        : /[mwMW✓]/.test(char)
          ? 0.92
          : /[a-z]/.test(char)
            ? 0.6
            : 0.7;
  return (
    [...text].reduce((sum, char) => sum + em(char), 0) * fontSizesPx[font] * (font === 'name' ? 1.03 : 1)
  );
}

/** @param y the vertical center of the line */
function textAt(text: string, font: FontSizeName, x: number, y: number, align: Align = 'start'): DrawnText {
  const [width, height] = [textWidth(text, font), fontSizesPx[font]];
  const left = x - { start: 0, middle: width / 2, end: width }[align];
  return { text, font, align, rect: [left, y - height / 2, width, height] };
}

export function layOutFrame(frame: DiagramFrame, layout: DiagramLayout): DiagramDrawing {
  const [width, height] = [layoutWidths[layout], frame.height[layout]];
  const boxes = frame.boxes.map((box) => layOutBox(box, box[layout]));
  const rectOf = (id: string) => boxes.find(({ box }) => box.id === id)!.rect;
  const pathOf = (from: string, to: string) => {
    const route = frame.routes.find(({ between }) => between.includes(from) && between.includes(to));
    const corners = route?.[layout] ?? [];
    return pathBetween(rectOf(from), rectOf(to), route?.between[0] === from ? corners : corners.toReversed());
  };

  const groups = frame.groups.map(({ name, [layout]: rect }) => ({
    rect,
    name: textAt(name, 'label', rect[0] + 10, rect[1] + 13),
  }));
  const occupied = [...boxes, ...groups.map(({ name }) => name)].map(({ rect }) => inflateRect(rect, 2));
  const lines = frame.arrows.map(([from, to]) => {
    const path = pathOf(from, to);
    return {
      from,
      to,
      dots: fractions.map((fraction) => rectAround(pointAlong(path, fraction).point, 4, 4)),
    };
  });
  /**
   * The best free place between two boxes: near the middle of their path, on it if possible or else at one of the
   * offsets, and away from other arrows, so that it's clear which one it belongs to.
   */
  function place(from: string, to: string, size: DiagramPoint, offsets: readonly DiagramPoint[] = []) {
    const path = pathOf(from, to);
    const others = lines.filter((line) => !joins(from, to)(line));
    const preferred = longestSegmentMidpointFraction(path);
    const spotAt = (fraction: number, [dx, dy]: DiagramPoint) => {
      const { point, direction } = pointAlong(path, fraction);
      const center: DiagramPoint = [
        clamp(point[0] + dx, size[0] / 2 + 1, width - size[0] / 2 - 1),
        clamp(point[1] + dy, size[1] / 2 + 1, height - size[1] / 2 - 1),
      ];
      const rect = rectAround(center, ...size);
      const covered = others.filter(({ dots }) => dots.some((dot) => rectsOverlap(dot, rect))).length;
      const cost = 2 * distance(center, point) + 60 * Math.abs(fraction - preferred) + 22 * covered;
      return { rect, direction, cost };
    };
    const isFree = ({ rect }: { rect: Rect }) => !occupied.some((other) => rectsOverlap(rect, other));
    const middle = spotAt(preferred, [0, 0]);
    const bestOf = (shifts: readonly DiagramPoint[]) =>
      [middle, ...shifts.flatMap((shift) => fractions.map((fraction) => spotAt(fraction, shift)))]
        .filter(isFree)
        .sort((a, b) => a.cost - b.cost)[0];
    const free = bestOf([[0, 0]]) ?? bestOf(offsets);
    if (free) occupied.push(inflateRect(free.rect, 1.5));
    return { ...(free ?? middle), isFree: free !== undefined };
  }

  const messages = frame.messages
    .toSorted((a, b) => Number(a.isIdle ?? false) - Number(b.isIdle ?? false))
    .flatMap((message): DrawnMessage[] => {
      const path = pathOf(message.from, message.to);
      const size: DiagramPoint = [textWidth(message.text, 'code') + 30, 22];
      const { rect, direction, isFree } = place(message.from, message.to, size, offPath);
      if (!isFree && message.isIdle) return [];
      const text = textAt(message.text, 'code', rect[0] + 21, centerOf(rect)[1]);
      return [{ message, rect, text, path, direction }];
    });

  const links: DrawnLink[] = [];
  const addLink = (from: string, to: string, kind: DrawnLink['kind']) => {
    if (!links.some(joins(from, to))) links.push({ from, to, kind, path: pathOf(from, to) });
  };
  for (const [from, to] of frame.cuts) addLink(from, to, 'cut');
  for (const [from, to, text] of frame.arrows) {
    if (frame.cuts.some(([a, b]) => joins(from, to)({ from: a, to: b }))) continue;
    const path = pathOf(from, to);
    const isBusy = messages.some(({ message }) => joins(from, to)(message));
    const spot = text && !isBusy ? place(from, to, [textWidth(text, 'label') + 8, 16]) : undefined;
    const label = spot?.isFree && textAt(text!, 'label', ...centerOf(spot.rect), 'middle');
    links.push({ from, to, kind: 'arrow', path, ...(label && { label }) });
  }
  for (const { message } of messages) addLink(message.from, message.to, 'transient');
  return { width, height, boxes, groups, links, messages };
}

const joins = (from: string, to: string) => (link: { from: string; to: string }) =>
  (link.from === from && link.to === to) || (link.from === to && link.to === from);

const fractions = Array.from({ length: 19 }, (_, index) => (index + 1) / 20);
const offPath = [0, -45, 45, -100, 100].flatMap((dx) =>
  [0, -13, 13, -26, 26, -50, 50].map((dy): DiagramPoint => [dx, dy]),
);

/** The height of a cylinder's lid. */
export const cylinderCapHeight = 14;
const [padding, headHeight, rowHeight, defaultCellWidth] = [6, 22, 20, 42];

const withMark = (text: string, { isWrong }: Pick<BoxFrame, 'isWrong'>) => (isWrong ? `✗ ${text}` : text);

function layOutBox(box: BoxFrame, rect: Rect): DrawnBox {
  const [x, y, width, height] = rect;
  const isService = box.kind === 'service' || box.kind === 'part';
  const headerHeight = box.status === undefined ? 28 : 44;
  const isBare = box.sections.length === 0;
  const top =
    box.kind === 'store' ? y + cylinderCapHeight - 2 : isBare ? y + (height - headerHeight - 2) / 2 : y;
  const [textX, align] = isService ? ([x + 10, 'start'] as const) : ([x + width / 2, 'middle'] as const);
  const bottom = y + height - padding - (box.kind === 'store' ? 4 : 0);

  let next = top + headerHeight;
  const sections = box.sections.map((section, index) => {
    const hasLabel = box.kind !== 'store' || section.label !== undefined;
    const content = section.cells ? 46 : section.rows ? rowHeight + 2 : 0;
    const needed = Math.max(headHeight, (hasLabel ? headHeight : 0) + content);
    const sectionHeight = index === box.sections.length - 1 ? Math.max(bottom - next, headHeight) : needed;
    const area: Rect = [x + padding, next, width - 2 * padding, sectionHeight];
    next += sectionHeight + 4;
    return layOutSection(section, area, hasLabel);
  });
  return {
    box,
    rect,
    sections,
    name: textAt(box.heading ?? box.name, 'name', textX, top + 16, align),
    ...(box.status !== undefined && {
      status: textAt(withMark(box.status, box), 'label', textX, top + 33, align),
    }),
    ...(box.kind === 'service' && { controls: rectAround([x + width - 15, top + 15], 16, 16) }),
    ...(box.timeLeft !== undefined && { timer: rectAround([x + width - 15, top + 34], 16, 16) }),
  };
}

function layOutSection(section: BoxSection, rect: Rect, hasLabel: boolean): DrawnSection {
  const { storage, value, rows = [], cells = [], cellWidth = defaultCellWidth } = section;
  const [x, y, width, height] = rect;
  const top = hasLabel ? y + headHeight : y;
  const notes: DrawnText[] = [];
  const items: DrawnItem[] = [];
  if (value !== undefined)
    notes.push(
      hasLabel && height < headHeight + rowHeight
        ? textAt(value, 'code', x + width - 6, y + headHeight / 2, 'end')
        : textAt(value, 'code', x + width / 2, (top + y + height) / 2 - (hasLabel ? 3 : 0), 'middle'),
    );
  else if (rows.length + cells.length === 0 && height >= top - y + rowHeight)
    notes.push(textAt('empty', 'small', x + width / 2, (top + y + height) / 2 - 3, 'middle'));

  const lines = Math.max(1, Math.floor((y + height - top) / rowHeight));
  // Without a label, the count of hidden rows needs a line of its own.
  const hiddenRows = rows.length > lines ? rows.length - lines + (hasLabel ? 0 : 1) : 0;
  if (hiddenRows > 0)
    notes.push(
      hasLabel
        ? textAt(`+${hiddenRows}`, 'small', x + width - 6, y + headHeight / 2, 'end')
        : textAt(`${hiddenRows} earlier`, 'small', x + 9, y + rowHeight / 2),
    );
  rows.slice(hiddenRows).forEach((row, index) => {
    const line = index + (hiddenRows > 0 && !hasLabel ? 1 : 0);
    const area: Rect = [x + 4, top + line * rowHeight, width - 8, rowHeight - 2];
    const texts = [textAt(withMark(row.text, row), 'code', x + 9, centerOf(area)[1])];
    items.push({ key: `${hiddenRows + index} ${rowText(row)}`, row, rect: area, texts });
  });

  const hiddenCells = Math.max(0, cells.length - Math.floor((width - 5) / (cellWidth + 3)));
  if (hiddenCells > 0)
    notes.push(textAt(`+${hiddenCells}`, 'small', x + width - 6, y + headHeight / 2, 'end'));
  cells.slice(hiddenCells).forEach((cell, index) => {
    const area: Rect = [x + 4 + index * (cellWidth + 3), top + 11, cellWidth, 31];
    const [middle, center] = centerOf(area);
    // Narrow cells have no room for a mark on each, so only the last committed one gets it.
    const isLastCommitted = cells[hiddenCells + index + 1]?.isPending ?? true;
    const mark = cell.isPending ? '' : cellWidth >= defaultCellWidth ? ' ✓' : isLastCommitted ? '✓' : '';
    notes.push(textAt(`${cell.index}${mark}`, 'small', middle, top + 4, 'middle'));
    const texts =
      cell.term === undefined
        ? [textAt(cell.text, 'code', middle, center, 'middle')]
        : [
            textAt(`term ${cell.term}`, 'small', middle, center - 7, 'middle'),
            textAt(cell.text, 'code', middle, center + 6, 'middle'),
          ];
    items.push({ key: `${cell.term} ${rowText(cell)}`, row: cell, rect: area, texts });
  });
  const label = hasLabel && textAt(sectionLabel(section), 'small', x + 21, y + headHeight / 2);
  return { storage, rect, notes, items, ...(label && { label }) };
}
