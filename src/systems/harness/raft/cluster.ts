import type { Entry } from '#solution/raft/request-vote';
import {
  standardRules,
  isRead,
  keyValueStore,
  retryingClients,
  raftProperties,
  raftServer,
  readCommand,
  diskWrites,
  type AdminCommand,
  type TermAndVote,
  type Effects,
  type KeyValueCommand,
  type KeyValues,
  type Message as AnyMessage,
  type RaftServer,
  type Rules,
  type Server as AnyServer,
} from '../../raft/index.ts';
import {
  toCheckResult,
  setTimer,
  combineResults,
  type Effect,
  type Input,
  type NodeId,
  type System,
} from '../../../sim/index.ts';
import type { RaftTiming } from '../../raft/slow-timing.ts';
import type { FaultToggle } from '../exercise-system.ts';
import { findUnansweredRequest } from '../liveness.ts';

export const rollingCrashes: FaultToggle = {
  name: 'Crash each server in turn',
  lines: 'at 0ms crashes every 300ms for 50ms to 200ms until 2s',
};

export type ExerciseRaftServer = AnyServer<KeyValues, KeyValueCommand>;
export type KeyValueRaftMessage = AnyMessage<KeyValues, KeyValueCommand>;
export type KeyValueRaftProgram = RaftServer<KeyValues, KeyValueCommand>;
type KeyValueEntries = ExerciseRaftServer['log']['entries'];
type ServerInput = Input<KeyValueRaftMessage, KeyValueCommand | AdminCommand>;

/**
 * Copies entries for an exercise, whose entries hold only a term and a string. Everything else goes into that string, so
 * that it survives however a solution copies an entry.
 */
export const toExerciseEntries = (entries: KeyValueEntries): Entry[] =>
  entries.map(({ term, ...content }) => ({ term, command: JSON.stringify(content) }));

export const fromExerciseEntry = ({ term, command }: Entry): KeyValueEntries[number] => ({
  term,
  ...JSON.parse(command),
});

/** The log that a solution has made of `before`. Unchanged parts keep their identity, so they aren't written again. */
export function fromExerciseLog(
  entries: readonly Entry[],
  before: ExerciseRaftServer['log'],
): ExerciseRaftServer['log'] {
  const original = toExerciseEntries(before.entries);
  const isUnchanged = ({ term, command }: Entry, index: number) =>
    term === original[index]?.term && command === original[index].command;
  if (entries.length === original.length && entries.every(isUnchanged)) return before;
  return logOf(
    Array.from(entries, (entry, index) =>
      isUnchanged(entry, index) ? before.entries[index]! : fromExerciseEntry(entry),
    ),
  );
}

/**
 * The reference Raft server with some rules replaced. Pre-vote is off, so that a server with a stale log
 * really starts an election. Snapshots are off, so that the log is the plain array that the exercises use.
 */
export const raftServerWithRules = (
  rules: Partial<Rules> = {},
  entriesPerMessage?: number,
  timing?: RaftTiming,
): KeyValueRaftProgram =>
  raftServer(keyValueStore, {
    ...timing,
    isRead,
    preVote: false,
    snapshotAfter: Infinity,
    entriesPerMessage,
    rules,
  });

/** The log of a server without snapshots. */
export const logOf = (entries: KeyValueEntries): ExerciseRaftServer['log'] => ({
  base: { index: 0, term: 0 },
  entries,
});

export interface InitialServerState {
  /** The terms of the entries on its disk. */
  readonly terms: readonly number[];
  readonly commitIndex?: number;
  /** Its current term and vote. */
  readonly vote?: TermAndVote;
  /** If present, the server starts as leader of the last term, with this `matchIndex`. */
  readonly leaderMatchIndex?: Readonly<Record<NodeId, number>>;
}

/** Wraps a server so that its first start gives it this log, vote and role. */
export const withInitialState = (
  program: KeyValueRaftProgram,
  { terms, commitIndex = 0, vote, leaderMatchIndex }: InitialServerState,
): KeyValueRaftProgram => ({
  init: program.init,
  step(before, input) {
    const next = program.step(before, input);
    if (input.kind !== 'start' || Object.keys(input.disk).length > 0) return next;
    const entries = terms.map(
      (term, index) =>
        ({ term, kind: 'command', client: 'Ana', request: index + 1, command: `set x ${term}` }) as const,
    );
    const forAllMembers = (value: number) => Object.fromEntries(before.members.map((name) => [name, value]));
    const leader: ExerciseRaftServer['role'] = {
      kind: 'leader',
      nextIndex: forAllMembers(terms.length + 1),
      matchIndex: { ...forAllMembers(0), ...leaderMatchIndex },
      round: 1,
      ackedRound: forAllMembers(0),
      checkedRound: 0,
      reads: [],
      transfer: null,
    };
    const state: ExerciseRaftServer = {
      ...next.state,
      currentTerm: Math.max(0, ...terms),
      log: logOf(entries),
      commitIndex,
      ...vote,
      ...(leaderMatchIndex && { role: leader, votedFor: before.self }),
    };
    const timers = leaderMatchIndex ? [...next.effects, setTimer('heartbeat', 50)] : next.effects;
    return { state, effects: [...diskWrites(next.state, state), ...timers] };
  },
});

/**
 * Builds a cluster that checks Raft's five safety properties after every event. At the end, every request
 * must have a response, and the history must be linearizable.
 */
export function checkedRaftCluster(
  servers: readonly NodeId[],
  program: (node: NodeId) => KeyValueRaftProgram,
): System {
  const properties = raftProperties();
  return {
    nodes: servers,
    program,
    clients: retryingClients,
    readCommand,
    ...properties,
    finalCheck: (trace, world) =>
      combineResults([properties.finalCheck(trace, world), toCheckResult(findUnansweredRequest(trace))]),
  };
}

/**
 * Runs one step of the reference server with a decision that the learner's code made. The server handles
 * roles and timers as usual. The two overrides then put the learner's results into the state and the
 * outgoing messages, before anything is persisted.
 */
export function stepWithOverrides(
  before: ExerciseRaftServer,
  input: ServerInput,
  rules: Partial<Rules>,
  overrideState: (state: ExerciseRaftServer) => ExerciseRaftServer,
  overrideMessage: (
    message: KeyValueRaftMessage,
    to: NodeId,
    after: ExerciseRaftServer,
  ) => KeyValueRaftMessage,
  timing?: RaftTiming,
): ReturnType<KeyValueRaftProgram['step']> {
  const { state, effects } = raftServerWithRules(
    { ...rules, persistFirst: (_before, _after, all) => all },
    undefined,
    timing,
  ).step(before, input);
  const after = overrideState(state);
  const sent = effects.map((effect): Effect<KeyValueRaftMessage> =>
    effect.kind === 'send'
      ? { ...effect, message: overrideMessage(effect.message, effect.to, after) }
      : effect,
  );
  return {
    state: after,
    effects: standardRules.persistFirst(before, after, sent as Effects<KeyValues, KeyValueCommand>),
  };
}
