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
export const commandListMachine: StateMachine<readonly string[], string, number> = {
  initial: [],
  apply: (commands, command) =>
    command === 'look'
      ? { state: commands, output: commands.length }
      : { state: [...commands, command], output: commands.length + 1 },
};

export type TestServerState = Server<readonly string[], string>;
export type TestRaftMessage = Message<readonly string[], string>;

/** The command at index n is `cn`, from client ana, with request number n. */
export const command = (term: Term, index: number): Entry<string> => ({
  term,
  kind: 'command',
  client: 'ana',
  request: index,
  command: `c${index}`,
});

/** A log with one entry for each of these terms. */
export const logWithTerms = (...terms: readonly Term[]): Log<string> => ({
  base: { index: 0, term: 0 },
  entries: terms.map((term, n) => command(term, n + 1)),
});

export const members = ['n1', 'n2', 'n3'];

/** By default, the server is in the term of its last entry. */
export function testServerWith(changes: Partial<TestServerState> = {}): TestServerState {
  const currentTerm = changes.log?.entries.at(-1)?.term ?? 0;
  return { ...newServer('n1', members, commandListMachine.initial), currentTerm, ...changes };
}

/** A leader that knows nothing about the other members, and has sent them its whole log. */
export function testLeaderWith(
  changes: Partial<TestServerState> = {},
  role: Partial<Leader> = {},
): TestServerState {
  const server = testServerWith({ votedFor: 'n1', ...changes });
  const others = server.members.filter((member) => member !== 'n1');
  const perFollower = (value: number) => Object.fromEntries(others.map((member) => [member, value]));
  const next = server.log.base.index + server.log.entries.length + 1;
  const defaults = {
    nextIndex: perFollower(next),
    matchIndex: perFollower(0),
    ackedRound: perFollower(0),
    reads: [],
    transfer: null,
  };
  return { ...server, role: { kind: 'leader', round: 1, checkedRound: 0, ...defaults, ...role } };
}

export interface ObservedStep {
  readonly server: TestServerState;
  readonly effects: readonly Effect<TestRaftMessage, Reply>[];
  /** The sent messages, each with its receiver. */
  readonly sent: readonly (readonly [to: NodeId, message: TestRaftMessage])[];
  readonly replies: readonly Reply[];
}

/**
 * Functions that give a server one input and return the result. Pre-vote is off by default, because the paper
 * has none.
 */
export function createStepper(options: RaftOptions<string> = {}) {
  const program = raftServer(commandListMachine, {
    preVote: false,
    isRead: (text) => text === 'look',
    ...options,
  });
  const runStep = (server: TestServerState, input: Parameters<typeof program.step>[1]): ObservedStep => {
    const { state, effects } = program.step(server, input);
    const sent = effects.flatMap((effect) =>
      effect.kind === 'send' ? [[effect.to, effect.message] as const] : [],
    );
    const replies = effects.flatMap((effect) => (effect.kind === 'reply' ? [effect.reply] : []));
    return { server: state, effects, sent, replies };
  };
  return {
    program,
    receive: (server: TestServerState, from: NodeId, message: TestRaftMessage, clock = 1_000) =>
      runStep(server, { kind: 'message', clock, from, message }),
    fire: (server: TestServerState, timer: 'election' | 'heartbeat', clock = 1_000) =>
      runStep(server, { kind: 'timer', clock, timer }),
    submit: (server: TestServerState, command: string | AdminCommand, client = 'bo', request = 1) =>
      runStep(server, { kind: 'request', clock: 1_000, client, request, command }),
  };
}

/** By default, a message without entries from a leader of term 1. */
export const appendEntries = (
  changes: Partial<TestRaftMessage & { kind: 'AppendEntries' }> = {},
): TestRaftMessage => ({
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
export const successfulAppendReply = (term: Term, matchIndex: number, round = 1): TestRaftMessage => ({
  kind: 'AppendEntriesReply',
  term,
  round,
  success: true,
  matchIndex,
});

export const requestVote = (term: Term, lastLogIndex: number, lastLogTerm: Term): TestRaftMessage => ({
  kind: 'RequestVote',
  term,
  lastLogIndex,
  lastLogTerm,
});
