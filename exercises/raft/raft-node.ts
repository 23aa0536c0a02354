/**
 * Build a complete Raft server in four steps: persistence and voting,
 * elections, replication, and clients. Your solutions to earlier exercises are
 * already imported, and you write the code that connects them. If one of them
 * doesn't pass its own tests, the course's version takes its place.
 *
 * Fill in the unfinished functions from the top. Each step has its own tests,
 * and the results tell you what's next. After the last step, the tests run
 * whole clusters with seeded random faults.
 *
 * The server takes its state and one event, and returns the next state and a
 * list of effects. The simulator owns the clock, randomness, the disk and the
 * network. It executes the effects in order, and can crash the server between
 * any two.
 *
 * 1. **Persistence and voting.** Persist the term, vote and log before any
 *    other effect. A server that sees a higher term in any message becomes a
 *    follower in that term, with no vote.
 * 2. **Elections.** The election timer always runs. When it fires in a leader,
 *    the leader resets it and does nothing else. A majority is more than half
 *    of all members: three of four, or four of six.
 * 3. **Replication.** Messages can be delayed, duplicated, reordered or lost.
 *    The next heartbeat resends lost entries. After a rejection, the leader
 *    resends immediately.
 * 4. **Clients.** A leader sends new entries to all followers immediately.
 *    Committed entries are applied in order. Reads go through the log like any
 *    other request. A client's sequence numbers increase, and each request
 *    takes effect once. A request that reaches the log after a later one from
 *    the same client has no effect. The leader responds when it has applied the
 *    entry. Any other server responds immediately, and names the leader if it
 *    knows it. Sessions never expire.
 *
 * Don't mutate your arguments. Messages, states and effects are plain data: no
 * Map, Set or class.
 *
 * The effects that you need:
 *
 * - `persist(key, value)` writes a value under a key. After a restart,
 *   `disk[key]` holds that value, or undefined if nothing was written.
 * - `send(to, message)` and `sendAll(servers, message)` send to servers, and
 *   `reply(request, answer)` responds to a client.
 * - `electionTimer` and `heartbeatTimer`, given below, reset a timer.
 * - `apply(index, command)` shows in the lab that an entry was applied. It's
 *   optional.
 *
 * This server has no pre-vote, snapshots, ReadIndex or membership changes. A
 * new leader doesn't append a no-op either, so entries from earlier terms are
 * committed only with the first request of the new term, and their clients wait
 * until then.
 */
// Lesson: docs/03-raft/13-a-complete-raft-server/index.mdx
import { unfinished } from '#course/unfinished';
import { handleRequestVote } from '#exercise/raft/request-vote';
import {
  apply,
  persist,
  reply,
  send,
  sendAll,
  setTimer,
  type Disk,
  type Effect,
  type Input,
  type NodeId,
  type Program,
  type Request,
} from '#course/sim';

export type Term = number;

/** The first entry has index 1: the entry at index n is `log[n - 1]`. */
export type LogIndex = number;

/** A client's command. A retry has the same sequence number, `request`. */
export interface Entry {
  readonly term: Term;
  readonly kind: 'command';
  readonly client: NodeId;
  readonly request: number;
  readonly command: string;
}

/** What must survive a crash. */
export interface Persistent {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly log: readonly Entry[];
}

export interface Server extends Persistent {
  readonly self: NodeId;
  /** All servers of the cluster, this one included: three to seven. */
  readonly members: readonly NodeId[];
  readonly role: Role;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The state of the machine after the entries up to `lastApplied`. */
  readonly machine: unknown;
  /** Client → its last request that was applied. */
  readonly sessions: Readonly<Record<NodeId, Session>>;
}

export type Role =
  | { readonly kind: 'follower'; readonly leader: NodeId | null }
  | { readonly kind: 'candidate'; readonly votes: readonly NodeId[] }
  | Leader;

export interface Leader {
  readonly kind: 'leader';
  /** Follower → the index of the next entry to send to it. */
  readonly nextIndex: Readonly<Record<NodeId, LogIndex>>;
  /** Follower → the index up to which its log is known to be the leader's. */
  readonly matchIndex: Readonly<Record<NodeId, LogIndex>>;
}

/** A client's last request, and the state machine's output for it. */
export interface Session {
  readonly request: number;
  readonly output: unknown;
}

/**
 * What all servers run: the next state and the output depend on the state and
 * the command, and on nothing else. States and outputs are plain data. The
 * server keeps them and passes them on, and need not know what is in them.
 */
export interface StateMachine {
  readonly initial: unknown;
  apply(state: unknown, command: string): Transition;
}

export interface Transition {
  readonly state: unknown;
  readonly output: unknown;
}

/** What servers send to each other. `term` is the sender's term. */
export type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply;

export interface RequestVote {
  readonly kind: 'RequestVote';
  readonly term: Term;
  /** Index and term of the candidate's last entry; both 0 for an empty log. */
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

export interface RequestVoteReply {
  readonly kind: 'RequestVoteReply';
  readonly term: Term;
  readonly voteGranted: boolean;
}

export interface AppendEntries {
  readonly kind: 'AppendEntries';
  readonly term: Term;
  /** Index and term of the entry before those sent; both 0 if there is none. */
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
}

export type AppendEntriesReply = {
  readonly kind: 'AppendEntriesReply';
  readonly term: Term;
} & Outcome;

export type Outcome =
  | { readonly success: true; readonly matchIndex: LogIndex }
  | { readonly success: false; readonly conflict: Conflict };

/**
 * The term of the follower's entry at `prevLogIndex`, and the index of its
 * first entry of that term. If it has no entry there: null, and the index of
 * its last entry + 1.
 */
export interface Conflict {
  readonly term: Term | null;
  readonly index: LogIndex;
}

/** The response to a client. */
export type Reply =
  | { readonly kind: 'done'; readonly output: unknown }
  | { readonly kind: 'not-leader'; readonly leader: NodeId | null }
  /**
   * A later request from the same client was applied first.
   */
  | { readonly kind: 'refused'; readonly why: string };

/** The server after a step, and the effects to execute, in order. */
export interface Turn {
  readonly server: Server;
  readonly effects: Effects;
}

export type Effects = readonly Effect<Message, Reply>[];

/** Given: the simulator picks a random election timeout each time. */
export const electionTimer = setTimer('election', [150, 300]);
export const heartbeatTimer = setTimer('heartbeat', 50);

/** Key → number. */
type KeyValues = Readonly<Record<string, number>>;

/** Given: a machine. It takes `get x`, `set x 5`, `add x 5`, `cas x 5 6`. */
export const keyValues: StateMachine = {
  initial: {},
  apply(values: KeyValues, command) {
    const [verb, key = '', first, second] = command.split(' ');
    const value = Object.hasOwn(values, key) ? values[key]! : null;
    const put = (next: number, output: unknown = next) => ({
      state: { ...values, [key]: next },
      output,
    });
    switch (verb) {
      case 'set':
        return put(Number(first));
      case 'add':
        return put((value ?? 0) + Number(first));
      case 'cas':
        return value === Number(first)
          ? put(Number(second), true)
          : { state: values, output: false };
      default:
        return { state: values, output: value };
    }
  },
};

/**
 * Given: a server that runs in the simulator, with this state machine. If term, vote and
 * log are the same objects as before, nothing is written to the disk.
 */
export const createRaftNode = (
  machine: StateMachine = keyValues,
): Program<Server, Message, string, Reply> => ({
  init: (self, members) => ({
    self,
    members,
    currentTerm: 0,
    votedFor: null,
    log: [],
    role: { kind: 'follower', leader: null },
    commitIndex: 0,
    lastApplied: 0,
    machine: machine.initial,
    sessions: {},
  }),

  step(before, input) {
    if (input.kind === 'start') {
      const { server: state, effects } = onStart(before, input.disk);
      return { state, effects };
    }
    let turn = take(before, input);
    if (turn.server.commitIndex > turn.server.lastApplied)
      turn = applyCommitted(machine, turn);
    const { server: state, effects } = turn;
    if (isSameOnDisk(before, state)) return { state, effects };
    return { state, effects: persistFirst(state, effects) };
  },
});

/** Given: what the cluster lab runs. */
export const raftNode = createRaftNode();

/** Given: have term, vote and log stayed the same? */
const isSameOnDisk = (one: Persistent, other: Persistent): boolean =>
  one.currentTerm === other.currentTerm &&
  one.votedFor === other.votedFor &&
  one.log === other.log;

type Happening = Exclude<Input<Message, string>, { readonly kind: 'start' }>;

function take(server: Server, input: Happening): Turn {
  switch (input.kind) {
    case 'timer':
      return input.timer === 'election'
        ? onElectionTimeout(server)
        : onHeartbeatTimeout(server);
    case 'message': {
      const { from, message } = input;
      return onMessage(observeTerm(server, message.term), from, message);
    }
    case 'request':
      return isCommand(input)
        ? onRequest(server, input)
        : refuse(server, input);
  }
}

function onMessage(server: Server, from: NodeId, message: Message): Turn {
  switch (message.kind) {
    case 'RequestVote':
      return onRequestVote(server, from, message);
    case 'RequestVoteReply':
      return onRequestVoteReply(server, from, message);
    case 'AppendEntries':
      return onAppendEntries(server, from, message);
    case 'AppendEntriesReply':
      return onAppendEntriesReply(server, from, message);
  }
}

/** Given: admin requests from the cluster lab aren't strings. */
const isCommand = ({ command }: Request<unknown>): boolean =>
  typeof command === 'string';

function refuse(server: Server, request: Request<unknown>): Turn {
  const why = 'This server takes only commands for its machine.';
  return { server, effects: [reply(request, { kind: 'refused', why })] };
}

// Given: helpers for all four steps

export const othersOf = ({ self, members }: Server): readonly NodeId[] =>
  members.filter((member) => member !== self);

/** The term of the entry at an index: undefined after the end of the log. */
export const termAt = (
  log: readonly Entry[],
  index: LogIndex,
): Term | undefined => (index === 0 ? 0 : log[index - 1]?.term);

export const lastTerm = (log: readonly Entry[]): Term => log.at(-1)?.term ?? 0;

/**
 * A leader sends to all others, and resets the heartbeat timer. Entries
 * that got lost are sent again.
 */
function onHeartbeatTimeout(server: Server): Turn {
  if (server.role.kind !== 'leader') return { server, effects: [] };
  return { server, effects: [heartbeatTimer, ...sendToOthers(server)] };
}

/** Sends to each of the others what it lacks, as far as the leader knows. */
function sendToOthers(server: Server): Effects {
  const { role } = server;
  if (role.kind !== 'leader') return [];
  return othersOf(server).map((to) => send(to, entriesFor(server, role, to)));
}

// 1. Persistence and voting

/** The server starts, for the first time or after a crash. */
function onStart(server: Server, disk: Disk): Turn {
  unfinished('step 1, restore the persistent state, if there is any, and start the election timer');
}

/** A step has changed term, vote or log, and has these effects. */
function persistFirst(server: Persistent, effects: Effects): Effects {
  unfinished('step 1, persist all three before any other effect');
}

/** Called with the term of every message, before the message is handled. */
function observeTerm(server: Server, term: Term): Server {
  unfinished('step 1, if the term is newer, become a follower in it that has not voted');
}

/** Handles RequestVote. Reset the election timer only if you grant the vote. */
function onRequestVote(
  server: Server,
  from: NodeId,
  request: RequestVote,
): Turn {
  const { voter, reply } = handleRequestVote({ ...server, log: [...server.log] }, from, request);
  const answer = send<Message>(from, { kind: 'RequestVoteReply', ...reply });
  unfinished('step 1, remember the vote of `voter` and send the reply, and reset the timer only if the vote is granted');
}

// 2. Elections

/** The election timeout has passed without a heartbeat or a granted vote. */
function onElectionTimeout(server: Server): Turn {
  unfinished('step 2, start an election in the next term, unless this server is the leader');
}

/** Handles a reply to RequestVote, from this term or an older one. */
function onRequestVoteReply(
  server: Server,
  from: NodeId,
  { term, voteGranted }: RequestVoteReply,
): Turn {
  unfinished('step 2, count the vote; with a majority, become the leader, start heartbeatTimer, and send to all others immediately');
}

// 3. Replication

/** What the leader sends to a follower now. */
function entriesFor(
  { currentTerm, log, commitIndex }: Server,
  { nextIndex }: Leader,
  follower: NodeId,
): AppendEntries {
  unfinished('step 3, send the entries from nextIndex on, perhaps none, with the index and term of the entry before them');
}

/**
 * If the message is from the current term, `from` leads it, and this server
 * resets its election timer. If the message is from an older term, it is
 * rejected, and nothing else happens.
 */
function onAppendEntries(
  server: Server,
  from: NodeId,
  { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries,
): Turn {
  unfinished('step 3, follow the leader, check the logs, store what is new, and raise commitIndex');
}

/**
 * Handles a reply to an AppendEntries that this server sent as a leader, perhaps
 * long ago. After a success, more entries may be committed.
 */
function onAppendEntriesReply(
  server: Server,
  from: NodeId,
  message: AppendEntriesReply,
): Turn {
  unfinished('step 3, after a success raise the indexes and commit, after a rejection lower nextIndex and resend');
}

/** The new commitIndex of a leader with these indexes. */
function commitIndexOf(server: Server, { matchIndex }: Leader): LogIndex {
  unfinished('step 3, advance to the highest index on a majority, if the entry there is of the current term');
}

// 4. Clients

/** A client sends a request, for the first time or as a retry. */
function onRequest(server: Server, request: Request<string>): Turn {
  unfinished('step 4, append an entry and send it to all others, or name the leader');
}

/** Some committed entries are not applied yet. Add to the effects so far. */
function applyCommitted(
  machine: StateMachine,
  { server, effects }: Turn,
): Turn {
  unfinished('step 4, execute each request once, in order, and respond to its client if this server is the leader');
}

/** Given: the response to a request, if `last` is the last one of its client. */
export const replyTo = (request: number, last: Session): Reply =>
  request === last.request
    ? { kind: 'done', output: last.output }
    : { kind: 'refused', why: `Request ${last.request} came before it.` };
