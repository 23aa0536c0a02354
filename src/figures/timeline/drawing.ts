import type { NodeId } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { NodeSummary } from '../../sim/trace/node-summary.ts';
import { lostWay } from '../cluster-state.ts';
import type { Request, StatusInterval, FaultMark } from './node-activity.ts';
import { widthOf, wrap } from './text-metrics.ts';
import { along, type PlacedScene, type Layout } from './layout.ts';
import { createLabelPlacer, isIn, type Box, type Point, type LabelPlacer } from './label-placement.ts';
import { timerAreas, type TimerArea } from './timer-areas.ts';
import type { Arrow, TimelineModel } from './segments.ts';

/** Everything in the picture that does not depend on the moment, with its place in pixels. */
export interface Drawing {
  readonly sands: readonly TimerArea[];
  readonly bars: readonly Bar[];
  /** Where a node waits for its disk. */
  readonly syncs: readonly Line[];
  readonly waits: readonly Wait[];
  readonly arrows: readonly DrawnArrow[];
  readonly marks: readonly Mark[];
  /** Where a node has written or lost something, and there is no room to say what. */
  readonly ticks: readonly Tick[];
  /** All words. */
  readonly room: LabelPlacer;
}

export interface Line {
  readonly from: Point;
  readonly to: Point;
}

/** A spell of a node on its row. */
export interface Bar extends Line {
  readonly spell: StatusInterval;
  /** Around the words for what the node is; undefined if there are none. */
  readonly box: Box | undefined;
}

/** A client’s question, until its answer. */
export interface Wait extends Line {
  readonly request: Request;
}

export interface DrawnArrow extends Line {
  readonly arrow: Arrow;
  /** Whether its scene has room for words. */
  readonly isOpen: boolean;
  /** Whether it belongs to the scene that the reader looks at. */
  readonly isNear: boolean;
}

export interface Mark extends Point {
  readonly turn: FaultMark;
}

interface Tick extends Box {
  readonly hue: string | undefined;
  readonly isGone: boolean;
}

/** Nothing can be seen in a scene that is narrower than this. In a long run, most are. */
const narrowest = 12;

export function drawingOf(story: TimelineModel, plan: Layout): Drawing {
  const { isDown, lanes } = plan;
  const point = (along: number, across: number): Point =>
    isDown ? { x: across, y: along } : { x: along, y: across };
  const placeOf = (step: number): number => {
    if (step === Infinity) return plan.length;
    const { at, start } = story.frames.steps[step] ?? { at: 0, start: -1 };
    return along(plan, story, { event: start + 1, time: at });
  };
  const lineOf = (name: NodeId, from: number, until: number): readonly Line[] => {
    const across = lanes.get(name)?.at;
    const [start, end] = [placeOf(from), placeOf(until)];
    return across === undefined || end - start < 0.2
      ? []
      : [{ from: point(start, across), to: point(end, across) }];
  };
  const [width, height] = isDown ? [plan.breadth, plan.length] : [plan.length, plan.breadth - plan.below + 4];
  const room = createLabelPlacer({ x: 0, y: 0, width, height });

  // Whatever comes first has the better place.
  if (plan.above > 20) putTitles(plan, room);
  const waits = story.requests.flatMap((request) =>
    lineOf(request.client, request.step, request.answered).map((line): Wait => ({ request, ...line })),
  );
  const chips = isDown ? [] : waits.flatMap((wait) => putQuestion(room, wait) ?? []);
  const marks = story.turns.map((turn): Mark => {
    const at = point(placeOf(turn.step), turn.node === null ? 0 : (lanes.get(turn.node)?.at ?? 0));
    if (turn.node !== null) room.take({ x: at.x - 7, y: at.y - 7, width: 14, height: 14 });
    return { turn, ...at };
  });
  const bars = story.spells.flatMap((spell) =>
    lineOf(spell.node, spell.from, spell.until).map((line): Bar => {
      const box = spell.status === 'up' && spell.head.says ? barOf(line, isDown) : undefined;
      if (box && !isDown) putRole(room, spell.head, box);
      return { spell, box, ...line };
    }),
  );
  for (const { turn, x, y } of marks)
    if (turn.node === null)
      room.put({
        words: turn.words,
        kind: 'links',
        tone: turn.isBad ? 'no' : 'yes',
        at: isDown
          ? [{ x: width, y: y - 8 }]
          : [1, -1].map((side) => ({ x: x + side * (6 + widthOf(turn.words, 11.5) / 2), y: plan.above + 3 })),
      });
  const solid = [...chips, ...bars.flatMap(({ box }) => box ?? [])];
  const arrows = story.messages.flatMap((arrow): DrawnArrow[] => {
    const [one, other] = [arrow.flight.from, arrow.flight.to].map((name) => lanes.get(name)?.at);
    if (one === undefined || other === undefined) return [];
    const [start, end] = [plan.beats[arrow.from]!, plan.beats[arrow.to]!];
    const isAtOnce = arrow.isLost && end - start < 8;
    const scene = sceneOf(plan, arrow.from);
    if (!scene || scene.size < narrowest) return [];
    const line: Line = {
      from: point(start, one),
      to: isAtOnce ? point(start + 16, one + (other - one) * lostWay) : point(end, other),
    };
    const isNear = isDown || scene === plan.scenes[plan.open];
    return [{ arrow, isOpen: scene.isOpen, isNear, ...betweenBoxes(line, solid) }];
  });
  putWords(arrows, room, plan);
  const ticks = notesOf(story, plan, placeOf, room);
  const syncs = story.syncs.flatMap(({ node, from, until }) => lineOf(node, from, until));
  if (!isDown)
    for (const { from, to } of syncs)
      if (to.x - from.x > widthOf(disk))
        room.put({ words: disk, kind: 'quiet', at: [{ x: (from.x + to.x) / 2, y: from.y - 16 }] });
  putQuiet(plan, room);
  return { sands: timerAreas(story, plan), bars, syncs, waits, arrows, marks, ticks, room };
}

/** No reader reads more words at once, and no page could hold those of every run. */
const mostWords = 1_000;

/** What lies between two heights, in a picture whose time runs down. */
export function partOf(drawing: Drawing, from: number, until: number): Drawing {
  const isThere = (one: number, other: number) =>
    Math.min(one, other) <= until && Math.max(one, other) >= from;
  const lines = <Each extends Line>(all: readonly Each[]) =>
    all.filter((line) => isThere(line.from.y, line.to.y));
  const boxes = <Each extends Box>(all: readonly Each[]) =>
    all.filter(({ y, height }) => isThere(y, y + height));
  const { sands, bars, syncs, waits, arrows, marks, ticks, room } = drawing;
  return {
    sands: sands.filter(({ foot: [one, other] }) => isThere(one.y, other.y)),
    bars: lines(bars),
    syncs: lines(syncs),
    waits: lines(waits),
    arrows: lines(arrows),
    marks: marks.filter(({ y }) => isThere(y, y)),
    ticks: boxes(ticks),
    room: { ...room, labels: boxes(room.labels).slice(0, mostWords) },
  };
}

/** What a node waits for, in the picture. */
const disk = 'writes to disk';

const sceneOf = ({ scenes }: Layout, beat: number): PlacedScene | undefined =>
  scenes[partitionPoint(scenes, ({ from }) => from <= beat) - 1];

/** How a run goes on: on the open scene in full, on the others in short. */
function putTitles({ scenes, open, isDown, breadth }: Layout, room: LabelPlacer): void {
  const order = scenes.toSorted(
    (one, other) => Number(other === scenes[open]) - Number(one === scenes[open]),
  );
  for (const scene of order) {
    const { start, size, title, short } = scene;
    const isOpen = scene === scenes[open];
    if (isDown) {
      const words = wrap(title, breadth - 16, 13);
      room.put({ words, kind: 'title', at: [{ x: 0, y: start + 5 + 7.5 * words.length }] });
      continue;
    }
    const tries = [
      wrap(title, Math.max(size - 8, isOpen ? 180 : 0), isOpen ? 13 : 11),
      short.length > 3 ? [short[0]!, '…', short.at(-1)!] : short,
    ];
    for (const words of tries)
      if (
        words.length <= 3 &&
        (isOpen || Math.max(...words.map((line) => widthOf(line, 11))) <= size + 2) &&
        room.put({ words, kind: isOpen ? 'title' : 'closed', at: [{ x: start + size / 2, y: 22 }] })
      )
        break;
  }
}

/** A question stands where it is asked. Its arrow begins at the edge of its frame. */
function putQuestion(room: LabelPlacer, { request: { words }, from: { x, y } }: Wait): Box | undefined {
  const half = widthOf(words) / 2;
  return room.put({
    words,
    kind: 'asks',
    hue: words,
    at: [
      { x: x + half, y },
      { x: x - half, y },
    ],
  });
}

const barOf = ({ from, to }: Line, isDown: boolean): Box =>
  isDown
    ? { x: from.x - 8, y: from.y, width: 16, height: to.y - from.y }
    : { x: from.x, y: from.y - 9, width: to.x - from.x, height: 18 };

function putRole(room: LabelPlacer, { says, role, term }: NodeSummary, { x, y, width }: Box): void {
  const wanted = widthOf(says!) + 8;
  const kind = role === 'leads' ? role : 'is';
  if (width > wanted)
    room.put({ words: says!, kind, hue: `term ${term}`, at: [{ x: x + wanted / 2, y: y + 9 }] });
}

/** A line that begins or ends in a box is drawn from its edge. */
function betweenBoxes({ from, to }: Line, boxes: readonly Box[]): Line {
  const edge = (one: Point, other: Point): Point => {
    const box = boxes.find((each) => isIn(each, one));
    if (!box) return one;
    const [x, y] = [other.x - one.x, other.y - one.y];
    const out = Math.min(
      x === 0 ? 1 : ((x > 0 ? box.x + box.width : box.x) - one.x) / x,
      y === 0 ? 1 : ((y > 0 ? box.y + box.height : box.y) - one.y) / y,
    );
    return pointOn({ from: one, to: other }, Math.min(0.45, out));
  };
  return { from: edge(from, to), to: edge(to, from) };
}

/** Where the words of a message can stand on its arrow. */
const shares = [0.5, 0.35, 0.65, 0.25, 0.78];

/** One text for messages that say the same at the same time, on the arrow that has most room for it. */
function putWords(arrows: readonly DrawnArrow[], room: LabelPlacer, plan: Layout): void {
  const named = new Set<string>();
  const fans = new Map<string, DrawnArrow[]>();
  for (const drawn of arrows) fans.set(drawn.arrow.fan, [...(fans.get(drawn.arrow.fan) ?? []), drawn]);
  for (const drawn of arrows) {
    const { arrow, isOpen } = drawn;
    const { fan, tone, words, hue } = arrow;
    const name = tone === 'yes' ? `${fan} ${arrow.flight.to}` : fan;
    if (!isOpen || named.has(name)) continue;
    const tries = (tone === 'yes' ? [drawn] : fans.get(fan)!).toSorted(
      (one, other) =>
        Number(one.arrow.isLost) - Number(other.arrow.isLost) || lengthOf(other) - lengthOf(one),
    );
    const at = tries
      .flatMap((each) => shares.map((share) => pointOn(each, share)))
      .filter((at) => !isOnRow(plan, at));
    if (room.put({ words, kind: 'says', tone, hue, at })) named.add(name);
  }
}

/** Squared, which is enough to compare. */
const lengthOf = ({ from, to }: Line): number => (to.x - from.x) ** 2 + (to.y - from.y) ** 2;
export const pointOn = ({ from, to }: Line, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
});

const isOnRow = ({ isDown, lanes }: Layout, { y }: Point): boolean =>
  !isDown && [...lanes.values()].some(({ at, size }) => size > 30 && Math.abs(at - y) < 15);

/** What the nodes have written and lost, in frames below their rows. @returns what has no room */
function notesOf(
  story: TimelineModel,
  plan: Layout,
  placeOf: (step: number) => number,
  room: LabelPlacer,
): readonly Tick[] {
  const { isDown, lanes, scenes } = plan;
  return story.notes.flatMap(({ node, step, cells, isGone }) => {
    const lane = lanes.get(node);
    if (!lane) return [];
    const start = placeOf(step);
    const scene = scenes[partitionPoint(scenes, (each) => each.start <= start) - 1];
    if (scene && scene.size < narrowest) return [];
    let offset = 3;
    return cells.flatMap(({ words, hue }): Tick[] => {
      const half = widthOf(words, 11) / 2 + 5;
      const at = isDown
        ? [{ x: lane.at, y: start }]
        : [start + offset + half, start - half - 3].map((x) => ({ x, y: lane.at + 18 }));
      const tone = isGone ? 'gone' : undefined;
      const box = scene?.isOpen ? room.put({ words, kind: 'wrote', hue, tone, at }) : undefined;
      offset += box ? box.width + 2 : 0;
      if (box) return [];
      const tick = isDown
        ? { x: lane.at - 5, y: start - 2, width: 10, height: 4 }
        : { x: start - 1.5, y: lane.at + 10, width: 3.5, height: 9 };
      return [{ ...tick, hue, isGone }];
    });
  });
}

function putQuiet({ folds, isDown }: Layout, room: LabelPlacer): void {
  for (const { start, size, ms, isSilent } of folds) {
    const words = isSilent ? 'silence' : 'idle';
    if (isDown && size > 8)
      room.put({ words: `${words}, ${ms} ms`, kind: 'quiet', at: [{ x: 0, y: start + 14 }] });
    else if (size >= 40)
      room.put({ words: [words, `${ms} ms`], kind: 'quiet', at: [{ x: start + size / 2, y: 28 }] });
  }
}

/** The part of the picture that the rows take. */
export const rowsOf = ({ isDown, length, breadth, above, below }: Layout): Box =>
  isDown
    ? { x: 0, y: 0, width: breadth, height: length }
    : { x: 0, y: above - 4, width: length, height: breadth - above - below + 8 };
