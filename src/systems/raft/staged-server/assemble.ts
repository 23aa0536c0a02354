import {
  append,
  apply,
  reply,
  send,
  setTimer,
  sync,
  type Effect,
  type Input,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import { keyValueStore } from '../key-value.ts';
import { takeOnce } from '../sessions.ts';
import type { Conflict, Reply } from '../types.ts';
import { toExerciseEntry, toSimulatedEntry, type SimulatedEntry } from './entries.ts';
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
}

/** The key of the write-ahead log on the simulated disk. */
const walKey = 'wal';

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
    const io = createIo(effects, ({ clientId: client, seq: request, command }) => {
      const entry = { term: server.currentTerm, kind: 'command', client, request, command } as const;
      const { reply, isNew, ...after } = takeOnce(machine, replicated, entry, Infinity);
      replicated = after;
      position++;
      if (isNew) effects.push(apply(position, command));
      return reply as Result;
    });

    dispatch(handlers, { server, io, effects }, input);
    if (server.role === 'leader') {
      if (before.role.kind !== 'leader') handlers.onElected(server, io);
      handlers.advanceCommitIndex(server);
    }
    if (server.commitIndex > server.lastApplied) handlers.applyCommitted(server, io);

    const state = { ...toState(server, before), ...replicated };
    const isSaved =
      input.kind === 'start' ||
      (state.currentTerm === before.currentTerm &&
        state.votedFor === before.votedFor &&
        state.log === before.log);
    return { state, effects: isSaved ? effects : withWrites(handlers, toServer(before), server, effects) };
  },
});

/** An `Io` that adds to `effects`. */
function createIo(effects: Effects, execute: Io['execute']): Io {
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
          entries: entries.map(toSimulatedEntry),
          leaderCommit,
        }),
      ),
    resetElectionTimer: () => void effects.push(setTimer('election', [150, 300])),
    resetHeartbeatTimer: () => void effects.push(setTimer('heartbeat', 50)),
    execute,
    respond,
    redirect: (request, leader) => respond(request, { kind: 'not-leader', leader }),
  };
}

function dispatch(handlers: Handlers, step: Step, input: Input<Message, string>): void {
  const { server, io, effects } = step;
  switch (input.kind) {
    case 'start': {
      const records = ((input.disk[walKey] ?? []) as readonly StoredRecord[]).map((record) =>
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
function withWrites(handlers: Handlers, before: Server, after: Server, others: Effects): Effects {
  const effects: Effects = [];
  const write = (record: StoredRecord) => void effects.push(append(walKey, record, { sync: false }));
  handlers.finishStep(
    before,
    after,
    {
      writeTermAndVote: (currentTerm, votedFor) => write({ kind: 'termAndVote', currentTerm, votedFor }),
      truncateFrom: (index) => write({ kind: 'truncateFrom', index }),
      append: (entries) => write({ kind: 'append', entries: entries.map(toSimulatedEntry) }),
      fsync: () => void effects.push(sync()),
    },
    () => void effects.push(...others),
  );
  return effects;
}
