import * as v from 'valibot';
import type { NodeId } from '../../sim/index.ts';

/** The messages that a Raft lab server receives. */
export type ServerInboundMessage =
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: unknown }
  | {
      readonly kind: 'request';
      readonly client: NodeId;
      readonly request: number;
      readonly command: string;
    }
  | { readonly kind: 'status' }
  /** An isolated server drops all messages to and from the other servers. Clients still reach it. */
  | { readonly kind: 'isolate'; readonly isIsolated: boolean }
  /** Subscribes the sender to all log entries after this position. */
  | { readonly kind: 'follow'; readonly after: number };

/** The messages that a server sends to clients and subscribers. */
export type ServerToClientMessage =
  | {
      readonly kind: 'reply';
      readonly client: NodeId;
      readonly request: number;
      readonly reply: RaftServerReply;
    }
  | ({ readonly kind: 'status' } & RaftServerStatus)
  | { readonly kind: 'texts'; readonly after: number; readonly texts: readonly string[] };

/** The reply to a client request, from either the course's Raft or `raft/raft-node`. */
export type RaftServerReply =
  | { readonly kind: 'done'; readonly output: unknown }
  | { readonly kind: 'not-leader'; readonly leader: NodeId | null }
  | { readonly kind: 'refused'; readonly why: string };

export interface RaftServerStatus {
  readonly isLeader: boolean;
  readonly isIsolated: boolean;
  readonly term: number;
  /** The number of entries in its state machine. */
  readonly length: number;
  readonly store?: v.InferOutput<typeof storeSchema> | undefined;
}

/** The state machine of `raft/from-scratch`, which is a key-value store instead of a text log. */
const storeSchema = v.object({
  values: v.pipe(v.array(v.tuple([v.string(), v.number()])), v.readonly()),
  /** The index of the last applied entry. */
  applied: v.number(),
  /** The last index of the latest snapshot that this process has restored, or 0. */
  restored: v.number(),
});

/** What a server process sends to its sandbox, where the host and the Raft program run. */
export type HostInput =
  /** The first input, with the contents of the storage file. */
  | {
      readonly kind: 'start';
      readonly self: NodeId;
      readonly nodes: readonly NodeId[];
      readonly disk: string;
    }
  | Extract<ServerInboundMessage, { readonly kind: 'message' | 'request' }>
  | { readonly kind: 'timer'; readonly timer: number };

/** The I/O that the sandboxed host asks the server process to perform. */
export const hostOutputSchema = v.variant('kind', [
  v.object({ kind: v.literal('send'), to: v.string(), message: v.unknown() }),
  v.object({
    kind: v.literal('reply'),
    client: v.string(),
    request: v.number(),
    reply: v.looseObject({ kind: v.string() }),
  }),
  v.object({ kind: v.literal('setTimer'), timer: v.number(), ms: v.number() }),
  v.object({ kind: v.literal('cancelTimer'), timer: v.number() }),
  /** Writes to the storage file. See `DurableFile`. */
  v.object({ kind: v.picklist(['append', 'replace']), text: v.string() }),
  /** `texts` contains only the entries that were added since the previous `state` output. */
  v.object({
    kind: v.literal('state'),
    isLeader: v.boolean(),
    term: v.number(),
    texts: v.pipe(v.array(v.string()), v.readonly()),
    store: v.optional(storeSchema),
  }),
  /** A line that the learner logged, or the error that ends the server. */
  v.object({ kind: v.picklist(['log', 'error']), text: v.string() }),
]);

export type HostOutput = v.InferOutput<typeof hostOutputSchema>;
