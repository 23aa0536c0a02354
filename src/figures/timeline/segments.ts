import type { Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { beatOf, type Beat, type Caption } from './time-points.ts';
import type { NodeId } from '../../sim/index.ts';
import type { Flight } from '../cluster-state.ts';
import type { IndexedTrace } from '../trace-index.ts';
import type { NodeActivity } from './node-activity.ts';
import type { MessageLabel } from './message-labels.ts';

/** A run as its picture tells it: who took part, which messages matter, and the scenes that they form. */
export interface TimelineModel extends NodeActivity {
  readonly frames: IndexedTrace;
  readonly lanes: readonly Lane[];
  readonly messages: readonly Arrow[];
  /** The numbers of the steps that matter. */
  readonly steps: readonly number[];
  readonly beats: readonly Beat[];
  readonly scenes: readonly Segment[];
  /** All commands. Each has a colour (hues.ts). */
  readonly commands: readonly string[];
  /** Whether it tells every step, and not only what matters. */
  readonly isWhole: boolean;
}

export interface Lane {
  readonly name: NodeId;
  readonly kind: 'client' | 'node';
  /** How many logs or tables its head shows at most. */
  readonly rows: number;
  /** How many cells it shows at most, in all rows. */
  readonly cells: number;
  /** False if it takes part in nothing that matters. */
  readonly isBusy: boolean;
}

export interface Arrow extends MessageLabel {
  readonly flight: Flight;
  /** The beats in which it is sent and ends. */
  readonly from: number;
  readonly to: number;
  readonly isLost: boolean;
  /** Equal for messages that say the same at the same time: one label is enough for them. */
  readonly fan: string;
}

/** A part of the run in which something that matters is on its way. What lies between two scenes is folded. */
export interface Segment {
  /** Its first and its last beat. */
  readonly from: number;
  readonly to: number;
  readonly title: string;
  /** The same in a few lines of a few letters, for a scene that is closed: `n1 ✗`, `x=1 ✓`. */
  readonly short: readonly string[];
}

/** Beats as close as this belong to one scene, even if nothing is on its way between them, in milliseconds. */
const closeBy: Time = 6;

/** Scenes longer than this are divided, into parts of at least this length. */
const longest = 13;
const shortest = 5.5;

export function scenesOf(
  story: Omit<TimelineModel, 'scenes'>,
  captions: readonly Caption[],
): readonly Segment[] {
  const turns = captions.length > 0 ? captionTurns(story, captions) : turningBeats(story);
  const isTurn = (from: number, beat: number) =>
    turns.has(beat) && (captions.length > 0 || lengthOf(story, from, beat - 1) > shortest);
  const spans = busyTimes(story).flatMap(([from, to]) => {
    const starts = [from];
    if (captions.length > 0 || lengthOf(story, from, to) > longest)
      for (let beat = from + 1; beat <= to; beat++) if (isTurn(starts.at(-1)!, beat)) starts.push(beat);
    return starts.map((start, nth) => [start, (starts[nth + 1] ?? to + 1) - 1] as const);
  });
  const parts = partsOf(story, spans);
  return spans.map(([from, to], nth): Segment => ({
    from,
    to,
    ...titlesOf(parts[nth]!, from, to, captions),
  }));
}

/** The story of each scene. A run can have thousands of scenes, and none of them may read the whole story. */
function partsOf(
  story: Omit<TimelineModel, 'scenes'>,
  spans: readonly (readonly [number, number])[],
): readonly Omit<TimelineModel, 'scenes'>[] {
  const { beats, frames } = story;
  const sceneAt = (step: number) =>
    partitionPoint(spans, ([from]) => beats[from]!.start <= (frames.steps[step]?.start ?? Infinity)) - 1;
  const divide = <Item>(items: readonly Item[], ...scenesOf: readonly ((item: Item) => number)[]) => {
    const parts = spans.map((): Item[] => []);
    for (const item of items)
      for (const scene of new Set(scenesOf.map((sceneOf) => sceneOf(item)))) parts[scene]?.push(item);
    return parts;
  };
  const turns = divide(story.turns, ({ step }) => sceneAt(step));
  const spells = divide(story.spells, ({ from }) => sceneAt(from));
  const requests = divide(
    story.requests,
    ({ step }) => sceneAt(step),
    ({ answered }) => sceneAt(answered),
  );
  const messages = divide(
    story.messages,
    ({ from }) => partitionPoint(spans, ([first]) => first <= from) - 1,
  );
  return spans.map((_, nth) => ({
    ...story,
    turns: turns[nth]!,
    spells: spells[nth]!,
    requests: requests[nth]!,
    messages: messages[nth]!,
  }));
}

/** From beat to beat: while something that matters is on its way. */
function busyTimes({
  beats,
  messages,
}: Omit<TimelineModel, 'scenes'>): readonly (readonly [number, number])[] {
  const times: (readonly [number, number])[] = [];
  const reach = beats.map((_, beat) => beat);
  for (const { from, to } of messages) reach[from] = Math.max(reach[from]!, to);
  let [first, until] = [0, 0];
  beats.forEach(({ at }, beat) => {
    until = Math.max(until, reach[beat]!);
    const next = beats[beat + 1];
    if (next !== undefined && (until > beat || next.at - at <= closeBy)) return;
    times.push([first, beat]);
    first = beat + 1;
  });
  return times;
}

/** Where a long scene is divided: at crashes, returns, candidacies and requests. */
function turningBeats({
  beats,
  frames,
  turns,
  requests,
  spells,
}: Omit<TimelineModel, 'scenes'>): ReadonlySet<number> {
  const steps = [
    ...[...turns, ...requests].map(({ step }) => step),
    ...spells.flatMap(({ head, from }) => (head.votes === 1 ? [from] : [])),
  ];
  return new Set(steps.flatMap((step) => (step < 0 ? [] : [beatOf(beats, frames.steps[step]!)])));
}

const captionTurns = (
  { beats }: Omit<TimelineModel, 'scenes'>,
  captions: readonly Caption[],
): ReadonlySet<number> => new Set(captions.map(({ at }) => beats.findIndex((beat) => beat.at >= at)));

/** How much room the way between two beats needs: a long wait is short, and what happens at once is apart. */
export const wayBetween = (one: Time, next: Time): number =>
  next === one ? 0.9 : Math.min(14, Math.max(3, next - one)) / 10;

export function lengthOf({ beats }: Pick<TimelineModel, 'beats'>, from: number, to: number): number {
  let length = 0;
  for (let beat = from + 1; beat <= to; beat++) length += wayBetween(beats[beat - 1]!.at, beats[beat]!.at);
  return length;
}

const mostNamed = 3;

interface Happening {
  readonly step: number;
  /** Of many things, the title names those with the highest. */
  readonly weight: number;
  /** `x=1` `is done` */
  readonly who: string;
  readonly does: string;
  readonly short: string;
}

function titlesOf(
  story: Omit<TimelineModel, 'scenes'>,
  from: number,
  to: number,
  captions: readonly Caption[],
): Pick<Segment, 'title' | 'short'> {
  const { beats, frames, spells } = story;
  const caption = captions.findLast(({ at }) => at <= beats[to]!.at);
  if (caption && (from === 0 || caption.at > beats[from - 1]!.at))
    return { title: caption.words, short: [/^\(\w\)/.exec(caption.words)?.[0] ?? caption.words] };
  const [first, end] = [beats[from]!.start, beats[to + 1]?.start ?? Infinity];
  const isIn = (step: number) => {
    const start = frames.steps[step]?.start ?? Infinity;
    return start >= first && start < end;
  };
  const happened = happeningsOf(story, isIn)
    .toSorted((one, other) => other.weight - one.weight)
    .slice(0, mostNamed)
    .toSorted((one, other) => one.step - other.step);
  const stand = [
    ...new Set(spells.flatMap(({ node, head, from }) => (isIn(from) && head.votes ? [node] : []))),
  ];
  if (happened.length === 0 && stand.length > 0)
    return {
      title: `${stand.join(' and ')} ${stand.length > 1 ? 'request' : 'requests'} votes, but there is no winner`,
      short: ['no', 'winner'],
    };
  // With all messages, most scenes are a heartbeat, and its arrows say so.
  if (happened.length === 0) return { title: story.isWhole ? '' : saidIn(story, from, to), short: [] };
  return {
    title: inOneLine(happened),
    short: [...new Set(happened.map(({ short }) => short))],
  };
}

/** `x=1 and x=2 are done, n1 crashes` */
function inOneLine(happened: readonly Happening[]): string {
  const told = new Map<string, Set<string>>();
  for (const { who, does } of happened) told.set(does, (told.get(does) ?? new Set()).add(who));
  return [...told]
    .map(([does, all]) => `${formatList([...all])} ${all.size > 1 ? plural(does) : does}`.trim())
    .join(', ');
}

/** `is done` → `are done`, `crashes` → `crash` */
const plural = (does: string): string =>
  does
    .replace(/^is\b/, 'are')
    .replace(/^crashes\b/, 'crash')
    .replace(/^(\w+)s\b/, '$1');

/** Where nothing changes, something is said: what was lost, or else the first words. */
function saidIn({ messages }: Omit<TimelineModel, 'scenes'>, from: number, to: number): string {
  const said = messages.filter((message) => message.from >= from && message.from <= to);
  const told = said.find(({ isLost }) => isLost) ?? said[0];
  if (!told) return '';
  return told.isLost ? `“${told.words}” is lost` : `${told.flight.from}: “${told.words}”`;
}

function happeningsOf(
  { turns, spells, requests }: Omit<TimelineModel, 'scenes'>,
  isIn: (step: number) => boolean,
): Happening[] {
  const found: Happening[] = [];
  for (const { node, step, words, isBad } of turns)
    if (isIn(step))
      found.push(
        node === null
          ? {
              step,
              weight: 0,
              who: isBad ? 'links are cut' : words,
              does: '',
              short: isBad ? 'cut' : 'healed',
            }
          : {
              step,
              weight: isBad ? 3 : 2,
              who: node,
              does: words,
              short: `${node} ${isBad ? '✗' : 'back'}`,
            },
      );
  for (const { node, from: step, head, status } of spells)
    if (isIn(step) && step > 0 && status === 'up' && head.role === 'leads' && head.says)
      found.push({
        step,
        weight: 4,
        who: node,
        does: `becomes leader${head.term === undefined ? '' : ` of term ${head.term}`}`,
        short: `${node} is leader`,
      });
  for (const { step, answered, words, end } of requests)
    if (isIn(answered))
      found.push({
        step: answered,
        weight: 2,
        who: words,
        does: end === 'done' ? 'is done' : 'is rejected',
        short: `${words} ${end === 'done' ? '✓' : '✗'}`,
      });
    else if (isIn(step)) found.push({ step, weight: 1, who: words, does: 'is requested', short: words });
  return found;
}
