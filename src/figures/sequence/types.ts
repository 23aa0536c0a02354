import type { NodeId, Time, TraceEvent } from '../../sim/index.ts';
import type { MessageFlight } from '../cluster-state.ts';
import type { ObservedStep, VisibleState } from '../../sim/trace/description.ts';

/** A run as the rows of a sequence diagram. `buildSequence` makes it, and `<SequenceDiagram>` draws it. */
export interface Sequence {
  /** The names of the columns, from left to right. */
  readonly columns: readonly string[];
  readonly legend: string | undefined;
  /** The state before the first row. */
  readonly initial: ColumnStates;
  readonly rows: readonly SequenceRow[];
  /** The index in `columns` of each node and client that is drawn. */
  readonly columnOf: ReadonlyMap<NodeId, number>;
}

/** What one figure changes about its system's description. */
export interface SequenceOptions {
  /**
   * The nodes and clients to draw, from left to right, each with its name in the header and in captions:
   * `{ ana: 'Ana', n1: 'n1' }`. Those with the same name share a column. The default is the clients, then the nodes.
   */
  readonly columns?: Readonly<Record<NodeId, string>> | undefined;
  /** Nodes and clients to leave out of the default columns. */
  readonly hidden?: readonly NodeId[] | undefined;
  /** The first and the last time to draw, in milliseconds. What happens before `from` makes up the initial state. */
  readonly from?: Time | undefined;
  readonly until?: Time | undefined;
  /**
   * What to show of a node's state. Every change in the result gets a row, so showing less gives fewer rows.
   * Undefined leaves the column as it is.
   */
  readonly state?: (standard: VisibleState, state: unknown, node: NodeId) => VisibleState | undefined;
  /** The text on a message's arrow. Undefined keeps the standard one. */
  readonly label?: (message: MessageFlight) => string | undefined;
  /**
   * Whether to draw a message. Undefined draws it if it has a visible effect. If a hidden message changes a visible
   * state, the change still gets a row.
   */
  readonly showsMessage?: ((message: MessageFlight) => boolean | undefined) | undefined;
  /** Gives a step without an arrow (such as a `timer` or an `invoke`) a row, with this text on its lifeline. */
  readonly note?: (event: TraceEvent) => string | undefined;
  /** Whether to mark the values that the description calls wrong. Each of them gets a row. */
  readonly marksWrongValues?: boolean;
  /** Replaces a row's caption. `row.caption` is the standard one, which undefined keeps. */
  readonly caption?: (row: SequenceRow) => string | undefined;
}

export interface ColumnState extends VisibleState {
  readonly status?: 'down' | 'paused' | undefined;
}

/** One state for each column. A state that doesn't change remains the same object. */
export type ColumnStates = readonly ColumnState[];

/**
 * One thing that happens: a message (or a broadcast, or equal replies) arrives or is lost, a fault occurs, or a node
 * acts by itself. A message's row is at the time of its arrival, when it has its effect, so times never go backward.
 */
export interface SequenceRow {
  /** Identifies the row within its run: the index of its first event. */
  readonly id: number;
  readonly kind: RowKind;
  /** The times of its first and last event, in milliseconds. */
  readonly at: Time;
  readonly endsAt: Time;
  /** How many events of the trace have happened when the row is complete. Seek here to show its result. */
  readonly eventCount: number;
  /** The text on its arrows, or on its lifelines. Can be empty. */
  readonly label: string;
  readonly arrows: readonly SequenceArrow[];
  /** When its messages were sent, if that's too long ago to go without saying. */
  readonly sentAt: Time | undefined;
  /** The steps that nodes take in this row. Empty if all of its messages are lost or delayed. */
  readonly steps: readonly NodeStep[];
  readonly before: ColumnStates;
  readonly after: ColumnStates;
  /** What happens and why, in whole sentences. */
  readonly caption: string;
}

/** A `local` row is a timeout, a finished disk write, or the effect of a message that isn't drawn. */
export type RowKind =
  | 'message'
  | 'local'
  | 'crash'
  | 'stop'
  | 'start'
  | 'pause'
  | 'resume'
  | 'cut'
  | 'heal'
  | 'error';

export interface SequenceArrow {
  readonly message: MessageFlight;
  /** Indexes of columns. */
  readonly from: number;
  readonly to: number;
  readonly isReply: boolean;
  /** A delayed message has a second arrow, in the row in which it arrives or is lost. */
  readonly end: 'arrived' | 'lost' | 'delayed';
}

/** An input or a fault of one node or client, with its immediate effects. */
export interface NodeStep {
  readonly node: NodeId;
  readonly event: TraceEvent;
  /** The index of `event` in the trace. Its effects are the events after it. */
  readonly index: number;
  readonly effects: readonly TraceEvent[];
  /** The message that arrives. */
  readonly message: MessageFlight | undefined;
  /** Undefined for a client and for a fault. */
  readonly observed: ObservedStep | undefined;
  /** What its column shows before and after the step: the same object, unless the step changes it. */
  readonly before: ColumnState;
  readonly after: ColumnState;
  /** Whether it gets a row even if its message isn't drawn. */
  readonly isRelevant: boolean;
  readonly wrongValue: string | undefined;
  /** When the node makes the same mistake again. Those steps aren't marked. */
  readonly repeats: readonly Time[];
}
