import type { Append, Disk, NodeId, Persist, Program } from '../program.ts';

/** A node between two steps. */
export interface LocalState<State = unknown> {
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

/** Faults that are limited, because there would be no end to the ways in which they can happen. */
export interface Faults {
  /** How many packets the network can still copy. */
  readonly copies: number;
  /** How often each node can still crash. It starts again at once. */
  readonly crashes: Readonly<Record<NodeId, number>>;
  /** How often each timer can still fire early, by `node timer`. */
  readonly timeouts: Readonly<Record<string, number>>;
}

/** The whole world at one moment. It has no time: a timer fires when somebody lets it. */
export interface GlobalState<States = Readonly<Record<NodeId, unknown>>, Message = unknown> {
  readonly nodes: { readonly [Node in keyof States]: LocalState<States[Node]> };
  /** What is under way, in the order in which it was sent. */
  readonly packets: readonly Packet<Message>[];
  readonly left: Faults;
  /** What has happened before, as far as the goal depends on it. */
  readonly past: unknown;
}

/** One thing that a network, a clock or a power supply can do. */
export type ModelAction<Message = unknown> =
  /** With `effects`, the node crashes after so many of the effects of this message. */
  | { readonly kind: 'deliver'; readonly packet: Packet<Message>; readonly effects?: number }
  | { readonly kind: 'lose' | 'copy'; readonly packet: Packet<Message> }
  | { readonly kind: 'crash'; readonly node: NodeId }
  | { readonly kind: 'timeout'; readonly node: NodeId; readonly timer: string };

/** A world in which every order can be tried. */
export interface ModelSpec<States = Readonly<Record<NodeId, unknown>>, Message = unknown> {
  readonly nodes: { readonly [Node in keyof States]: Program<States[Node], Message> };
  /** Whether the network can lose packets. A search needs it only to tell that nobody waits any more. */
  readonly isLossy?: boolean;
  readonly faults?: Partial<Faults>;
  /** Whether a node can also crash between two effects. */
  readonly isTorn?: boolean;
  /** What has happened before the first move, such as a timer that fired. */
  readonly opening?: readonly ModelAction<Message>[];
  /** When nothing is under way, the timers of these nodes fire, until somebody sends something. */
  readonly impatient?: readonly (keyof States & NodeId)[];
  /** Packets that nobody sends, because they would change nothing. */
  isSilent?(packet: Packet<Message>): boolean;
  readonly past?: {
    readonly start: unknown;
    add(past: unknown, nodes: GlobalState<States, Message>['nodes']): unknown;
  };
  /** What went wrong, in a word, or null. Once it has, it remains so. */
  broken(situation: GlobalState<States, Message>): string | null;
}
