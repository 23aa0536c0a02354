import type { PartialFaults } from '../faults.ts';
import type { Intervention, Script } from '../intervention.ts';
import type { NodeId, Program } from '../program.ts';
import type { Time } from '../time.ts';
import type { Trace } from '../trace/trace.ts';
import type { ClientOptions } from './clients.ts';

export interface WorldOptions<State, Message, Command, Reply> {
  /** Determines every random choice. The same seed, programs and script give the same run, event by event. */
  readonly seed: number;
  readonly nodes: Readonly<Record<NodeId, Program<State, Message, Command, Reply>>>;
  readonly clients?: ClientOptions<Reply>;
  readonly faults?: PartialFaults;
  /**
   * Whether `duplicate` works for any message that was ever sent. Its copy arrives `after` ms from now, even if the
   * link is cut, because it counts as having been in the network all along.
   */
  readonly retainsMessages?: boolean;
  readonly script?: Script<Command | string>;
  /**
   * Parses a client command, as written in a scenario.
   *
   * @throws Error if the text isn't a valid command
   */
  readonly readCommand?: (text: string) => Command;
  /**
   * Whether to record a trace, or its maximum number of events. The default is 200,000. With `clients`, it
   * holds only requests and responses, which is enough to check linearizability and much smaller.
   */
  readonly trace?: boolean | number | 'clients';
  /**
   * Whether to reject data that isn't plain, and to freeze states and messages so that mutating them fails.
   * On by default. A run is about twice as fast without.
   */
  readonly checks?: boolean;
}

/** A running simulation: nodes, clients and a network in virtual time. */
export interface World<State = unknown, Command = unknown> {
  readonly now: Time;
  /** How many events have happened: inputs of nodes, deliveries, and interventions of the script. */
  readonly events: number;
  /** How many messages, requests and replies have arrived. */
  readonly delivered: number;
  /** How many events the trace holds so far. One event of the world can add several, such as a delivery and the effects that follow. */
  readonly recorded: number;
  readonly nodes: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** How many messages have been sent on a link, which is the `nth` of the last one. */
  sent(from: NodeId, to: NodeId): number;
  /** The current state of a node. While the node is down: its last state. */
  state(node: NodeId): State;
  status(node: NodeId): 'up' | 'paused' | 'down';
  /** A live view of a node: each read gives the current value. It is for code that looks at the node after every event. */
  view(node: NodeId): NodeView<State>;
  /**
   * Runs the next event. Returns false if there is none.
   *
   * @throws WorldError if a program throws or returns something invalid
   */
  step(): boolean;
  /**
   * Runs events. Returns the message from `stopIf`, if that ended the run.
   *
   * @throws WorldError if a program throws or returns something invalid, or if the budget is exceeded
   */
  run(options?: RunOptions): string | undefined;
  /**
   * Applies an intervention now, and adds it to the script.
   *
   * @throws WorldError if it names something that doesn't exist
   */
  do(intervention: Intervention<Command | string>): void;
  trace(): Trace;
}

export interface NodeView<State = unknown> {
  readonly state: State;
  readonly status: 'up' | 'paused' | 'down';
  /** How many times the node has started. Each start resets its memory. */
  readonly starts: number;
}

export interface RunOptions {
  /** Runs all events up to and including this time. Without it, the run continues until there are no more events. */
  readonly until?: Time;
  /** The maximum number of events before `run` throws. The default is 100,000. */
  readonly budget?: number;
  /** Called after every event. Returning a message ends the run. */
  readonly stopIf?: () => string | undefined;
}
