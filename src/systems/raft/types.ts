import type { NodeId } from '../../sim/index.ts';

/**
 * The types of Raft, with the names of Figure 2 of the paper (Ongaro, Ousterhout, In Search of an Understandable
 * Consensus Algorithm, extended version). All of them are plain, read-only data that JSON can represent.
 */

/** 0 before the first election. Each election starts a new term. A term has no fixed length, and at most one leader. */
export type Term = number;

/** The first entry of a log has index 1. Index 0, with term 0, is the position before it. */
export type LogIndex = number;

/** An entry of a log: the term of the leader that created it, and its content. */
export type Entry<Command> = { readonly term: Term } & EntryContent<Command>;

export type EntryContent<Command> =
  /** A client's command. A retry has the same client and request number. */
  | {
      readonly kind: 'command';
      readonly client: NodeId;
      readonly request: number;
      readonly command: Command;
    }
  /**
   * The first entry of each new leader. Until an entry from its own term is committed, a leader cannot commit any from
   * earlier terms (§8).
   */
  | { readonly kind: 'no-op' }
  /**
   * The members from this entry on. A configuration applies as soon as it is in the log, committed or not (dissertation
   * §4.1).
   */
  | {
      readonly kind: 'configuration';
      readonly members: readonly NodeId[];
      /** The admin request, which gets its response when the entry is committed. */
      readonly client: NodeId;
      readonly request: number;
    };

/** A position in a log and the term of its entry, which a consistency check compares. */
export interface Position {
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * The entries after a position: the entry at index `base.index + n` is `entries[n - 1]`. Without a snapshot, `base`
 * is { 0, 0 }.
 */
export interface Log<Command> {
  readonly base: Position;
  readonly entries: readonly Entry<Command>[];
}

/** The state after the entries up to `last`. It replaces these entries (§7). */
export interface RaftSnapshot<State> {
  readonly last: Position;
  readonly members: readonly NodeId[];
  readonly machine: State;
  readonly sessions: Sessions;
}

/**
 * Each client's last response, starting with the client that has been inactive longest. The sessions are part
 * of the replicated state (§8, dissertation §6.3).
 */
export type Sessions = readonly RaftClientSession[];

export interface RaftClientSession {
  readonly client: NodeId;
  readonly request: number;
  readonly output: unknown;
}

/** The current role of a server. Only a candidate has votes, and only a leader has `nextIndex` and `matchIndex`. */
export type RaftRole =
  | { readonly kind: 'follower'; readonly leader: NodeId | null }
  /** Collects pre-votes, and increases its term only if it gets a majority (dissertation §9.6). */
  | { readonly kind: 'pre-candidate'; readonly votes: readonly NodeId[] }
  | { readonly kind: 'candidate'; readonly votes: readonly NodeId[] }
  | Leader;

export interface Leader {
  readonly kind: 'leader';
  /** For each other member, the index of the next entry to send to it. */
  readonly nextIndex: Readonly<Record<NodeId, LogIndex>>;
  /** For each other member, the index up to which its log is known to match the leader's. */
  readonly matchIndex: Readonly<Record<NodeId, LogIndex>>;
  /**
   * The current heartbeat round, from 1 in each term. Replies echo it, which shows whether they were sent
   * after a read arrived (§8, dissertation §6.4).
   */
  readonly round: number;
  /** For each other member, the latest round that it acknowledged in this term. */
  readonly ackedRound: Readonly<Record<NodeId, number>>;
  /**
   * A majority must acknowledge a later round than this for the next quorum check to pass (dissertation
   * §6.2). It's the round at the last check, or -1 if the next check has already passed.
   */
  readonly checkedRound: number;
  /** Reads that wait until a majority has acknowledged `round` and the state machine has reached `index`. */
  readonly reads: readonly PendingRead[];
  /** The leadership transfer in progress, during which the leader accepts no requests. */
  readonly transfer: LeadershipTransfer | null;
}

/** An admin request to transfer leadership to the member `to`. */
export interface LeadershipTransfer {
  readonly client: NodeId;
  readonly request: number;
  readonly to: NodeId;
}

export interface PendingRead {
  readonly client: NodeId;
  readonly request: number;
  readonly command: unknown;
  /** Set if this is a membership request that changes nothing: the members when it arrived, which are its result. */
  readonly members?: readonly NodeId[];
  readonly index: LogIndex;
  readonly round: number;
}

/** The complete state of a server. */
export interface Server<State, Command> {
  readonly self: NodeId;
  // Persistent: written to stable storage before the server replies.
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly log: Log<Command>;
  readonly snapshot: RaftSnapshot<State> | null;
  // Volatile: lost in a crash.
  readonly role: RaftRole;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly machine: State;
  readonly sessions: Sessions;
  /** The members in the latest configuration of the log or the snapshot. */
  readonly members: readonly NodeId[];
  /** The members until the log or the snapshot contains a configuration. */
  readonly initialMembers: readonly NodeId[];
  /**
   * When the server last received a message from a leader, by its own clock. It grants no pre-vote within the
   * minimum election timeout after that (dissertation §4.2.3).
   */
  readonly lastContact: number | null;
}

/** The messages between servers. The envelope names the sender, and `term` is the sender's term. */
export type Message<State, Command> =
  | ({ readonly kind: 'RequestVote' } & VoteRequest)
  | ({ readonly kind: 'PreVote' } & VoteRequest)
  | VoteReply
  | AppendEntries<Command>
  | AppendEntriesReply
  | InstallSnapshot<State>
  | {
      readonly kind: 'InstallSnapshotReply';
      readonly term: Term;
      readonly matchIndex: LogIndex;
      readonly round: number;
    }
  /** Makes the target of a leadership transfer start an election immediately (dissertation §3.10). */
  | { readonly kind: 'TimeoutNow'; readonly term: Term };

/** What a candidate tells the voters about itself. */
export interface VoteRequest {
  /** In a `PreVote`: the proposed term. */
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

export interface VoteReply {
  readonly kind: 'RequestVoteReply' | 'PreVoteReply';
  readonly term: Term;
  readonly voteGranted: boolean;
}

export interface AppendEntries<Command> {
  readonly kind: 'AppendEntries';
  readonly term: Term;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry<Command>[];
  readonly leaderCommit: LogIndex;
  readonly round: number;
}

export type AppendEntriesReply = {
  readonly kind: 'AppendEntriesReply';
  readonly term: Term;
  /** The round of the request, or 0 if the request was from an earlier term. */
  readonly round: number;
} & (
  | { readonly success: true; readonly matchIndex: LogIndex }
  /** Where the logs conflict, so that the leader can go back one term at a time (§5.3, end). */
  | { readonly success: false; readonly conflict: Conflict }
);

/**
 * `term` is the term of the follower's entry at `prevLogIndex`, and `index` is the follower's first entry of that term.
 * If the follower has no entry there, `term` is null, and `index` is one higher than its last index.
 */
export interface Conflict {
  readonly term: Term | null;
  readonly index: LogIndex;
}

export interface InstallSnapshot<State> {
  readonly kind: 'InstallSnapshot';
  readonly term: Term;
  readonly snapshot: RaftSnapshot<State>;
  readonly round: number;
}

/** The reply to a client. */
export type Reply<Output = unknown> =
  | { readonly kind: 'done'; readonly output: Output }
  | { readonly kind: 'not-leader'; readonly leader: NodeId | null }
  /** The request was rejected, and retrying it at another server won't help. */
  | { readonly kind: 'refused'; readonly why: string };

/**
 * An administrator's commands, which the cluster handles itself instead of passing them to the state machine.
 */
export type AdminCommand =
  | { readonly kind: 'add-server'; readonly server: NodeId }
  | { readonly kind: 'remove-server'; readonly server: NodeId }
  | { readonly kind: 'transfer-leadership'; readonly server: NodeId }
  | { readonly kind: 'take-snapshot' };
