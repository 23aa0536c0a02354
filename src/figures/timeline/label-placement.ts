import type { Box, Point } from '../geometry.ts';
import { estimateTextWidthPx } from '../text-metrics.ts';

/** The font size of each kind of label, in pixels. */
const fontSizes = {
  /** The titles of the focused segment and of the other segments. */
  title: 13,
  closed: 11,
  /** The duration of a collapsed gap. */
  quiet: 11,
  /** A client's request and a node's new entry. Both have a border. */
  asks: 12,
  wrote: 11,
  /** A node's status on its row, for a leader and for any other node. */
  leads: 12,
  is: 12,
  /** A message, and a change to the network's links. */
  says: 11.5,
  links: 11.5,
  /** Something from the run that is overlaid for comparison. */
  other: 10.5,
} as const;

/** A line of text, in a box that no other label overlaps. */
interface Label extends Box {
  readonly words: string;
  readonly kind: keyof typeof fontSizes;
  readonly size: number;
  readonly hue?: string | undefined;
  /** Selects a color: `yes` (success), `no` (failure) or `gone` (discarded). */
  readonly tone?: string | undefined;
}

export const labelHasBorder = ({ kind }: Pick<Label, 'kind'>): boolean => kind === 'asks' || kind === 'wrote';

interface LabelRequest extends Pick<Label, 'kind' | 'hue' | 'tone'> {
  /** An array is placed as one block of lines. */
  readonly words: string | readonly string[];
  /** Candidate positions for the label's center, best first. */
  readonly at: readonly Point[];
}

/**
 * Greedy label placement within an area: each label takes its first candidate position that is still free, or
 * is omitted.
 */
export function createLabelPlacer(area: Box) {
  // A spatial index of horizontal bands, because a long run has thousands of labels.
  const bands = new Map<number, Box[]>();
  const bandsOf = ({ y, height }: Box) =>
    Array.from(
      { length: Math.floor((y + height) / bandHeight) - Math.floor(y / bandHeight) + 1 },
      (_, index) => {
        const at = Math.floor(y / bandHeight) + index;
        if (!bands.has(at)) bands.set(at, []);
        return bands.get(at)!;
      },
    );
  const take = (box: Box) => bandsOf(box).forEach((taken) => taken.push(box));
  const isFree = (box: Box) => !bandsOf(box).some((taken) => taken.some((other) => overlaps(other, box)));
  const labels: Label[] = [];
  return {
    labels,
    take,
    /** @returns the label's box, or undefined if no candidate position is free */
    put({ words, at, ...style }: LabelRequest): Box | undefined {
      const lines = typeof words === 'string' ? [words] : words;
      const size = fontSizes[style.kind];
      const height = labelHasBorder(style) ? size + 5 : size + 2;
      const width =
        Math.max(0, ...lines.map((line) => estimateTextWidthPx(line, size))) +
        (labelHasBorder(style) ? 10 : 4);
      const box = at
        .map(({ x, y }): Box => ({
          // Shift labels that would cross the left or right edge.
          x: Math.max(area.x, Math.min(area.x + area.width - width, x - width / 2)),
          y: y - (height * lines.length) / 2,
          width,
          height: height * lines.length,
        }))
        .find((box) => box.y >= area.y && width <= area.width && isFree(box));
      if (!box) return undefined;
      take(box);
      lines.forEach((words, index) =>
        labels.push({ ...style, ...box, y: box.y + index * height, height, words, size }),
      );
      return box;
    },
  };
}

/** In pixels. */
const bandHeight = 40;

export type LabelPlacer = ReturnType<typeof createLabelPlacer>;

const overlaps = (one: Box, other: Box): boolean =>
  one.x < other.x + other.width &&
  other.x < one.x + one.width &&
  one.y < other.y + other.height &&
  other.y < one.y + one.height;

export const containsPoint = ({ x, y, width, height }: Box, at: Point): boolean =>
  at.x >= x && at.x <= x + width && at.y >= y && at.y <= y + height;
