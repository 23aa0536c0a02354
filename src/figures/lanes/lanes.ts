import type { Time } from '../../sim/index.ts';
import { formatList } from '../../lib/text/format-list.ts';

/**
 * The data of a swimlane figure: the state of a few actors over time, and the messages between them. It can
 * be rendered as SVG or as text.
 */
export interface Lanes {
  readonly lanes: readonly Lane[];
  readonly messages: readonly LaneMessage[];
  readonly branches?: ComparedScenarios;
}

/** Two scenarios, each with half of the lanes. The last lane of each half belongs to the node that can't tell them apart. */
export interface ComparedScenarios {
  /** Undefined if a fix lets the node tell them apart from the start. */
  readonly indistinguishableUntil: Time | undefined;
  readonly both: readonly [ComparedScenario, ComparedScenario];
}

export interface ComparedScenario {
  readonly name: string;
  /** What only the reader knows: "A has crashed." */
  readonly description: string;
  readonly outcome: string;
  readonly isBroken: boolean;
}

export interface Lane {
  /** Unique within the figure. */
  readonly name: string;
  /** The visible label, if it differs from the name because both scenarios have this node. */
  readonly title?: string;
  readonly bands: readonly LaneStateBand[];
  /** Draws each band's `amount` as a bar above it. Use the same `max` in every run, so that they can be compared. */
  readonly scale?: {
    readonly max: number;
    /** A labeled horizontal line, such as a capacity. */
    readonly limit?: { readonly amount: number; readonly words: string };
  };
  /** The actor's status text from each time on: `leader, term 2`. */
  readonly statuses?: readonly LaneStatus[];
  /** The periods in which it was down or paused. */
  readonly downtime?: readonly TimeRange[];
  /** When its link to another lane was cut, in either direction. One of the two lanes lists it. */
  readonly cuts?: readonly { readonly to: string; readonly during: TimeRange }[];
  /** Moments that concern every lane, such as a deadline. Each is a line across the figure. One lane lists them. */
  readonly moments?: readonly { readonly at: Time; readonly words: string }[];
}

export type TimeRange = readonly [from: Time, to: Time];

interface LaneStatus {
  readonly at: Time;
  readonly words: string;
  /** Colors the words, which have to name the role. */
  readonly role?: Role | undefined;
}

/** A piece of an actor's state: a value, a row or a log entry. */
export interface LaneCell {
  readonly words: string;
  /** The quantity that the words state, in a lane with a `scale`. */
  readonly amount?: number;
  /** Without a tone, it's outlined. */
  readonly tone?: Tone | undefined;
  /** Whether it's still pending: not yet committed, durable or received. */
  readonly isPending?: boolean | undefined;
  /** Whether it takes no time, like a command. It's drawn as a tick with a label, instead of a box. */
  readonly isEvent?: boolean | undefined;
}

/** A cell during a period. */
export interface LaneStateBand extends LaneCell {
  readonly from: Time;
  readonly to: Time;
  /** Its place in a log or table, from the bottom, if the lane has several. */
  readonly layer?: { readonly nth: number; readonly of: number };
  /** Whether it continues a pending band and has just become committed or durable. */
  readonly isNewlyDurable?: boolean;
}

export type Role = 'leader' | 'follower' | 'candidate';

/**
 * An outcome (`good` is green with ✓, `wrong` is red with ✗), a role that the words name, or `filled`: gray, to
 * tell one value from another.
 */
export type Tone = 'good' | 'wrong' | 'filled' | Role;

export interface LaneMessage {
  /** The names of two lanes. */
  readonly from: string;
  readonly to: string;
  readonly at: TimeRange;
  readonly words?: string;
  /** A reply is dashed. */
  readonly isReply?: boolean;
  readonly isLost?: boolean;
}

export const laneStatusAt = ({ statuses = [] }: Lane, at: Time): LaneStatus | undefined =>
  statuses.findLast((status) => status.at <= at);

/** Returns a formatter for times on an axis: `125 ms`, or `1.5 s` if the axis spans more than two seconds. */
export const timeFormatter =
  ([from, to]: TimeRange) =>
  (at: Time): string =>
    to - from > 2_000 ? `${at / 1_000} s` : `${at} ms`;

/** A band that has just been committed shows only a check mark, because the band before it has the label. */
export function bandLabel({ words, tone, isNewlyDurable }: LaneStateBand): string {
  if (isNewlyDurable) return '✓';
  return tone === 'good' ? `✓ ${words}` : tone === 'wrong' ? `✗ ${words}` : words;
}

/** The text alternative of a lane: “Ana’s page: Berlin from 145 ms.” */
export function describeLane(lane: Lane, formatTime: (at: Time) => string, now = Infinity): string {
  const { name, bands, scale, statuses = [], downtime = [], cuts = [], moments = [] } = lane;
  const times = [...new Set(bands.map(({ from }) => from))].toSorted((one, other) => one - other);
  const bandPhrases = times.map((at) => {
    const words = bands.flatMap((band) =>
      band.from <= at && at < band.to ? [band.isNewlyDurable ? `${band.words} ✓` : band.words] : [],
    );
    const isEvent = bands.some((band) => band.from === at && band.isEvent);
    return `${formatList([...new Set(words)])} ${isEvent ? 'at' : 'from'} ${formatTime(at)}`;
  });
  const status = statuses.flatMap(({ at, words }) =>
    words && at <= now ? [`${words} from ${formatTime(at)}`] : [],
  );
  const cut = cuts.map(
    ({ to, during }) => `link to ${to} cut from ${formatTime(during[0])} to ${formatTime(during[1])}`,
  );
  const downtimePhrases = downtime.map(
    ([from, to]) => `down or paused from ${formatTime(from)} to ${formatTime(to)}`,
  );
  const momentSentences = moments.map(({ at, words }) => `${formatTime(at)}: ${words}. `).join('');
  return `${momentSentences}${name}${scale?.limit ? ` (${scale.limit.words})` : ''}: ${[...bandPhrases, ...status, ...downtimePhrases, ...cut].join('; ') || 'nothing'}.`;
}

/** What has happened up to `now`. Messages are left whole, because an arrow in flight needs its direction. */
export function truncateLanes(figure: Lanes, now: Time): Lanes {
  const cut = ([from, to]: TimeRange): TimeRange[] => (from < now ? [[from, Math.min(to, now)]] : []);
  const lanes = figure.lanes.map((lane): Lane => ({
    ...lane,
    bands: lane.bands.flatMap((band) => cut([band.from, band.to]).map(([, to]) => ({ ...band, to }))),
    downtime: (lane.downtime ?? []).flatMap(cut),
    moments: (lane.moments ?? []).filter(({ at }) => at < now),
    cuts: (lane.cuts ?? []).flatMap(({ to, during }) => cut(during).map((during) => ({ to, during }))),
  }));
  return { ...figure, lanes };
}

/** The two scenarios of a comparison as separate figures, or else the figure itself. */
export function splitComparedScenarios({ lanes, messages, branches }: Lanes): readonly Lanes[] {
  const half = lanes.length / 2;
  return (branches ? [lanes.slice(0, half), lanes.slice(half)] : [lanes]).map((lanes) => ({
    lanes,
    messages,
  }));
}
