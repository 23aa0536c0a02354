import type { NodeId, Trace, TraceEvent } from '../../sim/index.ts';
import type { SummaryCell } from '../../sim/trace/node-summary.ts';
import { spansOf } from '../../sim/trace/fault-spans.ts';
import { readRaftState } from '../raft-state.ts';
import { summarizeNode } from '../timeline/node-summaries.ts';
import { hueOfTermOrCommand } from '../timeline/colors.ts';
import type { MessageFlight } from '../cluster-state.ts';
import type { TimelineMessage, TimelineModel } from '../timeline/segments.ts';
import { buildTimelineModel } from '../timeline/view-model.ts';
import { messageFlightOfEvent, indexTrace, stepIndexOfEvent } from '../trace-index.ts';
import type { LaneStateBand, Hue, Lane, Lanes, LaneMessage, TimeRange } from './lanes.ts';

interface LanesOptions {
  /** The nodes and clients that get a lane, from top to bottom, with their display names. */
  readonly names: Readonly<Record<NodeId, string>>;
  readonly time: TimeRange;
  /**
   * Replaces the labels of messages; null hides the message. The key is `MessageLabel.type`
   * (timeline/message-labels.ts) for Raft and Aeron messages, and the first word of the default label, such
   * as the `kind`, for all others.
   */
  readonly messageLabels?: Readonly<Record<string, string | null>>;
  /**
   * Selects and labels the messages to draw; undefined hides one. By default, the figure shows requests,
   * replies and messages that change a lane.
   */
  readonly labelMessage?: (message: unknown) => string | undefined;
  /** A node that only forwards messages, such as a bus. They're drawn as coming from the original sender. */
  readonly via?: NodeId;
  /**
   * What a client's lane shows after a response, such as the page that it displays. Undefined leaves it
   * empty. A cell with the hue `wrong` or `good` is drawn as an outcome, here and in `cellsOfState`.
   */
  readonly cellOfReply?: (reply: unknown) => string | SummaryCell | undefined;
  /** What a node's lane shows, such as the value of one key. By default, all cells of its summary. */
  readonly cellsOfState?: (state: unknown) => string | SummaryCell | readonly (string | SummaryCell)[];
  /**
   * Whether to consider every message and hide the summary's status text. Use it if a commit can change the
   * lane without changing the node's summary.
   */
  readonly usesAllMessages?: boolean;
  /**
   * The names to assign colors to, in order, so that two figures can match. By default, the order of
   * appearance in the run.
   */
  readonly hues?: readonly string[];
  /** A number in each node's state, such as its term, to plot instead of bands. */
  readonly level?: LevelOptions;
  /**
   * Whether the logs of Raft servers are also shown as a grid. By default they are, unless `cellsOfState` or
   * `level` is given.
   */
  readonly logs?: boolean;
}

interface LevelOptions {
  /** Shown before the number, beside the lane: "term". */
  readonly name: string;
  /** What the legend calls it. By default, its name. */
  readonly legend?: string;
  readonly of: (state: unknown) => number;
  /** The value that fills the lane's height. */
  readonly max: number;
}

/**
 * Builds a swimlane figure from a trace. By default, a lane shows the node's summary
 * (sim/trace/node-summary.ts), so a system needs no drawing code of its own.
 */
export function lanesFromTrace(
  trace: Trace,
  {
    names,
    time,
    messageLabels: says = {},
    labelMessage,
    via,
    cellOfReply,
    hues,
    logs,
    ...nodeOptions
  }: LanesOptions,
): Lanes {
  // A commit may change a balance without changing any summary.
  const model = buildTimelineModel(indexTrace(trace, undefined, time[1]), {
    showsAll: nodeOptions.usesAllMessages ?? false,
  });
  const actors = Object.keys(names).map((name) => ({
    name,
    statusIntervals: trace.clients.includes(name)
      ? clientStates(trace.events, name, cellOfReply)
      : nodeStates(trace.events, name, nodeOptions),
  }));
  const all = actors
    .flatMap(({ statusIntervals: states }) => states)
    .toSorted((one, other) => one.at - other.at)
    .flatMap(({ cells }) => cells);
  const kinds = hues ?? [
    ...new Set(all.flatMap(({ hue }) => (hue?.startsWith('term ') || isFixedHue(hue) ? [] : (hue ?? [])))),
  ];
  const hue = (name: string | undefined): { hue?: Hue } => {
    if (isFixedHue(name)) return { hue: name };
    const number = hueOfTermOrCommand(kinds, name);
    return number === undefined ? {} : { hue: number };
  };
  const layers = Math.max(
    ...actors.flatMap(({ statusIntervals: states }) =>
      states.map(({ at, cells }) => (at <= time[1] ? cells.length : 0)),
    ),
  );
  /** Whether the message changes its receiver's lane, possibly after a disk sync. */
  const hasEffect = ({ to, end }: MessageFlight): boolean => {
    const { steps, index } = model.indexedTrace;
    const states = actors.find(({ name }) => name === to)!.statusIntervals;
    let step = end ? stepIndexOfEvent(steps, end.event) : undefined;
    for (; step !== undefined; step = index.continuations.get(step)) {
      const { at } = steps[step]!;
      if (
        states.some(
          (state, position) =>
            state.at === at && !haveSameContent(state.cells, states[position - 1]?.cells ?? []),
        )
      )
        return true;
    }
    return false;
  };
  const spans = spansOf(trace);
  return {
    lanes: actors.map(({ name, statusIntervals: states }): Lane => {
      const downtime = model.statusIntervals.flatMap(({ node, status, from, until }): TimeRange[] => {
        if (node !== name || status === 'up') return [];
        const at = (step: number) => model.indexedTrace.steps[step]?.at ?? Infinity;
        return [[at(from), at(until)]];
      });
      return {
        name: names[name]!,
        downtime: downtime.flatMap(within(time)),
        statuses: statusesOf(states),
        cuts: spans.flatMap((span) =>
          span.kind === 'cut' && span.sender === name && span.receiver in names
            ? within(time)([span.from, span.until ?? Infinity]).map((during) => ({
                to: names[span.receiver]!,
                during,
              }))
            : [],
        ),
        ...((logs ?? !(nodeOptions.cellsOfState || nodeOptions.level)) && { log: logOf(trace.events, name) }),
        ...(nodeOptions.level &&
          !trace.clients.includes(name) && { level: stepFunction(states, nodeOptions.level, time) }),
        bands: bandsOf(states, trace.clients.includes(name) ? 1 : layers, time).map(({ kind, ...band }) => ({
          ...band,
          ...hue(kind),
        })),
      };
    }),
    messages: labelMessage
      ? customMessages(model, { names, time, labelMessage, via })
      : defaultMessages(model, names, time, hasEffect).flatMap((arrow): LaneMessage[] => {
          const { flight, words, isLost } = arrow;
          const override = says[arrow.type ?? words.split(' ')[0]!];
          if (override === null) return [];
          return [
            {
              from: names[flight.from]!,
              to: names[flight.to]!,
              at: [Math.max(time[0], flight.sentAt), flight.end!.at],
              words: arrow.isNamed ? (override ?? words) : '',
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
    const server = 'state' in event && event.node === node && readRaftState(event.state);
    if (!server) return [];
    const { after, entries } = server.log;
    // A snapshot keeps only the term of its last entry.
    const compacted = Array.from({ length: after.index }, (_, position) => terms[position] ?? after.term);
    terms = [...compacted, ...entries.map(({ term }) => term)];
    const cells = summarizeNode(event.state).rows[0]!.cells.slice(after.index > 0 ? 1 : 0);
    const labels = [
      ...compacted.map(() => ''),
      ...entries.map(({ kind }, position) => (kind === 'no-op' ? kind : cells[position]!.words)),
    ];
    return [{ at: event.at, terms, labels, committed: server.commitIndex, snapshot: after.index }];
  });
}

/** What a lane shows from a given time on. */
interface LaneState {
  readonly at: number;
  readonly cells: readonly SummaryCell[];
  readonly status?: string | undefined;
  readonly leaderTerm?: number | undefined;
  readonly level?: number;
}

function nodeStates(
  events: readonly TraceEvent[],
  node: NodeId,
  { cellsOfState, level, usesAllMessages }: Pick<LanesOptions, 'cellsOfState' | 'level' | 'usesAllMessages'>,
): readonly LaneState[] {
  const states: LaneState[] = [{ at: 0, cells: [] }];
  let before: LaneState | undefined;
  for (const event of events) {
    if (!('node' in event) || event.node !== node) continue;
    const { at, kind } = event;
    const last = states.at(-1)!;
    if (kind === 'crash' || kind === 'stop' || kind === 'pause') {
      before = last;
      states.push({ ...last, at, status: kind === 'pause' ? 'paused' : 'down', leaderTerm: undefined });
    } else if (kind === 'resume')
      states.push({ ...last, at, status: before?.status, leaderTerm: before?.leaderTerm });
    if (!('state' in event) || event.state === undefined) continue;
    const { rows, says, role, term } = summarizeNode(event.state);
    const leaderTerm = role === 'leads' ? term : undefined;
    if (level) {
      const count = level.of(event.state);
      const words = `${level.name} ${count}`;
      states.push({ at, cells: [], status: says?.endsWith(words) ? says : words, leaderTerm, level: count });
    } else if (cellsOfState) {
      const cells = [cellsOfState(event.state)]
        .flat()
        .filter(Boolean)
        .map((cell) => (typeof cell === 'string' ? cellOf(cell) : cell));
      states.push({ at, cells, ...(!usesAllMessages && { status: says, leaderTerm }) });
    } else states.push({ at, cells: rows.flatMap(({ cells }) => cells), status: says, leaderTerm });
  }
  return states;
}

/** A client's lane shows that it's waiting, and then the response. */
function clientStates(
  events: readonly TraceEvent[],
  client: NodeId,
  cellOfReply: LanesOptions['cellOfReply'],
): readonly LaneState[] {
  const states: LaneState[] = [{ at: 0, cells: [] }];
  for (const event of events) {
    if (!('node' in event) || event.node !== client) continue;
    const { at } = event;
    if (event.kind === 'invoke') states.push({ at, cells: [{ words: 'waits', isUnsure: true }] });
    if (event.kind !== 'return') continue;
    const shown = cellOfReply?.(event.reply);
    states.push({ at, cells: shown ? [typeof shown === 'string' ? cellOf(shown) : shown] : [] });
  }
  return states;
}

const cellOf = (words: string): SummaryCell => ({ words, hue: words });

const statusesOf = (states: readonly LaneState[]): NonNullable<Lane['statuses']> =>
  states.flatMap(({ at, status: says = '', leaderTerm }, position) =>
    says === (states[position - 1]?.status ?? '')
      ? []
      : [{ at, words: says, ...(leaderTerm !== undefined && { leaderTerm }) }],
  );

/** A step function: each value lasts until the next one. */
function stepFunction(
  states: readonly LaneState[],
  { name, legend = name.replace(/:$/, ''), max }: LevelOptions,
  time: TimeRange,
): NonNullable<Lane['level']> {
  const steps = states.flatMap(({ at, level = 0 }, position) =>
    within(time)([at, states[position + 1]?.at ?? Infinity]).flatMap((span) =>
      span.map((end) => [end, Math.min(1, level / max)] as const),
    ),
  );
  return { name: legend, hue: 4, at: steps };
}

/** Merges consecutive equal cells into bands. */
function bandsOf(
  states: readonly LaneState[],
  layers: number,
  time: TimeRange,
): readonly (LaneStateBand & { kind?: string })[] {
  const bands: (LaneStateBand & { kind?: string })[] = [];
  for (let position = 0; position < layers; position++) {
    let begins = 0;
    states.forEach(({ cells }, state) => {
      const next = states[state + 1];
      const [cell, after] = [cells[position], next?.cells[position]];
      if (next && isSame(cell, after)) return;
      if (cell)
        for (const [from, to] of within(time)([states[begins]!.at, next?.at ?? Infinity]))
          bands.push({
            ...{ from, to, isUnsure: cell.isUnsure ?? false },
            words: cell.words,
            isNewlyDurable: from > time[0] && wasUnsure(states[begins - 1]?.cells[position], cell),
            ...(layers > 1 && { layer: { nth: position, of: layers } }),
            ...(cell.hue !== undefined && { kind: cell.hue }),
          });
      begins = state + 1;
    });
  }
  return bands;
}

const wasUnsure = (before: SummaryCell | undefined, { words, isUnsure }: SummaryCell): boolean =>
  before?.words === words && before.isUnsure === true && !isUnsure;

const isSame = (one: SummaryCell | undefined, other: SummaryCell | undefined): boolean =>
  one?.words === other?.words && one?.hue === other?.hue && one?.isUnsure === other?.isUnsure;

const within =
  ([first, last]: TimeRange) =>
  ([from, to]: TimeRange): TimeRange[] =>
    to <= first || from >= last || from === to ? [] : [[Math.max(first, from), Math.min(last, to)]];

const haveSameContent = (some: readonly SummaryCell[], others: readonly SummaryCell[]): boolean =>
  some.length === others.length &&
  some.every(
    ({ words, hue }, position) => words === others[position]!.words && hue === others[position]!.hue,
  );

/** The messages between the lanes that the caller gives a label, even if they have no effect. */
function customMessages(
  { indexedTrace }: TimelineModel,
  {
    names,
    time,
    labelMessage,
    via,
  }: Pick<LanesOptions, 'names' | 'time' | 'via'> & Required<Pick<LanesOptions, 'labelMessage'>>,
): readonly LaneMessage[] {
  const { steps, index } = indexedTrace;
  return index.flights.flatMap((flight): LaneMessage[] => {
    const { message, to, end } = flight;
    const words = labelMessage(message);
    const { from, sentAt } =
      (flight.from === via &&
        messageFlightOfEvent(indexedTrace, steps[stepIndexOfEvent(steps, flight.sent)]!.start)) ||
      flight;
    if (words === undefined || !(from in names) || !(to in names)) return [];
    if (!end || end.at <= time[0] || end.at > time[1]) return [];
    const at = [Math.max(time[0], sentAt), end.at] as const;
    return [{ from: names[from]!, to: names[to]!, at, words, isLost: end.lost !== null }];
  });
}

/**
 * The requests, replies and state-changing messages between the lanes. Only one message of each broadcast is
 * labeled.
 */
function defaultMessages(
  { messages }: TimelineModel,
  names: LanesOptions['names'],
  [first, last]: TimeRange,
  hasEffect: (flight: MessageFlight) => boolean,
): readonly (TimelineMessage & { readonly isNamed: boolean })[] {
  const labeledGroups = new Set<string>();
  return messages.flatMap((arrow) => {
    const { from, to, end } = arrow.flight;
    if (!(from in names) || !(to in names) || !end || end.at <= first || end.at > last) return [];
    // The lane already shows that the receiver is down.
    if (end.lost === 'down' || (!end.lost && arrow.tone === 'tells' && !hasEffect(arrow.flight))) return [];
    const isNamed = !labeledGroups.has(arrow.labelGroup);
    labeledGroups.add(arrow.labelGroup);
    return [{ ...arrow, isNamed }];
  });
}
