import type { NodeId, Trace, TraceEvent } from '../../sim/index.ts';
import type { Cell } from '../../sim/trace/node-summary.ts';
import { spansOf } from '../../sim/trace/spans.ts';
import { serverOf } from '../raft-state.ts';
import { headOf } from '../timeline/node-summaries.ts';
import { hueOf } from '../timeline/colors.ts';
import type { Flight } from '../cluster-state.ts';
import type { Arrow, TimelineModel } from '../timeline/segments.ts';
import { buildTimelineModel } from '../timeline/view-model.ts';
import { flightAt, indexTrace, stepOf } from '../trace-index.ts';
import type { Band, Hue, Lane, Lanes, Message, Span } from './lanes.ts';

interface Telling {
  /** The nodes and clients that have a lane, from the top, and what the reader calls them. */
  readonly names: Readonly<Record<NodeId, string>>;
  readonly time: Span;
  /**
   * Replaces the labels of messages; null hides them. The key is `Said.type` (figures/run/said.ts) for Raft and Aeron
   * messages, and the first word of the message's own data, such as its `kind`, for all others.
   */
  readonly says?: Readonly<Record<string, string | null>>;
  /** The words of each message that is drawn. By default, those are drawn that ask, answer or change something. */
  readonly tells?: (message: unknown) => string | undefined;
  /** A node that only passes messages on, such as a bus. They seem to come from where it has them. */
  readonly via?: NodeId;
  /** What a client holds after an answer, such as the page that it shows. Undefined if it holds what it had. A cell with the hue `wrong` or `good` is drawn as an outcome, here and in `holds`. */
  readonly shows?: (reply: unknown) => string | Cell | undefined;
  /** What a node holds in this picture, such as the value of one key. By default, it is all that its head has. */
  readonly holds?: (state: unknown) => string | Cell | readonly (string | Cell)[];
  /** Whether only this is told of a node. A commit may change it, and nothing that a head says. */
  readonly isAll?: boolean;
  /** What colours are for, in their order, if another picture must have the same ones. By default, that of the run. */
  readonly hues?: readonly string[];
  /** A number in the state of each node, such as its term. It takes the place of what the node holds. */
  readonly level?: Level;
  /** Whether the logs of Raft servers are also shown as a grid. By default they are, unless `holds` or `level` is given. */
  readonly logs?: boolean;
}

interface Level {
  /** Shown before the number, beside the lane: "term". */
  readonly name: string;
  /** What the legend calls it. By default, its name. */
  readonly legend?: string;
  readonly of: (state: unknown) => number;
  /** The lane has room for so many. */
  readonly most: number;
}

/** The lanes of a run. What each node holds is its head (sim/trace/head.ts), so no system needs a drawing of its own. */
export function lanesOf(
  trace: Trace,
  { names, time, says = {}, tells, via, shows, hues, logs, ...reads }: Telling,
): Lanes {
  // A commit may change a balance, and no head.
  const story = buildTimelineModel(indexTrace(trace, undefined, time[1]), { isWhole: reads.isAll ?? false });
  const held = Object.keys(names).map((name) => ({
    name,
    spells: trace.clients.includes(name)
      ? spellsOfClient(trace.events, name, shows)
      : spellsOfNode(trace.events, name, reads),
  }));
  const all = held
    .flatMap(({ spells }) => spells)
    .toSorted((one, other) => one.at - other.at)
    .flatMap(({ cells }) => cells);
  const kinds = hues ?? [
    ...new Set(all.flatMap(({ hue }) => (hue?.startsWith('term ') || isFixedHue(hue) ? [] : (hue ?? [])))),
  ];
  const hue = (name: string | undefined): { hue?: Hue } => {
    if (isFixedHue(name)) return { hue: name };
    const number = hueOf(kinds, name);
    return number === undefined ? {} : { hue: number };
  };
  const layers = Math.max(
    ...held.flatMap(({ spells }) => spells.map(({ at, cells }) => (at <= time[1] ? cells.length : 0))),
  );
  /** Whether its receiver holds something else because of it. It may have to wait for its disk first. */
  const hasEffect = ({ to, end }: Flight): boolean => {
    const { steps, index } = story.frames;
    const spells = held.find(({ name }) => name === to)!.spells;
    let step = end ? stepOf(steps, end.event) : undefined;
    for (; step !== undefined; step = index.goesOn.get(step)) {
      const { at } = steps[step]!;
      if (spells.some((spell, nth) => spell.at === at && !isLike(spell.cells, spells[nth - 1]?.cells ?? [])))
        return true;
    }
    return false;
  };
  const spans = spansOf(trace);
  return {
    lanes: held.map(({ name, spells }): Lane => {
      const off = story.spells.flatMap(({ node, status, from, until }): Span[] => {
        if (node !== name || status === 'up') return [];
        const at = (step: number) => story.frames.steps[step]?.at ?? Infinity;
        return [[at(from), at(until)]];
      });
      return {
        name: names[name]!,
        off: off.flatMap(within(time)),
        says: saidOf(spells),
        cuts: spans.flatMap((span) =>
          span.kind === 'cut' && span.sender === name && span.receiver in names
            ? within(time)([span.from, span.until ?? Infinity]).map((during) => ({
                to: names[span.receiver]!,
                during,
              }))
            : [],
        ),
        ...((logs ?? !(reads.holds || reads.level)) && { log: logOf(trace.events, name) }),
        ...(reads.level && !trace.clients.includes(name) && { level: staircase(spells, reads.level, time) }),
        holds: bandsOf(spells, trace.clients.includes(name) ? 1 : layers, time).map(({ kind, ...band }) => ({
          ...band,
          ...hue(kind),
        })),
      };
    }),
    messages: tells
      ? chosen(story, { names, time, tells, via })
      : told(story, names, time, hasEffect).flatMap((arrow): Message[] => {
          const { flight, words, isLost } = arrow;
          const own = says[arrow.type ?? words.split(' ')[0]!];
          if (own === null) return [];
          return [
            {
              from: names[flight.from]!,
              to: names[flight.to]!,
              at: [Math.max(time[0], flight.sentAt), flight.end!.at],
              words: arrow.isNamed ? (own ?? words) : '',
              ...hue(arrow.hue),
              isLost,
            },
          ];
        }),
  };
}

const isFixedHue = (name: string | undefined) => name === 'good' || name === 'wrong' || name === 'soft';

/** The log of a Raft server after each step. Empty for any other node. */
function logOf(events: readonly TraceEvent[], node: NodeId): NonNullable<Lane['log']> {
  let terms: readonly number[] = [];
  return events.flatMap((event) => {
    const server = 'state' in event && event.node === node && serverOf(event.state);
    if (!server) return [];
    const { after, entries } = server.log;
    // A snapshot keeps only the term of its last entry.
    const compacted = Array.from({ length: after.index }, (_, nth) => terms[nth] ?? after.term);
    terms = [...compacted, ...entries.map(({ term }) => term)];
    const cells = headOf(event.state).rows[0]!.cells.slice(after.index > 0 ? 1 : 0);
    const labels = [
      ...compacted.map(() => ''),
      ...entries.map(({ kind }, nth) => (kind === 'no-op' ? kind : cells[nth]!.words)),
    ];
    return [{ at: event.at, terms, labels, committed: server.commitIndex, snapshot: after.index }];
  });
}

/** What a node or client holds, from a time on. */
interface Spell {
  readonly at: number;
  readonly cells: readonly Cell[];
  readonly says?: string | undefined;
  readonly leaderTerm?: number | undefined;
  readonly level?: number;
}

function spellsOfNode(
  events: readonly TraceEvent[],
  node: NodeId,
  { holds, level, isAll }: Pick<Telling, 'holds' | 'level' | 'isAll'>,
): readonly Spell[] {
  const spells: Spell[] = [{ at: 0, cells: [] }];
  let before: Spell | undefined;
  for (const event of events) {
    if (!('node' in event) || event.node !== node) continue;
    const { at, kind } = event;
    const last = spells.at(-1)!;
    if (kind === 'crash' || kind === 'stop' || kind === 'pause') {
      before = last;
      spells.push({ ...last, at, says: kind === 'pause' ? 'paused' : 'down', leaderTerm: undefined });
    } else if (kind === 'resume')
      spells.push({ ...last, at, says: before?.says, leaderTerm: before?.leaderTerm });
    if (!('state' in event) || event.state === undefined) continue;
    const { rows, says, role, term } = headOf(event.state);
    const leaderTerm = role === 'leads' ? term : undefined;
    if (level) {
      const count = level.of(event.state);
      const words = `${level.name} ${count}`;
      spells.push({ at, cells: [], says: says?.endsWith(words) ? says : words, leaderTerm, level: count });
    } else if (holds) {
      const cells = [holds(event.state)]
        .flat()
        .filter(Boolean)
        .map((cell) => (typeof cell === 'string' ? cellOf(cell) : cell));
      spells.push({ at, cells, ...(!isAll && { says, leaderTerm }) });
    } else spells.push({ at, cells: rows.flatMap(({ cells }) => cells), says, leaderTerm });
  }
  return spells;
}

/** A client waits for its answer, and then holds what it has been shown. */
function spellsOfClient(
  events: readonly TraceEvent[],
  client: NodeId,
  shows: Telling['shows'],
): readonly Spell[] {
  const spells: Spell[] = [{ at: 0, cells: [] }];
  for (const event of events) {
    if (!('node' in event) || event.node !== client) continue;
    const { at } = event;
    if (event.kind === 'invoke') spells.push({ at, cells: [{ words: 'waits', isUnsure: true }] });
    if (event.kind !== 'return') continue;
    const shown = shows?.(event.reply);
    spells.push({ at, cells: shown ? [typeof shown === 'string' ? cellOf(shown) : shown] : [] });
  }
  return spells;
}

const cellOf = (words: string): Cell => ({ words, hue: words });

const saidOf = (spells: readonly Spell[]): NonNullable<Lane['says']> =>
  spells.flatMap(({ at, says = '', leaderTerm }, nth) =>
    says === (spells[nth - 1]?.says ?? '')
      ? []
      : [{ at, words: says, ...(leaderTerm !== undefined && { leaderTerm }) }],
  );

/** Each number lasts until the next one. */
function staircase(
  spells: readonly Spell[],
  { name, legend = name.replace(/:$/, ''), most }: Level,
  time: Span,
): NonNullable<Lane['level']> {
  const steps = spells.flatMap(({ at, level = 0 }, nth) =>
    within(time)([at, spells[nth + 1]?.at ?? Infinity]).flatMap((span) =>
      span.map((end) => [end, Math.min(1, level / most)] as const),
    ),
  );
  return { name: legend, hue: 4, at: steps };
}

/** Each cell lasts until another one takes its place. */
function bandsOf(
  spells: readonly Spell[],
  layers: number,
  time: Span,
): readonly (Band & { kind?: string })[] {
  const bands: (Band & { kind?: string })[] = [];
  for (let nth = 0; nth < layers; nth++) {
    let begins = 0;
    spells.forEach(({ cells }, spell) => {
      const next = spells[spell + 1];
      const [cell, after] = [cells[nth], next?.cells[nth]];
      if (next && isSame(cell, after)) return;
      if (cell)
        for (const [from, to] of within(time)([spells[begins]!.at, next?.at ?? Infinity]))
          bands.push({
            ...{ from, to, isUnsure: cell.isUnsure ?? false },
            words: cell.words,
            isSafeNow: from > time[0] && wasUnsure(spells[begins - 1]?.cells[nth], cell),
            ...(layers > 1 && { layer: { nth, of: layers } }),
            ...(cell.hue !== undefined && { kind: cell.hue }),
          });
      begins = spell + 1;
    });
  }
  return bands;
}

const wasUnsure = (before: Cell | undefined, { words, isUnsure }: Cell): boolean =>
  before?.words === words && before.isUnsure === true && !isUnsure;

const isSame = (one: Cell | undefined, other: Cell | undefined): boolean =>
  one?.words === other?.words && one?.hue === other?.hue && one?.isUnsure === other?.isUnsure;

const within =
  ([first, last]: Span) =>
  ([from, to]: Span): Span[] =>
    to <= first || from >= last || from === to ? [] : [[Math.max(first, from), Math.min(last, to)]];

const isLike = (some: readonly Cell[], others: readonly Cell[]): boolean =>
  some.length === others.length &&
  some.every(({ words, hue }, nth) => words === others[nth]!.words && hue === others[nth]!.hue);

/** The messages between the lanes for which there are words, even if they arrive in vain. */
function chosen(
  { frames }: TimelineModel,
  { names, time, tells, via }: Pick<Telling, 'names' | 'time' | 'via'> & Required<Pick<Telling, 'tells'>>,
): readonly Message[] {
  const { steps, index } = frames;
  return index.flights.flatMap((flight): Message[] => {
    const { message, to, end } = flight;
    const words = tells(message);
    const { from, sentAt } =
      (flight.from === via && flightAt(frames, steps[stepOf(steps, flight.sent)]!.start)) || flight;
    if (words === undefined || !(from in names) || !(to in names)) return [];
    if (!end || end.at <= time[0] || end.at > time[1]) return [];
    const at = [Math.max(time[0], sentAt), end.at] as const;
    return [{ from: names[from]!, to: names[to]!, at, words, isLost: end.lost !== null }];
  });
}

/** The messages between the lanes that ask, answer or change something. Of several that say the same at the same time, one is named. */
function told(
  { messages }: TimelineModel,
  names: Telling['names'],
  [first, last]: Span,
  hasEffect: (flight: Flight) => boolean,
): readonly (Arrow & { readonly isNamed: boolean })[] {
  const fans = new Set<string>();
  return messages.flatMap((arrow) => {
    const { from, to, end } = arrow.flight;
    if (!(from in names) || !(to in names) || !end || end.at <= first || end.at > last) return [];
    // That its receiver is down can be seen.
    if (end.lost === 'down' || (!end.lost && arrow.tone === 'tells' && !hasEffect(arrow.flight))) return [];
    const isNamed = !fans.has(arrow.fan);
    fans.add(arrow.fan);
    return [{ ...arrow, isNamed }];
  });
}
