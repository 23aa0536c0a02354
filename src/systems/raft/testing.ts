import type { StateMachine } from '../voting/index.ts';
import type { Effect, NodeId } from '../../sim/index.ts';
import type { RaftOptions } from './options.ts';
import { newServer } from './server.ts';
import { raftServer } from './step.ts';
import type { AdminCommand, Entry, Leader, Log, Message, Reply, Server, Term } from './types.ts';

/**
 * Helpers for unit tests, which run one server of the cluster n1, n2 and n3 without the simulator, one step
 * at a time.
 */

/** A state machine that stores its commands and returns their count. `look` is a read. */
export const listMachine: StateMachine<readonly string[], string, number> = {
  initial: [],
  apply: (commands, command) =>
    command === 'look'
      ? { state: commands, output: commands.length }
      : { state: [...commands, command], output: commands.length + 1 },
};

export type ListServer = Server<readonly string[], string>;
export type ListMessage = Message<readonly string[], string>;

/** The command at index n is `cn`, from client ana, with request number n. */
export const command = (term: Term, index: number): Entry<string> => ({
  term,
  kind: 'command',
  client: 'ana',
  request: index,
  command: `c${index}`,
});

/** A log with one entry for each of these terms. */
export const logOf = (...terms: readonly Term[]): Log<string> => ({
  after: { index: 0, term: 0 },
  entries: terms.map((term, n) => command(term, n + 1)),
});

export const members = ['n1', 'n2', 'n3'];

/** By default, the server is in the term of its last entry. */
export function serverWith(changes: Partial<ListServer> = {}): ListServer {
  const currentTerm = changes.log?.entries.at(-1)?.term ?? 0;
  return { ...newServer('n1', members, listMachine.initial), currentTerm, ...changes };
}

/** A leader that knows nothing about the other members, and has sent them its whole log. */
export function leaderWith(changes: Partial<ListServer> = {}, role: Partial<Leader> = {}): ListServer {
  const server = serverWith({ votedFor: 'n1', ...changes });
  const others = server.members.filter((member) => member !== 'n1');
  const each = (value: number) => Object.fromEntries(others.map((member) => [member, value]));
  const next = server.log.after.index + server.log.entries.length + 1;
  const fresh = {
    nextIndex: each(next),
    matchIndex: each(0),
    acknowledged: each(0),
    reads: [],
    handover: null,
  };
  return { ...server, role: { kind: 'leader', round: 1, checkedRound: 0, ...fresh, ...role } };
}

export interface ObservedStep {
  readonly server: ListServer;
  readonly effects: readonly Effect<ListMessage, Reply>[];
  /** The sent messages, each with its receiver. */
  readonly sent: readonly (readonly [to: NodeId, message: ListMessage])[];
  readonly replies: readonly Reply[];
}

/**
 * Functions that give a server one input and return the result. Pre-vote is off by default, because the paper
 * has none.
 */
export function createStepper(options: RaftOptions<string> = {}) {
  const program = raftServer(listMachine, { preVote: false, isRead: (text) => text === 'look', ...options });
  const runStep = (server: ListServer, input: Parameters<typeof program.step>[1]): ObservedStep => {
    const { state, effects } = program.step(server, input);
    const sent = effects.flatMap((effect) =>
      effect.kind === 'send' ? [[effect.to, effect.message] as const] : [],
    );
    const replies = effects.flatMap((effect) => (effect.kind === 'reply' ? [effect.reply] : []));
    return { server: state, effects, sent, replies };
  };
  return {
    program,
    receive: (server: ListServer, from: NodeId, message: ListMessage, clock = 1_000) =>
      runStep(server, { kind: 'message', clock, from, message }),
    fire: (server: ListServer, timer: 'election' | 'heartbeat', clock = 1_000) =>
      runStep(server, { kind: 'timer', clock, timer }),
    submit: (server: ListServer, command: string | AdminCommand, client = 'bo', request = 1) =>
      runStep(server, { kind: 'request', clock: 1_000, client, request, command }),
  };
}

/** By default, a message without entries from a leader of term 1. */
export const appendEntries = (
  changes: Partial<ListMessage & { kind: 'AppendEntries' }> = {},
): ListMessage => ({
  kind: 'AppendEntries',
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  round: 1,
  ...changes,
});

/** A successful reply to AppendEntries. */
export const appendSucceeded = (term: Term, matchIndex: number, round = 1): ListMessage => ({
  kind: 'AppendEntriesReply',
  term,
  round,
  success: true,
  matchIndex,
});

export const requestVote = (term: Term, lastLogIndex: number, lastLogTerm: Term): ListMessage => ({
  kind: 'RequestVote',
  term,
  lastLogIndex,
  lastLogTerm,
});
