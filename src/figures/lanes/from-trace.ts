import type { NodeId, Time, Trace, TraceEvent } from '../../sim/index.ts';
import { spansOf } from '../../sim/trace/fault-spans.ts';
import { messagesOf, type TracedMessage } from '../../sim/trace/messages.ts';
import { bandsFrom, toCells, within } from './bands.ts';
import type { Lane, LaneCell, LaneMessage, Lanes, LaneStateBand, Role, TimeRange } from './lanes.ts';
import type { SystemDescription } from '../../sim/trace/description.ts';

interface LanesOptions {
  /** The nodes and clients that get a lane, from top to bottom, with their display names. */
  readonly names: Readonly<Record<NodeId, string>>;
  readonly time: TimeRange;
  /** Selects and labels the messages to draw; undefined hides one. A response to a client is always a reply. */
  readonly labelMessage?: (
    message: unknown,
    context: MessageContext,
  ) => string | Pick<LaneMessage, 'words' | 'isReply'> | undefined;
  /** A node that only forwards messages, such as a bus. They're drawn as coming from the original sender. */
  readonly via?: NodeId;
  /** What a client's lane shows after a response, such as the page that it displays. Undefined leaves it empty. */
  readonly cellOfReply?: (reply: unknown) => string | LaneCell | undefined;
  /** What a node's lane shows, such as the value of one key. */
  readonly cellsOfState?: (state: unknown) => string | LaneCell | readonly (string | LaneCell)[];
  /** The system's description, to show each server's role as a row of bands on top of its lane. */
  readonly roles?: SystemDescription;
}

interface MessageContext extends Pick<TracedMessage, 'from' | 'to' | 'role' | 'sentAt'> {
  /** Whether the receiver's lane changes when it arrives. */
  readonly changesLane: boolean;
}

/** What a lane shows from a given time on. */
interface LaneState {
  readonly at: Time;
  readonly cells: readonly LaneCell[];
  readonly status?: string | undefined;
  readonly role?: Role | undefined;
}

/** Builds a swimlane figure from a trace. */
export function lanesFromTrace(trace: Trace, options: LanesOptions): Lanes {
  const { names, time, cellOfReply } = options;
  const isClient = (node: NodeId) => trace.clients.includes(node);
  const statesOf = new Map(
    Object.keys(names).map((node) => {
      const events = trace.events.filter(
        (event) => 'node' in event && event.node === node && event.at <= time[1],
      );
      return [node, isClient(node) ? clientStates(events, cellOfReply) : nodeStates(events, options)];
    }),
  );
  const cellCount = Math.max(...[...statesOf.values()].flat().map(({ cells }) => cells.length));
  const spans = spansOf(trace).flatMap((span) =>
    within(time)([span.from, span.until ?? Infinity]).map((during) => ({ ...span, during })),
  );
  const lanes = [...statesOf].map(([node, states]): Lane => {
    const hasRoleRow = states.some(({ role }) => role);
    const rows = Array.from({ length: isClient(node) ? 1 : cellCount }, (_, row) =>
      bandsOf(states, ({ cells }) => cells[row], time),
    );
    if (hasRoleRow) rows.push(roleBands(states, time));
    return {
      name: names[node]!,
      bands: rows.flatMap((bands, nth) =>
        rows.length > 1 ? bands.map((band) => ({ ...band, layer: { nth, of: rows.length } })) : bands,
      ),
      statuses: statusesOf(
        states.map((state) => (hasRoleRow && state.role ? { ...state, status: '' } : state)),
      ),
      downtime: spans.flatMap((span) => (span.kind !== 'cut' && span.node === node ? [span.during] : [])),
      cuts: spans.flatMap((span) =>
        span.kind === 'cut' && span.sender === node && span.receiver in names
          ? [{ to: names[span.receiver]!, during: span.during }]
          : [],
      ),
    };
  });
  return { lanes, messages: labeledMessages(trace, lanes, options) };
}

/** @param events those of one node */
function nodeStates(
  events: readonly TraceEvent[],
  { cellsOfState, roles }: LanesOptions,
): readonly LaneState[] {
  const states: LaneState[] = [{ at: 0, cells: [] }];
  let whileUp = states[0]!;
  for (const event of events) {
    const { at, kind } = event;
    if (kind === 'crash' || kind === 'stop' || kind === 'pause')
      states.push({
        ...whileUp,
        at,
        status: kind === 'pause' ? 'paused' : undefined,
        role: undefined,
      });
    if (kind === 'resume') states.push({ ...whileUp, at });
    if (!('state' in event) || event.state === undefined) continue;
    const { role, term } = roles?.state?.(event.state, event.node, {}) ?? {};
    const status = role === 'leader' && term !== undefined ? `leader, term ${term}` : role;
    const cells = cellsOfState?.(event.state) ?? [];
    whileUp = { at, cells: [cells].flat().flatMap(toCells), status, role };
    states.push(whileUp);
  }
  return states;
}

/** A client's lane shows that it's waiting, and then the response. @param events those of one client */
const clientStates = (
  events: readonly TraceEvent[],
  cellOfReply: LanesOptions['cellOfReply'],
): readonly LaneState[] =>
  events.flatMap((event): LaneState[] => {
    const { at } = event;
    if (event.kind === 'invoke') return [{ at, cells: [{ words: 'waits', isPending: true }] }];
    return event.kind === 'return' ? [{ at, cells: toCells(cellOfReply?.(event.reply)) }] : [];
  });

const statusesOf = (states: readonly LaneState[]): NonNullable<Lane['statuses']> =>
  states.flatMap(({ at, status = '', role }, position) =>
    status === (states[position - 1]?.status ?? '') ? [] : [{ at, words: status, role }],
  );

const bandsOf = (
  states: readonly LaneState[],
  cellOf: (state: LaneState) => LaneCell | undefined,
  time: TimeRange,
): readonly LaneStateBand[] =>
  bandsFrom(
    time,
    states.map((state) => [state.at, cellOf(state)]),
  );

/** A server's roles. A brief period as follower or candidate is left out, because its word wouldn't fit. */
const roleBands = (states: readonly LaneState[], time: TimeRange) =>
  bandsOf(states, ({ role, status }) => role && { words: status || role, tone: role }, time).filter(
    ({ from, to, tone }) => tone === 'leader' || to - from > (time[1] - time[0]) / 5,
  );

/** The messages between the lanes that the caller gives a label. */
function labeledMessages(
  trace: Trace,
  lanes: readonly Lane[],
  { names, time, labelMessage, via }: LanesOptions,
): readonly LaneMessage[] {
  if (!labelMessage) return [];
  const messages = messagesOf(trace);
  /** The message that `via` was handling when it sent this one. */
  const originOf = ({ sent }: TracedMessage) => {
    const input = trace.events.findLast(
      ({ kind }, index) => index < sent && (kind === 'deliver' || kind === 'timer'),
    );
    return input?.kind === 'deliver' ? messages.get(input.id) : undefined;
  };
  return [...messages.values()].flatMap((traced): LaneMessage[] => {
    const {
      message,
      to,
      role,
      ends: [end],
    } = traced;
    if (!end || end.at <= time[0] || end.at > time[1]) return [];
    const { from, sentAt } = (traced.from === via && originOf(traced)) || traced;
    const receiver = lanes.find(({ name }) => name === names[to]);
    if (!receiver || !(from in names)) return [];
    const isLost = end.lost !== null;
    const changesLane = !isLost && receiver.bands.some((band) => band.from === end.at);
    const label = labelMessage(message, { from, to, role, sentAt, changesLane });
    if (label === undefined) return [];
    return [
      {
        from: names[from]!,
        to: receiver.name,
        at: [Math.max(time[0], sentAt), end.at],
        isLost,
        isReply: role === 'reply',
        ...(typeof label === 'string' ? { words: label } : label),
      },
    ];
  });
}
