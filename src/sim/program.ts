import type { Duration, Time } from './time.ts';

/** The name of a node, such as `n1`. Clients have names of the same kind. */
export type NodeId = string;

/**
 * What a node runs: a pure function that takes a state and an input, and returns the next state and a list of effects. It has no clock, no
 * random numbers and no network of its own; the world provides them. States, messages, commands and replies are plain, JSON-safe data.
 */
export interface Program<State, Message, Command = unknown, Reply = unknown> {
  /** The state before the first input, and again after each crash: a crash erases the node's memory. */
  init(self: NodeId, nodes: readonly NodeId[]): State;
  step(state: State, input: Input<Message, Command>): StepResult<State, Message, Reply>;
}

export interface StepResult<State, Message, Reply = unknown> {
  readonly state: State;
  /**
   * The effects to execute, in order. The node can crash between any two, and then the later ones never
   * happen. So an acknowledgment must come after the write that it acknowledges.
   */
  readonly effects: readonly Effect<Message, Reply>[];
}

/** Everything that can happen to a node. */
export type Input<Message, Command = unknown> =
  | StartInput
  | MessageInput<Message>
  | TimerInput
  | Request<Command>;

interface InputBase {
  /** The node's own clock, in milliseconds. With clock skew it differs from the clocks of other nodes. */
  readonly clock: Time;
}

/** The node starts: the first time with an empty disk, and after a crash with what its disk kept. */
export interface StartInput extends InputBase {
  readonly kind: 'start';
  readonly disk: Disk;
}

/** What was written, by key. A key to which records were appended holds a list of them. */
export type Disk = Readonly<Record<string, unknown>>;

export interface MessageInput<Message> extends InputBase {
  readonly kind: 'message';
  readonly from: NodeId;
  readonly message: Message;
}

export interface TimerInput extends InputBase {
  readonly kind: 'timer';
  readonly timer: string;
}

/** A client request. A retry has the same `request` ID. */
export interface Request<Command> extends InputBase {
  readonly kind: 'request';
  readonly client: NodeId;
  readonly request: number;
  readonly command: Command;
}

/** The side effects that a program can return for the simulator to execute. */
export type Effect<Message, Reply = unknown> =
  | SendEffect<Message>
  | Persist
  | Append
  | SyncEffect
  | ApplyEffect
  | SetTimer
  | CancelTimerEffect
  | ReplyEffect<Reply>
  | NoteEffect;

export interface SendEffect<Message> {
  readonly kind: 'send';
  readonly to: NodeId;
  readonly message: Message;
}

/** Writes a value under a key, and replaces the previous value. */
export interface Persist {
  readonly kind: 'persist';
  readonly key: string;
  readonly value: unknown;
  /** With `false`, the write waits in a cache until the next synced write or `sync`. A crash may lose it. */
  readonly sync?: boolean;
}

/** Adds a record to the list under a key. */
export interface Append {
  readonly kind: 'append';
  readonly key: string;
  readonly record: unknown;
  readonly sync?: boolean;
}

/** Makes all earlier writes survive a crash. */
export interface SyncEffect {
  readonly kind: 'sync';
}

/** Records in the trace that the node's state machine applied the log entry at this position. */
export interface ApplyEffect {
  readonly kind: 'apply';
  readonly position: number;
  readonly command: unknown;
}

/** Starts a timer, or restarts it if it is already running. It fires once. */
export interface SetTimer {
  readonly kind: 'setTimer';
  readonly timer: string;
  readonly after: Duration;
}

export interface CancelTimerEffect {
  readonly kind: 'cancelTimer';
  readonly timer: string;
}

export interface ReplyEffect<Reply> {
  readonly kind: 'reply';
  readonly client: NodeId;
  readonly request: number;
  readonly reply: Reply;
}

/** Adds an explanatory note to the trace. */
export interface NoteEffect {
  readonly kind: 'note';
  readonly text: string;
}
