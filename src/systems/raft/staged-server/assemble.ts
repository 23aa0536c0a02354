import {
  append,
  apply,
  isTorn,
  reply,
  send,
  setTimer,
  sync,
  type Disk,
  type Effect,
  type Input,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import { keyValueStore } from '../key-value.ts';
import { applyOnce } from '../sessions.ts';
import type { Conflict, Reply } from '../types.ts';
import {
  serialize,
  toExerciseEntry,
  toSimulatedEntries,
  type IsNoOp,
  type SimulatedEntry,
} from './entries.ts';
import { initialState, toServer, toState, type SimulatedServer } from './state.ts';
import type {
  AppendEntries,
  ClientRequest,
  Entry,
  Handlers,
  Io,
  RequestVote,
  RequestVoteReply,
  Result,
  Server,
  StateMachine,
  WalRecord,
} from './types.ts';

/** The same shapes as the messages of the course's own server, so that figures can label them. */
type Message =
  | ({ kind: 'RequestVote' } & RequestVote)
  | ({ kind: 'RequestVoteReply' } & RequestVoteReply)
  | ({ kind: 'AppendEntries'; entries: readonly SimulatedEntry[] } & Omit<AppendEntries, 'entries'>)
  | { kind: 'AppendEntriesReply'; term: number; success: true; matchIndex: number }
  | { kind: 'AppendEntriesReply'; term: number; success: false; conflict: Conflict };

type StoredRecord =
  | Exclude<WalRecord, { kind: 'append' }>
  | { kind: 'append'; entries: readonly SimulatedEntry[] };

type Effects = Effect<Message, Reply>[];

/** One event, while it's being handled. */
interface Step {
  readonly server: Server;
  readonly io: Io;
  readonly effects: Effects;
  readonly isNoOp: IsNoOp;
}

/** The key of the write-ahead log on the simulated disk. */
const walKey = 'wal';

/** A torn record wasn't synced, so nothing relies on it. A real log would drop it for its checksum. */
const recordsOn = (disk: Disk) =>
  ((disk[walKey] ?? []) as readonly StoredRecord[]).filter((record) => !isTorn(record));

/**
 * Builds a server for the simulator. After each event's handler, it calls `onElected` if the server has just won,
 * `advanceCommitIndex` if it leads, `applyCommitted` if there is something to apply, and `finishStep` if there is
 * something to persist.
 *
 * @param machine a key-value store by default
 */
export const assembleServer = (
  handlers: Handlers,
  machine: StateMachine = keyValueStore,
): Program<SimulatedServer, Message, string, Reply> => ({
  init: (self, members) => initialState(self, members, machine.initial),

  step(before, input) {
    const server = toServer(before);
    const effects: Effects = [];
    let replicated = { machine: before.machine, sessions: before.sessions };
    let position = before.lastApplied;
    const isNoOp = recognizeNoOps(before, input, server);
    const io = createIo(effects, isNoOp, ({ clientId: client, seq: request, command }) => {
      const entry = { term: server.currentTerm, kind: 'command', client, request, command } as const;
      const { reply, isNew, ...after } = applyOnce(machine, replicated, entry, Infinity);
      replicated = after;
      while (position < server.log.length && isNoOp(server.log[position]!.command)) position++;
      position++;
      if (isNew) effects.push(apply(position, command));
      return reply as Result;
    });

    const step = { server, io, effects, isNoOp };
    dispatch(handlers, step, input);
    if (server.role === 'leader') {
      if (before.role.kind !== 'leader') handlers.onElected(server, io);
      handlers.advanceCommitIndex(server);
    }
    if (server.commitIndex > server.lastApplied) handlers.applyCommitted(server, io);

    const state = { ...toState(server, before, isNoOp), ...replicated };
    const isSaved =
      input.kind === 'start' ||
      (state.currentTerm === before.currentTerm &&
        state.votedFor === before.votedFor &&
        state.log === before.log);
    return { state, effects: isSaved ? effects : withWrites(handlers, toServer(before), step) };
  },
});

/**
 * An entry that a leader appends without a client's request is a no-op (§8), whatever its text. Handlers can copy
 * entries, so in later steps it's recognized by that text.
 */
function recognizeNoOps(before: SimulatedServer, input: Input<Message, string>, server: Server): IsNoOp {
  let kinds: Map<string, SimulatedEntry['kind']> | undefined;
  return (text) => {
    if (!kinds) {
      kinds = new Map();
      for (const entries of [before.log, entriesIn(input)])
        for (const entry of entries) kinds.set(toExerciseEntry(entry).command, entry.kind);
    }
    const kind = kinds.get(text);
    return kind ? kind === 'no-op' : server.role === 'leader' && input.kind !== 'request';
  };
}

function entriesIn(input: Input<Message, string>): readonly SimulatedEntry[] {
  if (input.kind === 'start')
    return recordsOn(input.disk).flatMap((record) => (record.kind === 'append' ? record.entries : []));
  return input.kind === 'message' && input.message.kind === 'AppendEntries' ? input.message.entries : [];
}

/** An `Io` that adds to `effects`. */
function createIo(effects: Effects, isNoOp: IsNoOp, execute: Io['execute']): Io {
  const hasClient = (request: ClientRequest) => request.clientId !== '' && !isNoOp(serialize(request));
  const respond = ({ clientId: client, seq: request }: ClientRequest, response: Reply) =>
    void effects.push(reply({ client, request }, response));
  return {
    sendRequestVote: (to, { term, lastLogIndex, lastLogTerm }) =>
      void effects.push(send(to, { kind: 'RequestVote', term, lastLogIndex, lastLogTerm })),
    sendAppendEntries: (to, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }) =>
      void effects.push(
        send(to, {
          kind: 'AppendEntries',
          term,
          prevLogIndex,
          prevLogTerm,
          entries: toSimulatedEntries(entries, isNoOp),
          leaderCommit,
        }),
      ),
    resetElectionTimer: () => void effects.push(setTimer('election', [150, 300])),
    resetHeartbeatTimer: () => void effects.push(setTimer('heartbeat', 50)),
    execute: (request) => (hasClient(request) ? execute(request) : { kind: 'done', output: null }),
    respond(request, result) {
      if (hasClient(request)) respond(request, result);
    },
    redirect: (request, leader) => respond(request, { kind: 'not-leader', leader }),
  };
}

function dispatch(handlers: Handlers, step: Step, input: Input<Message, string>): void {
  const { server, io, effects } = step;
  switch (input.kind) {
    case 'start': {
      const records = recordsOn(input.disk).map((record) =>
        record.kind === 'append'
          ? { ...record, entries: record.entries.map(toExerciseEntry) }
          : { ...record },
      );
      return handlers.recover(server, io, records);
    }
    case 'timer':
      return input.timer === 'election'
        ? handlers.onElectionTimeout(server, io)
        : handlers.onHeartbeatTimeout(server, io);
    case 'message':
      handlers.observeTerm(server, input.message.term);
      return dispatchMessage(handlers, step, input.from, input.message);
    case 'request': {
      const { client: clientId, request: seq, command } = input;
      // The cluster lab's admin commands aren't strings.
      if (typeof command === 'string')
        return handlers.onClientRequest(server, io, { clientId, seq, command });
      effects.push(reply(input, { kind: 'refused', why: 'This server has no admin commands.' }));
    }
  }
}

function dispatchMessage(
  handlers: Handlers,
  { server, io, effects }: Step,
  from: NodeId,
  message: Message,
): void {
  switch (message.kind) {
    case 'RequestVote': {
      const { term, voteGranted } = handlers.onRequestVote(server, io, from, { ...message });
      return void effects.push(send(from, { kind: 'RequestVoteReply', term, voteGranted }));
    }
    case 'RequestVoteReply':
      return handlers.handleRequestVoteReply(server, from, { ...message });
    case 'AppendEntries': {
      handlers.onHeartbeat(server, io, from, message.term);
      const request = { ...message, entries: message.entries.map(toExerciseEntry) };
      // Before the handler, which is allowed to delete the conflicting entry.
      const conflict = conflictAt(server.log, message.prevLogIndex);
      const { term, success, matchIndex } = handlers.handleAppendEntries(server, request);
      const outcome = success ? { success, matchIndex } : { success, conflict };
      return void effects.push(send(from, { kind: 'AppendEntriesReply', term, ...outcome }));
    }
    case 'AppendEntriesReply': {
      const { term } = message;
      return handlers.onAppendEntriesReply(
        server,
        io,
        from,
        message.success
          ? { term, success: true, matchIndex: message.matchIndex }
          : {
              term,
              success: false,
              conflictTerm: message.conflict.term,
              conflictIndex: message.conflict.index,
            },
      );
    }
  }
}

/** The hint with which the leader skips a whole term (§5.3). The exercise on AppendEntries leaves it out. */
function conflictAt(log: readonly Entry[], prevLogIndex: number): Conflict {
  const term = log[prevLogIndex - 1]?.term ?? null;
  return { term, index: term === null ? log.length + 1 : log.findIndex((entry) => entry.term === term) + 1 };
}

/** Lets `finishStep` order the step's writes and its other effects. */
function withWrites(
  handlers: Handlers,
  before: Server,
  { server: after, effects: otherEffects, isNoOp }: Step,
): Effects {
  const effects: Effects = [];
  const write = (record: StoredRecord) => void effects.push(append(walKey, record, { sync: false }));
  handlers.finishStep(
    before,
    after,
    {
      writeTermAndVote: (currentTerm, votedFor) => write({ kind: 'termAndVote', currentTerm, votedFor }),
      truncateFrom: (index) => write({ kind: 'truncateFrom', index }),
      append: (entries) => write({ kind: 'append', entries: toSimulatedEntries(entries, isNoOp) }),
      fsync: () => void effects.push(sync()),
    },
    () => void effects.push(...otherEffects),
  );
  return effects;
}
