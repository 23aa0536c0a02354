import type { Append, Disk, NodeId, Persist, Program } from '../program.ts';

/** A node between two steps. */
export interface NodeLocalState<State = unknown> {
  readonly state: State;
  readonly disk: Disk;
  /** Writes that a crash would lose. */
  readonly unsynced: readonly (Persist | Append)[];
  /** The timers that are set, by name. */
  readonly timers: readonly string[];
}

export interface Packet<Message = unknown> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** How many more faults can happen. Without these bounds, the state space would be infinite. */
export interface FaultBudget {
  /** How many more packets the network can duplicate. */
  readonly copies: number;
  /** How many more times each node can crash. It restarts immediately. */
  readonly crashes: Readonly<Record<NodeId, number>>;
  /** How often each timer can still fire early, by `node timer`. */
  readonly timeouts: Readonly<Record<string, number>>;
}

/** The state of all nodes and the network. There's no clock: a timer firing is an action like any other. */
export interface GlobalState<States = Readonly<Record<NodeId, unknown>>, Message = unknown> {
  readonly nodes: { readonly [Node in keyof States]: NodeLocalState<States[Node]> };
  /** The packets in flight, in the order in which they were sent. */
  readonly packets: readonly Packet<Message>[];
  readonly faultBudget: FaultBudget;
  /** A history variable: whatever the invariant needs to know about earlier states. */
  readonly history: unknown;
}

/** A transition: a delivery, a network fault, a crash or a timeout. */
export type ModelAction<Message = unknown> =
  /** With `effects`, the receiver crashes after executing that many effects. */
  | { readonly kind: 'deliver'; readonly packet: Packet<Message>; readonly effects?: number }
  | { readonly kind: 'lose' | 'copy'; readonly packet: Packet<Message> }
  | { readonly kind: 'crash'; readonly node: NodeId }
  | { readonly kind: 'timeout'; readonly node: NodeId; readonly timer: string };

/** A bounded model: its nodes, allowed faults and invariant. */
export interface ModelSpec<States = Readonly<Record<NodeId, unknown>>, Message = unknown> {
  readonly nodes: { readonly [Node in keyof States]: Program<States[Node], Message> };
  /**
   * Whether the network can lose packets. Loss looks like an endless delay, so it matters only to checks on
   * terminal states.
   */
  readonly isLossy?: boolean;
  readonly faults?: Partial<FaultBudget>;
  /** Whether a node can also crash between two effects. */
  readonly canCrashMidStep?: boolean;
  /** Actions that are applied to produce the initial state, such as a first timeout. */
  readonly initialActions?: readonly ModelAction<Message>[];
  /** Whenever no packet is in flight, these nodes' timers fire automatically until one sends something. */
  readonly idleTimeoutNodes?: readonly (keyof States & NodeId)[];
  /** Selects packets to drop when they're sent, because they'd change nothing. */
  isIgnored?(packet: Packet<Message>): boolean;
  readonly history?: {
    readonly start: unknown;
    add(history: unknown, nodes: GlobalState<States, Message>['nodes']): unknown;
  };
  /** The invariant: describes the violation, or returns null. Once violated, it must stay violated. */
  violation(state: GlobalState<States, Message>): string | null;
}
