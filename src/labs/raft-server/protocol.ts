import * as v from 'valibot';
import type { NodeId } from '../../sim/index.ts';

/** What a server of the lab is sent. */
export type ToServer =
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: unknown }
  | {
      readonly kind: 'request';
      readonly client: NodeId;
      readonly request: number;
      readonly command: string;
    }
  | { readonly kind: 'status' }
  /** From now on, the sender gets all texts of the log after this position. */
  | { readonly kind: 'follow'; readonly after: number };

/** What a server answers. */
export type FromServer =
  | { readonly kind: 'reply'; readonly client: NodeId; readonly request: number; readonly reply: Reply }
  | ({ readonly kind: 'status' } & Status)
  | { readonly kind: 'texts'; readonly after: number; readonly texts: readonly string[] };

/** The course’s servers and those of `raft/raft-node` give the same answers. */
export type Reply =
  | { readonly kind: 'done'; readonly output: unknown }
  | { readonly kind: 'not-leader'; readonly leader: NodeId | null }
  | { readonly kind: 'refused'; readonly why: string };

export interface Status {
  readonly leads: boolean;
  readonly term: number;
  /** How many texts its log holds. */
  readonly length: number;
}

/** What the process of a server hands over to its sandbox, where the host and its program run. */
export type HostInput =
  /** The first one, with the text of the disk. */
  | {
      readonly kind: 'start';
      readonly self: NodeId;
      readonly nodes: readonly NodeId[];
      readonly disk: string;
    }
  | Extract<ToServer, { readonly kind: 'message' | 'request' }>
  | { readonly kind: 'timer'; readonly timer: number };

/** What the host wants from that process. */
export const hostOutput = v.variant('kind', [
  v.object({ kind: v.literal('send'), to: v.string(), message: v.unknown() }),
  v.object({
    kind: v.literal('reply'),
    client: v.string(),
    request: v.number(),
    reply: v.looseObject({ kind: v.string() }),
  }),
  v.object({ kind: v.literal('setTimer'), timer: v.number(), ms: v.number() }),
  v.object({ kind: v.literal('cancelTimer'), timer: v.number() }),
  /** Changes the file of the disk, see `File`. */
  v.object({ kind: v.picklist(['append', 'replace']), text: v.string() }),
  /** With the texts that the log has got since the last time. */
  v.object({
    kind: v.literal('state'),
    leads: v.boolean(),
    term: v.number(),
    texts: v.pipe(v.array(v.string()), v.readonly()),
  }),
]);

export type HostOutput = v.InferOutput<typeof hostOutput>;
