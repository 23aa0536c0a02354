import { momentAt } from '../playhead.ts';
import { drawingOf, pointOn, type Drawing, type DrawnArrow, type Line } from './drawing.ts';
import { along, type Layout } from './layout.ts';
import type { Box, Point, LabelPlacer } from './label-placement.ts';
import type { Arrow, TimelineModel } from './segments.ts';

/** Another run, and its name in a word: `before`. */
export interface Other {
  readonly name: string;
  readonly story: TimelineModel;
}

/** What happens in another run, and not in this one: dots behind the picture, from where the two differ. */
export interface Overlay {
  readonly arrows: readonly Line[];
  readonly bars: readonly Box[];
}

interface Pair {
  readonly drawing: Drawing;
  readonly behind: Overlay | undefined;
}

/** The two share one room, so that their words do not touch. */
export function drawWithOverlay(story: TimelineModel, plan: Layout, other?: Other): Pair {
  const drawing = drawingOf(story, plan);
  return { drawing, behind: other && behindOf(story, plan, other, drawing.room) };
}

function behindOf(
  story: TimelineModel,
  plan: Layout,
  { name, story: other }: Other,
  room: LabelPlacer,
): Overlay {
  const same = new Set(story.messages.map(keyOf));
  // Its times, on the axis of this run.
  const beats = other.beats.map(({ at }) => along(plan, story, momentAt(story.frames, at)));
  const { arrows, bars } = drawingOf(other, { ...plan, beats });
  const others = arrows.filter(({ arrow }) => !same.has(keyOf(arrow)));
  // An answer that should be another one has the same way, so the right one stands beside it, with its words.
  const ways = new Set(story.messages.map(wayOf));
  const isInstead = ({ arrow }: DrawnArrow) => !plan.isDown && ways.has(wayOf(arrow));
  const shown = others.map((drawn) => {
    const by = isInstead(drawn) ? beside : 0;
    const [from, to] = [drawn.from, drawn.to].map(({ x, y }) => ({ x: x + by, y }));
    return { from: from!, to: to! };
  });
  const first = others.findIndex((drawn) => isInstead(drawn) && drawn.arrow.words);
  const put = (words: string, at: readonly Point[]) =>
    room.put({ words: `${name}: ${words}`, kind: 'other', at });
  if (first >= 0)
    put(
      others[first]!.arrow.words,
      [0.45, 0.6, 0.3, 0.75, 0.15].map((share) => pointOn(shown[first]!, share)),
    );
  const boxes = bars.flatMap(({ spell: { node, status, head, from: begins }, from, to }): Box[] => {
    const words = status === 'up' ? head.says : status === 'down' ? 'down' : 'paused';
    const isHere = story.spells.some(
      (mine) =>
        mine.node === node &&
        mine.status === status &&
        mine.head.says === head.says &&
        timeOf(story, mine.from) === timeOf(other, begins),
    );
    if (!words || isHere || plan.isDown) return [];
    const box = { x: from.x, y: from.y - 25, width: to.x - from.x, height: 13 };
    put(
      words,
      [0.5, 0.2, 0.8, 0.35, 0.65].map((share) => ({ x: box.x + box.width * share, y: box.y + 6.5 })),
    );
    return [box];
  });
  return { arrows: shown, bars: boxes };
}

/** In pixels. */
const beside = 14;

const wayOf = ({ flight }: Arrow): string => [flight.from, flight.to, flight.sentAt].join(' ');

const keyOf = ({ flight, words, isLost }: Arrow): string =>
  [flight.from, flight.to, words, flight.sentAt, flight.end?.at, isLost].join(' ');

const timeOf = ({ frames }: TimelineModel, step: number) => frames.steps[step]?.at;
