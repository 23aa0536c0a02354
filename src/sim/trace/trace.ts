import type { Intervention, Script } from '../intervention.ts';
import type { Disk, NodeId } from '../program.ts';
import type { Time } from '../time.ts';

/**
 * Everything that happened in a run, in order, as plain data. Diagrams, transcripts, checkers and golden
 * files all use it.
 */
export interface Trace {
  readonly version: typeof traceVersion;
  readonly seed: number;
  readonly nodes: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** All interventions, by script and by hand. With the same seed and programs, this script repeats the run. */
  readonly script: Script;
  readonly events: readonly TraceEvent[];
  /** How many events the trace left out because it was full. */
  readonly omitted: number;
}

export const traceVersion = 1;

/** The most nodes and clients that a diagram can show. */
export const maxParticipants = 50;

/**
 * The effects of a step follow its input (`start`, `deliver` or `timer`). `state` is the node's state after the input, and is present only
 * if the step changed it. If the step waits for a disk sync, the `synced` event carries the state instead, and the
 * remaining effects follow that event. The trace shares
 * states with the run instead of copying them, because they never change.
 */
export type TraceEvent =
  | (NodeEvent & { readonly at: Time; readonly node: NodeId })
  | { readonly at: Time; readonly kind: 'settings'; readonly change: Intervention };

type NodeEvent =
  | { readonly kind: 'start'; readonly disk: Disk; readonly state: unknown }
  | ({ readonly kind: 'deliver'; readonly from: NodeId; readonly id: number } & StateChange)
  | ({ readonly kind: 'timer'; readonly timer: string } & StateChange)
  | ({ readonly kind: 'synced' } & StateChange)
  // Effects of a step
  | ({ readonly kind: 'send' } & SentMessage)
  | ({ readonly kind: 'write'; readonly key: string; readonly value: unknown } & WriteMode)
  | { readonly kind: 'sync' }
  /** The node waits for its disk, and handles nothing until `synced`. Then the rest of the step follows. */
  | { readonly kind: 'syncing'; readonly until: Time }
  | { readonly kind: 'apply'; readonly position: number; readonly command: unknown }
  | { readonly kind: 'set-timer'; readonly timer: string; readonly due: Time }
  | { readonly kind: 'cancel-timer'; readonly timer: string }
  | { readonly kind: 'note'; readonly text: string }
  // The network. `node` is the sender; `id` names the message of the `send`.
  | { readonly kind: 'lose'; readonly to: NodeId; readonly id: number; readonly reason: LossReason }
  | { readonly kind: 'duplicate'; readonly to: NodeId; readonly id: number; readonly after: Time }
  | { readonly kind: 'delay'; readonly to: NodeId; readonly id: number; readonly by: Time }
  // Clients. `node` is the client.
  | { readonly kind: 'invoke'; readonly request: number; readonly to: NodeId; readonly command: unknown }
  | { readonly kind: 'return'; readonly request: number; readonly from: NodeId; readonly reply: unknown }
  | { readonly kind: 'retry'; readonly request: number; readonly to: NodeId }
  // Interventions
  | {
      readonly kind: 'crash';
      readonly effects: EffectsDoneBeforeCrash | null;
      readonly lost: readonly string[];
    }
  | { readonly kind: 'stop' | 'pause' | 'resume' }
  /** One direction: no message passes from `node` to `to`, until a `heal` with the same names. */
  | { readonly kind: 'cut' | 'heal'; readonly to: NodeId }
  /** A `WorldError`, with its message. The run ends here. */
  | {
      readonly kind: 'error';
      readonly message: string;
      /** The run stopped at a function that the learner hasn't implemented yet. */
      readonly isUnfinished?: true;
    };

interface StateChange {
  readonly state?: unknown;
}

interface SentMessage {
  readonly to: NodeId;
  /** Unique in the run, except that a duplicate has the id of the original message. */
  readonly id: number;
  /** The number of the message on the link from `node` to `to`. The first is 1. */
  readonly nth: number;
  readonly role: MessageRole;
  readonly message: unknown;
  /** The number of the client's request that this message sends or answers. 0 between nodes. */
  readonly request: number;
}

/** Between nodes, from a client to a node, or from a node to a client. */
export type MessageRole = 'message' | 'request' | 'reply';

interface WriteMode {
  readonly append: boolean;
  readonly synced: boolean;
}

/** Lost by chance or by the script, on a cut link, or because the receiver was down. */
export type LossReason = 'loss' | 'cut' | 'down';

/** For a crash within a step: how many of its effects were executed. */
export interface EffectsDoneBeforeCrash {
  readonly done: number;
  readonly total: number;
}
