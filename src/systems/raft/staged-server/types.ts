/** The types that the stages share. They're compatible with those of the chapter's earlier exercises. */

export interface Entry {
  term: number;
  /** A client's request, as `serialize` returns it. A new leader's no-op can have any text. */
  command: string;
}

/** What the leader knows about one follower's log. */
export interface Progress {
  nextIndex: number;
  matchIndex: number;
}

/** A server's state. Handlers change it in place. */
export interface Server {
  id: string;
  /** All servers of the cluster, including this one. */
  members: string[];
  /** The other servers. */
  peers: string[];
  role: 'follower' | 'candidate' | 'leader';
  /** The leader that this server follows in `currentTerm`, or null. */
  leader: string | null;
  currentTerm: number;
  votedFor: string | null;
  /** Belongs to `startElection` and `handleRequestVoteReply`. */
  votes: Set<string>;
  /** Indexes start at 1: the entry at index n is `log[n - 1]`. */
  log: Entry[];
  /** The end of the log when the current event arrived. They're updated for you. */
  lastLogIndex: number;
  lastLogTerm: number;
  commitIndex: number;
  lastApplied: number;
  /** By follower. It has a meaning only while this server is the leader. */
  progress: Map<string, Progress>;
}

export interface RequestVote {
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface RequestVoteReply {
  term: number;
  voteGranted: boolean;
}

export interface AppendEntries {
  term: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
}

export type AppendEntriesReply =
  | { term: number; success: true; matchIndex: number }
  | { term: number; success: false; conflictTerm: number | null; conflictIndex: number };

export interface ClientRequest {
  clientId: string;
  /** A retry has the same sequence number. */
  seq: number;
  /** For the state machine, such as `add x 5` or `get x`. */
  command: string;
}

/** What a client is told about its request. Pass it on as it is. */
export type Result = { kind: 'done'; output: unknown } | { kind: 'refused'; why: string };

/** How a handler reaches everything outside the server's state. */
export interface Io {
  sendRequestVote(to: string, request: RequestVote): void;
  sendAppendEntries(to: string, request: AppendEntries): void;
  /** The timer then fires once, after 150 to 300 ms, unless it's reset again. */
  resetElectionTimer(): void;
  /** The timer then fires once, after 50 ms, unless it's reset again. */
  resetHeartbeatTimer(): void;
  /** Passes a request to the state machine, whose client sessions skip a duplicate and return its saved result. */
  execute(request: ClientRequest): Result;
  respond(request: ClientRequest, result: Result): void;
  /** Tells the client to try `leader`, or any other server if that's null. */
  redirect(request: ClientRequest, leader: string | null): void;
}

/** One write to the server's write-ahead log. */
export type WalRecord =
  | { kind: 'termAndVote'; currentTerm: number; votedFor: string | null }
  | { kind: 'append'; entries: Entry[] }
  /** Deletes the entry at `index`, and all later ones. */
  | { kind: 'truncateFrom'; index: number };

export type PersistentState = Pick<Server, 'currentTerm' | 'votedFor' | 'log'>;

export interface Disk {
  writeTermAndVote(currentTerm: number, votedFor: string | null): void;
  truncateFrom(index: number): void;
  append(entries: Entry[]): void;
  fsync(): void;
}

/** The functions of a complete server, in the order of the stages. */
export interface Handlers {
  observeTerm(server: Server, term: number): void;
  onElectionTimeout(server: Server, io: Io): void;
  onRequestVote(server: Server, io: Io, from: string, request: RequestVote): RequestVoteReply;
  handleRequestVoteReply(server: Server, from: string, reply: RequestVoteReply): void;
  onHeartbeat(server: Server, io: Io, from: string, term: number): void;

  onElected(server: Server, io: Io): void;
  onHeartbeatTimeout(server: Server, io: Io): void;
  handleAppendEntries(
    server: Server,
    request: AppendEntries,
  ): { term: number; success: boolean; matchIndex: number };
  onAppendEntriesReply(server: Server, io: Io, from: string, reply: AppendEntriesReply): void;

  advanceCommitIndex(server: Server): void;

  finishStep(before: PersistentState, after: PersistentState, disk: Disk, sendReplies: () => void): void;
  recover(server: Server, io: Io, records: WalRecord[]): void;

  onClientRequest(server: Server, io: Io, request: ClientRequest): void;
  applyCommitted(server: Server, io: Io): void;
}

/** What the servers replicate. States and outputs are plain data. */
export interface StateMachine {
  readonly initial: unknown;
  apply(state: unknown, command: string): { readonly state: unknown; readonly output: unknown };
}
