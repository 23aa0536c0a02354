import { widthOf } from './text-metrics.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** The size of the letters of each kind of words, in pixels. */
const sizes = {
  /** The titles of the scene that the reader looks at, and of the others. */
  title: 13,
  closed: 11,
  /** How long nothing happened. */
  quiet: 11,
  /** What a client asks, and what a node has written, in a frame. */
  asks: 12,
  wrote: 11,
  /** What a node is, on its row. */
  leads: 12,
  is: 12,
  /** What a message says. */
  says: 11.5,
  links: 11.5,
  /** What another run has in this place. */
  other: 10.5,
} as const;

/** Words in the picture, in a box that belongs to them alone. */
interface Label extends Box {
  readonly words: string;
  readonly kind: keyof typeof sizes;
  readonly size: number;
  readonly hue?: string | undefined;
  /** `yes`, `no`, `gone`: what the words mean, if that gives them a colour. */
  readonly tone?: string | undefined;
}

export const isFramed = ({ kind }: Pick<Label, 'kind'>): boolean => kind === 'asks' || kind === 'wrote';

interface Wish extends Pick<Label, 'kind' | 'hue' | 'tone'> {
  /** Several lines stay together. */
  readonly words: string | readonly string[];
  /** The middles of the places where they can stand, the best one first. */
  readonly at: readonly Point[];
}

/** The one list of what is taken in a picture. What comes later stands elsewhere, or is left out. */
export function createLabelPlacer(area: Box) {
  // In bands, because a long run has thousands of words.
  const bands = new Map<number, Box[]>();
  const bandsOf = ({ y, height }: Box) =>
    Array.from({ length: Math.floor((y + height) / band) - Math.floor(y / band) + 1 }, (_, nth) => {
      const at = Math.floor(y / band) + nth;
      if (!bands.has(at)) bands.set(at, []);
      return bands.get(at)!;
    });
  const take = (box: Box) => bandsOf(box).forEach((taken) => taken.push(box));
  const isFree = (box: Box) => !bandsOf(box).some((taken) => taken.some((other) => meet(other, box)));
  const labels: Label[] = [];
  return {
    labels,
    take,
    /** @returns where the words stand; undefined if there is no room for them */
    put({ words, at, ...look }: Wish): Box | undefined {
      const lines = typeof words === 'string' ? [words] : words;
      const size = sizes[look.kind];
      const height = isFramed(look) ? size + 5 : size + 2;
      const width = Math.max(0, ...lines.map((line) => widthOf(line, size))) + (isFramed(look) ? 10 : 4);
      const box = at
        .map(({ x, y }): Box => ({
          // Beside the edge of the picture, words move inside.
          x: Math.max(area.x, Math.min(area.x + area.width - width, x - width / 2)),
          y: y - (height * lines.length) / 2,
          width,
          height: height * lines.length,
        }))
        .find((box) => box.y >= area.y && width <= area.width && isFree(box));
      if (!box) return undefined;
      take(box);
      lines.forEach((words, nth) =>
        labels.push({ ...look, ...box, y: box.y + nth * height, height, words, size }),
      );
      return box;
    },
  };
}

/** In pixels. */
const band = 40;

export type LabelPlacer = ReturnType<typeof createLabelPlacer>;

const meet = (one: Box, other: Box): boolean =>
  one.x < other.x + other.width &&
  other.x < one.x + one.width &&
  one.y < other.y + other.height &&
  other.y < one.y + one.height;

export const isIn = ({ x, y, width, height }: Box, at: Point): boolean =>
  at.x >= x && at.x <= x + width && at.y >= y && at.y <= y + height;
