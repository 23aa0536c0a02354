import type { Entry } from '#solution/raft/grant-vote';
import {
  figure2,
  isRead,
  keyValues,
  retryingClients,
  raftProperties,
  raftServer,
  readCommand,
  writes,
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
  keptUnless,
  setTimer,
  together,
  type Effect,
  type Input,
  type NodeId,
  type System,
} from '../../../sim/index.ts';
import type { RaftTiming } from '../../raft/slow-timing.ts';
import type { FaultSwitch } from '../exercise-system.ts';
import { unanswered } from '../liveness.ts';

export const crashes: FaultSwitch = {
  name: 'Crash each server in turn',
  lines: 'at 0ms crashes every 300ms for 50ms to 200ms until 2s',
};

export type Server = AnyServer<KeyValues, KeyValueCommand>;
export type Message = AnyMessage<KeyValues, KeyValueCommand>;
export type Program = RaftServer<KeyValues, KeyValueCommand>;
export type Entries = Server['log']['entries'];
type Happening = Input<Message, KeyValueCommand | AdminCommand>;

/** Functions of an exercise. Its entries hold texts, and here they hold commands of the key-value machine. */
export type WithCommands<Type> = Type extends (...inputs: infer Inputs) => infer Result
  ? (...inputs: WithCommands<Inputs>) => WithCommands<Result>
  : Type extends readonly Entry[]
    ? Entries
    : Type extends object
      ? { [Name in keyof Type]: WithCommands<Type[Name]> }
      : Type;

/**
 * The course's server, with some rules replaced. Without pre-votes, a server with a short log really stands for election. Without snapshots,
 * its log is the list that the exercises know.
 */
export const serverWith = (
  rules: Partial<Rules> = {},
  entriesPerMessage?: number,
  timing?: RaftTiming,
): Program =>
  raftServer(keyValues, {
    ...timing,
    isRead,
    preVote: false,
    snapshotAfter: Infinity,
    entriesPerMessage,
    rules,
  });

/** The log of a server without snapshots. */
export const logOf = (entries: Entries): Server['log'] => ({ after: { index: 0, term: 0 }, entries });

export interface Beginning {
  /** The terms of the entries on its disk. */
  readonly terms: readonly number[];
  readonly commitIndex?: number;
  /** For whom it has voted in a term. */
  readonly vote?: TermAndVote;
  /** It was elected in the last of these terms, and knows that these members have its log up to an index. */
  readonly leads?: Readonly<Record<NodeId, number>>;
}

/** The same server, with a past when it starts for the first time. */
export const beginningWith = (
  program: Program,
  { terms, commitIndex = 0, vote, leads }: Beginning,
): Program => ({
  init: program.init,
  step(before, input) {
    const next = program.step(before, input);
    if (input.kind !== 'start' || Object.keys(input.disk).length > 0) return next;
    const entries = terms.map(
      (term, at) =>
        ({ term, kind: 'command', client: 'Ana', request: at + 1, command: `set x ${term}` }) as const,
    );
    const each = (value: number) => Object.fromEntries(before.members.map((name) => [name, value]));
    const leader: Server['role'] = {
      kind: 'leader',
      nextIndex: each(terms.length + 1),
      matchIndex: { ...each(0), ...leads },
      round: 1,
      acknowledged: each(0),
      checkedRound: 0,
      reads: [],
      handover: null,
    };
    const state: Server = {
      ...next.state,
      currentTerm: Math.max(0, ...terms),
      log: logOf(entries),
      commitIndex,
      ...vote,
      ...(leads && { role: leader, votedFor: before.self }),
    };
    const timers = leads ? [...next.effects, setTimer('heartbeat', 50)] : next.effects;
    return { state, effects: [...writes(next.state, state), ...timers] };
  },
});

/** The five properties of Raft after every event, and in the end an answer for every client, as from a single machine. */
export function clusterOf(servers: readonly NodeId[], program: (node: NodeId) => Program): System {
  const promises = raftProperties();
  return {
    nodes: servers,
    program,
    clients: retryingClients,
    readCommand,
    ...promises,
    inTheEnd: (trace, world) => together([promises.inTheEnd(trace, world), keptUnless(unanswered(trace))]),
  };
}

/**
 * A step of the course's server in which an answer has decided. The server follows its rules for roles and timers. `correct` then puts the
 * answer's own results into the state and the effects, before anything is written to the disk.
 */
export function decidedStep(
  before: Server,
  input: Happening,
  rules: Partial<Rules>,
  correct: (state: Server) => Server,
  reply: (message: Message, to: NodeId, after: Server) => Message,
  timing?: RaftTiming,
): ReturnType<Program['step']> {
  const { state, effects } = serverWith(
    { ...rules, persistFirst: (_before, _after, all) => all },
    undefined,
    timing,
  ).step(before, input);
  const after = correct(state);
  const sent = effects.map((effect): Effect<Message> =>
    effect.kind === 'send' ? { ...effect, message: reply(effect.message, effect.to, after) } : effect,
  );
  return {
    state: after,
    effects: figure2.persistFirst(before, after, sent as Effects<KeyValues, KeyValueCommand>),
  };
}
