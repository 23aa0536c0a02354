import type { ClientRequest } from '../request.ts';

/** A log without gaps: entry n is at index n - 1. */
export type QuorumLog<Command> = readonly ClientRequest<Command>[];

export type QuorumMessage =
  /** From the leader: these entries come after position `start`, and every entry up to `commit` is committed. */
  | {
      readonly kind: 'store';
      readonly term: number;
      readonly start: number;
      readonly entries: QuorumLog<string>;
      readonly commit: number;
    }
  /** To the leader: the sender has stored the log up to `position`. */
  | { readonly kind: 'stored'; readonly term: number; readonly position: number }
  /** From a member whose election timer has expired: it proposes to lead in this term. */
  | { readonly kind: 'prepare'; readonly term: number }
  /**
   * To that candidate: the sender now ignores earlier terms. Includes its log, and the term of the leader
   * that the log came from.
   */
  | {
      readonly kind: 'promise';
      readonly term: number;
      readonly logTerm: number;
      readonly log: QuorumLog<string>;
    };
