import type { Time } from '../../sim/index.ts';
import { formatList } from '../../lib/text/format-list.ts';

/** What a few actors hold over time. It can be drawn, printed and read aloud. */
export interface Lanes {
  readonly lanes: readonly Lane[];
  readonly messages: readonly Message[];
  readonly evenings?: Branches;
}

/** Two scenarios, each with half of the lanes. The last lane of each half belongs to the node that can't tell them apart. */
export interface Branches {
  readonly alikeUntil: Time;
  readonly both: readonly [Branch, Branch];
}

export interface Branch {
  readonly name: string;
  /** What only the reader knows: "A has crashed." */
  readonly truth: string;
  readonly outcome: string;
  readonly isBroken: boolean;
}

export interface Lane {
  /** No other lane has it. */
  readonly name: string;
  /** The visible label, if it differs from the name because both scenarios have this node. */
  readonly title?: string;
  readonly holds: readonly Band[];
  /** A quantity that rises and falls, such as a queue: its share of the lane from each time on, from 0 to 1. */
  readonly level?: {
    /** What the legend calls it: "time left on the election timer". */
    readonly name?: string;
    readonly hue: Hue;
    readonly at: readonly (readonly [at: Time, share: number])[];
  };
  /** What the actor is or does, from each time on: `leader, term 2`. */
  readonly says?: readonly Said[];
  /** When it was down, or stood still. */
  readonly off?: readonly Span[];
  /** When its link to another lane was cut, in either direction. One of the two lanes lists it. */
  readonly cuts?: readonly { readonly to: string; readonly during: Span }[];
  /** Its log from each time on. The lanes that have one are also shown as a log grid. */
  readonly log?: readonly (Omit<LogRow, 'name'> & { readonly at: Time })[];
}

/** One server's log in a `<LogGrid>`. Indexes start at 1. */
export interface LogRow {
  readonly name: string;
  /** Shown under the name: "leader". */
  readonly note?: string;
  /** The term of each entry, including those in the snapshot. */
  readonly terms: readonly number[];
  /** The commit index. If no row has one, the grid says nothing about commitment. */
  readonly committed?: number;
  /** Entries up to this index have been compacted. */
  readonly snapshot?: number;
  /** Indexes to point out. */
  readonly highlight?: readonly number[];
  /** The command of each entry. */
  readonly labels?: readonly string[];
}

export type Span = readonly [from: Time, to: Time];

interface Said {
  readonly at: Time;
  readonly words: string;
  /** The actor's term, if it's the leader from this time on. */
  readonly leaderTerm?: number;
}

/** Something that an actor holds for a time: a value, a row or an entry of its log. */
export interface Band {
  readonly from: Time;
  readonly to: Time;
  readonly words: string;
  readonly hue?: Hue;
  /** Its place in a log or table, from the bottom, if the lane has several. */
  readonly layer?: { readonly nth: number; readonly of: number };
  /** Whether it can still be lost, or has not come yet. */
  readonly isUnsure?: boolean;
  /** Whether it was there before, and from now on cannot be lost any more. */
  readonly isSafeNow?: boolean;
}

/** A neutral color from 1 to 6 (`data-hue`), gray, or an outcome: `good` is green and `wrong` is red. */
export type Hue = number | 'good' | 'wrong' | 'soft';

export interface Message {
  /** The names of two lanes. */
  readonly from: string;
  readonly to: string;
  readonly at: Span;
  readonly words?: string;
  readonly hue?: Hue;
  readonly isLost?: boolean;
}

/** Whether this lane belongs to the node that can't tell two scenarios apart. */
export const isAlike = (nth: number, { length }: readonly Lane[]): boolean =>
  nth === length / 2 - 1 || nth === length - 1;

export const isDownAt = ({ off = [] }: Lane, at: Time): boolean =>
  off.some(([from, to]) => from <= at && at <= to);

export const saidAt = ({ says = [] }: Lane, at: Time): string =>
  says.findLast((said) => said.at <= at)?.words ?? '';

/** `125 ms`, or `1.5 s` in a picture of many seconds. */
export const timeIn =
  ([from, to]: Span) =>
  (at: Time): string =>
    to - from > 2_000 ? `${at / 1_000} s` : `${at} ms`;

/** An entry that is committed has been named before. */
export const labelOf = ({ words, isSafeNow }: Band): string => (isSafeNow ? '✓' : words);

/** The parts of another future in which a lane holds something else than in this one. */
export function differing(own: readonly Band[], other: readonly Band[]): readonly Band[] {
  const isAlike = (one: Band, two: Band) =>
    one.words === two.words && one.isUnsure === two.isUnsure && one.layer?.nth === two.layer?.nth;
  return other.flatMap((band) => {
    let rest: readonly Span[] = [[band.from, band.to]];
    for (const { from, to } of own.filter((each) => isAlike(each, band)))
      rest = rest.flatMap(([start, end]): Span[] =>
        (
          [
            [start, Math.min(end, from)],
            [Math.max(start, to), end],
          ] as const
        ).filter(([start, end]) => start < end),
      );
    return rest.map(([from, to]) => ({ ...band, from, to }));
  });
}

/** What a lane shows, in a sentence: “Ana’s page: Berlin from 145 ms.” */
export function tellLane(lane: Lane, timeOf: (at: Time) => string, now = Infinity): string {
  const { name, holds, says = [], off = [], cuts = [] } = lane;
  const times = [...new Set(holds.map(({ from }) => from))].toSorted((one, other) => one - other);
  const held = times.map((at) => {
    const words = holds.flatMap((band) =>
      band.from <= at && at < band.to ? [band.isSafeNow ? `${band.words} ✓` : band.words] : [],
    );
    return `${formatList([...new Set(words)])} from ${timeOf(at)}`;
  });
  const said = says.flatMap(({ at, words }) => (words && at <= now ? [`${words} from ${timeOf(at)}`] : []));
  const cut = cuts.map(
    ({ to, during }) => `link to ${to} cut from ${timeOf(during[0])} to ${timeOf(during[1])}`,
  );
  const stood = off.map(([from, to]) => `down or paused from ${timeOf(from)} to ${timeOf(to)}`);
  return `${name}: ${[...held, ...said, ...stood, ...cut].join('; ') || 'nothing'}.`;
}

/** What has happened up to `now`. Messages are left whole, because an arrow in flight needs its direction. */
export function until(picture: Lanes, now: Time): Lanes {
  const cut = ([from, to]: Span): Span[] => (from < now ? [[from, Math.min(to, now)]] : []);
  const lanes = picture.lanes.map(({ level, ...lane }): Lane => {
    const points = level?.at.filter(([at]) => at <= now) ?? [];
    const [last, next] = [points.at(-1), level?.at[points.length]];
    if (last && next)
      points.push([now, last[1] + ((next[1] - last[1]) * (now - last[0])) / (next[0] - last[0])]);
    return {
      ...lane,
      holds: lane.holds.flatMap((band) => cut([band.from, band.to]).map(([, to]) => ({ ...band, to }))),
      off: (lane.off ?? []).flatMap(cut),
      cuts: (lane.cuts ?? []).flatMap(({ to, during }) => cut(during).map((during) => ({ to, during }))),
      ...(level && { level: { ...level, at: points } }),
    };
  });
  return { ...picture, lanes };
}

/** The rows of the log grid at `now`, for the lanes that have a log. */
export const logsAt = ({ lanes }: Lanes, now: Time): readonly LogRow[] =>
  lanes.flatMap((lane) =>
    lane.log?.length
      ? [{ name: lane.name, note: saidAt(lane, now), terms: [], ...lane.log.findLast(({ at }) => at <= now) }]
      : [],
  );

/** The two scenarios of a fork as separate pictures, or else the picture itself. */
export function partsOf({ lanes, messages, evenings }: Lanes): readonly Lanes[] {
  const half = lanes.length / 2;
  return (evenings ? [lanes.slice(0, half), lanes.slice(half)] : [lanes]).map((lanes) => ({
    lanes,
    messages,
  }));
}
