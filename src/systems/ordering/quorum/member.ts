import { run, type StateMachine } from '../../voting/index.ts';
import {
  apply,
  cancelTimer,
  note,
  persist,
  reply,
  send,
  sendAll,
  setTimer,
  type Effect,
  type Input,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import { sameRequest, type ClientReply, type ClientRequest, type RedirectReply } from '../request.ts';
import { acknowledge, append, newLeader, type Leader } from './commit-position.ts';
import type { QuorumLog, QuorumMessage } from './messages.ts';
import { majorityOf } from './majority.ts';

/** The functions with which a leader counts acknowledgments. An exercise can replace them. */
export type QuorumSolution = typeof quorumSolution;
export const quorumSolution = { newLeader, append, acknowledge };

export interface QuorumOptions {
  /** How many members must store an entry before it is committed. With `all`, one missing member stops the whole group. */
  readonly acks?: 'majority' | 'all';
  readonly solution?: QuorumSolution;
}

/**
 * A member's replication state. It persists its term and its log before it sends messages that depend on
 * them.
 */
export interface QuorumReplicationState<Command = string> {
  readonly self: NodeId;
  readonly members: readonly NodeId[];
  /** The latest term in which the member leads or follows, or that it has promised to a candidate. */
  readonly term: number;
  /** The term of the leader that its log came from. */
  readonly logTerm: number;
  readonly log: QuorumLog<Command>;
  readonly role: QuorumRole<Command>;
  /** Entries up to this position are committed. */
  readonly commit: number;
}

export type QuorumRole<Command = string> =
  | { readonly kind: 'follower'; readonly leader: NodeId | null }
  | { readonly kind: 'candidate'; readonly promises: Readonly<Record<NodeId, PromisedLog<Command>>> }
  | { readonly kind: 'leader'; readonly progress: Leader };

/** The log of a member that has promised to ignore earlier terms. */
type PromisedLog<Command> = Pick<QuorumReplicationState<Command>, 'logTerm' | 'log'>;

/** A member with its machine, which has applied the committed entries. */
export interface QuorumMemberState<State, Command, Output> extends QuorumReplicationState<Command> {
  readonly machine: State;
  readonly outputs: readonly Output[];
}

/**
 * A member of a group that replicates a log. The leader appends each request to its log and sends it to the others. An entry is committed, and
 * then applied, once a majority has stored it. If the leader is silent, another member asks a majority to ignore earlier terms, and adopts the
 * best of their logs. That log has every committed entry, because any two majorities share a member. (Viewstamped Replication works like this.
 * Raft, in the next chapter, votes instead.)
 */
export function quorumMember<State, Output>(
  machine: StateMachine<State, string, Output>,
  { acks = 'majority', solution = quorumSolution }: QuorumOptions = {},
): Program<
  QuorumMemberState<State, string, Output>,
  QuorumMessage,
  string,
  ClientReply<Output> | RedirectReply
> {
  type Replica = QuorumMemberState<State, string, Output>;

  const respond = ({ log, outputs }: Replica, position: number) =>
    reply(log[position - 1]!, { position, output: outputs[position - 1]! });

  /** Applies the newly committed entries. A leader also responds to their clients. */
  function applyCommitted(before: Replica, member: QuorumReplicationState) {
    const { log, commit, role } = member;
    const commands = log.slice(before.commit, commit).map(({ command }) => command);
    const results = run(machine, commands, before.machine);
    const outputs = results.map(({ output }) => output);
    const state: Replica = {
      ...before,
      ...member,
      ...(results.length > 0 && { machine: results.at(-1)!.state, outputs: [...before.outputs, ...outputs] }),
    };
    const effects = commands.flatMap((command, index) => {
      const position = before.commit + index + 1;
      return [apply(position, command), ...(role.kind === 'leader' ? [respond(state, position)] : [])];
    });
    return { state, effects };
  }

  return {
    init: (self, members) => ({
      self,
      members,
      term: 1,
      logTerm: 1,
      log: [],
      role: { kind: 'follower', leader: members[0]! },
      commit: 0,
      machine: machine.initial,
      outputs: [],
    }),

    step(before, input) {
      if (input.kind === 'request' && before.role.kind === 'leader') {
        const position = before.log.findIndex((entry) => sameRequest(entry, input)) + 1;
        if (position > 0)
          return { state: before, effects: position <= before.commit ? [respond(before, position)] : [] };
      }
      const { member, effects } = handleInput(before, input, solution);
      const applied = applyCommitted(before, { ...member, commit: commitPosition(member, acks) });
      return { state: applied.state, effects: [...effects, ...applied.effects] };
    },
  };
}

/**
 * The commit position. A leader computes it from the acknowledgments, and a follower has it from its leader's
 * messages.
 */
function commitPosition({ role, log, commit }: QuorumReplicationState, acks: QuorumOptions['acks']): number {
  if (role.kind !== 'leader') return commit;
  const { progress } = role;
  const stored = acks === 'all' ? storedByAll(progress) : progress.commit;
  return Math.max(commit, Math.min(stored, log.length));
}

const storedByAll = ({ self, members, end, acknowledged }: Leader): number =>
  Math.min(...members.map((member) => (member === self ? end : (acknowledged[member] ?? 0))));

interface MemberUpdate {
  readonly member: QuorumReplicationState;
  readonly effects: readonly Effect<QuorumMessage, RedirectReply>[];
}

const ignore = (member: QuorumReplicationState): MemberUpdate => ({ member, effects: [] });

function handleInput(
  member: QuorumReplicationState,
  input: Input<QuorumMessage, string>,
  solution: QuorumSolution,
): MemberUpdate {
  const isLeader = member.role.kind === 'leader';
  switch (input.kind) {
    case 'start': {
      const saved = input.disk['log'] as Pick<QuorumReplicationState, 'term' | 'logTerm' | 'log'> | undefined;
      if (saved)
        return {
          member: becomeFollower({ ...member, ...saved }, saved.term, null),
          effects: [resetElectionTimer()],
        };
      return member.self === member.members[0]
        ? becomeLeader(member, solution)
        : { member, effects: [resetElectionTimer()] };
    }
    case 'request': {
      const { client, request, command } = input;
      return onRequest(member, { client, request, command }, solution);
    }
    case 'timer':
      if (input.timer === 'election') return isLeader ? ignore(member) : campaign(member, solution);
      if (!isLeader) return ignore(member);
      return { member, effects: [...sendMissing(member), setTimer('heartbeat', heartbeatIntervalMs)] };
    case 'message': {
      const { from, message } = input;
      switch (message.kind) {
        case 'store':
          return onStore(member, from, message);
        case 'stored':
          return onStored(member, from, message, solution);
        case 'prepare':
          return onPrepare(member, from, message.term);
        case 'promise':
          return onPromise(member, from, message, solution);
      }
    }
  }
}

function onRequest(
  member: QuorumReplicationState,
  request: ClientRequest<string>,
  { append }: QuorumSolution,
): MemberUpdate {
  const { role, term, log, commit } = member;
  if (role.kind !== 'leader') {
    const redirectTo = role.kind === 'follower' ? role.leader : null;
    return { member, effects: redirectTo === null ? [] : [reply(request, { redirectTo })] };
  }
  const extended: QuorumReplicationState = {
    ...member,
    log: [...log, request],
    role: { kind: 'leader', progress: append(role.progress, 1) },
  };
  // Send only the new entry. Each heartbeat repeats the entries that were not acknowledged.
  const entry = { kind: 'store', term, start: log.length, entries: [request], commit } as const;
  return { member: extended, effects: [persistLog(extended), ...sendAll(peersOf(member), entry)] };
}

function onStore(
  member: QuorumReplicationState,
  from: NodeId,
  { term, start, entries, commit }: QuorumMessage & { kind: 'store' },
): MemberUpdate {
  if (term < member.term) return ignore(member);
  const follower = becomeFollower(member, term, from);
  // The member continues the log of a leader that it already follows. From a new leader, it accepts only the whole log.
  const prefix = member.logTerm === term ? member.log : [];
  const isContiguous = start <= prefix.length;
  const log = isContiguous ? [...prefix, ...entries.slice(prefix.length - start)] : prefix;
  const committed = Math.max(member.commit, Math.min(commit, log.length));
  const stored = isContiguous ? { ...follower, logTerm: term, log, commit: committed } : follower;
  return {
    member: stored,
    effects: [
      ...(isContiguous ? [persistLog(stored)] : []),
      send(from, { kind: 'stored', term, position: log.length }),
      resetElectionTimer(),
    ],
  };
}

function onStored(
  member: QuorumReplicationState,
  from: NodeId,
  { term, position }: QuorumMessage & { kind: 'stored' },
  { acknowledge }: QuorumSolution,
): MemberUpdate {
  const { role } = member;
  if (role.kind !== 'leader' || term !== member.term) return ignore(member);
  const progress = acknowledge(role.progress, from, position);
  return { member: { ...member, role: { kind: 'leader', progress } }, effects: [] };
}

/** Starts a new term in which this member tries to become the leader. */
function campaign(member: QuorumReplicationState, solution: QuorumSolution): MemberUpdate {
  const { self, logTerm, log } = member;
  const term = member.term + 1;
  const candidate: QuorumReplicationState = {
    ...member,
    term,
    role: { kind: 'candidate', promises: { [self]: { logTerm, log } } },
  };
  if (member.members.length === 1) return becomeLeader(candidate, solution);
  return {
    member: candidate,
    effects: [
      persistLog(candidate),
      ...sendAll(peersOf(member), { kind: 'prepare', term } as const),
      resetElectionTimer(),
    ],
  };
}

function onPrepare(member: QuorumReplicationState, from: NodeId, term: number): MemberUpdate {
  if (term <= member.term) return ignore(member);
  const promised = becomeFollower(member, term, null);
  const { logTerm, log } = promised;
  return {
    member: promised,
    effects: [
      persistLog(promised),
      send(from, { kind: 'promise', term, logTerm, log }),
      resetElectionTimer(),
    ],
  };
}

function onPromise(
  member: QuorumReplicationState,
  from: NodeId,
  { term, logTerm, log }: QuorumMessage & { kind: 'promise' },
  solution: QuorumSolution,
): MemberUpdate {
  if (member.role.kind !== 'candidate' || term !== member.term) return ignore(member);
  const promises = { ...member.role.promises, [from]: { logTerm, log } };
  const logs = Object.values(promises);
  if (logs.length < majorityOf(member.members.length))
    return { member: { ...member, role: { kind: 'candidate', promises } }, effects: [] };
  const [best] = logs.sort((a, b) => b.logTerm - a.logTerm || b.log.length - a.log.length);
  return becomeLeader({ ...member, log: best!.log }, solution);
}

function becomeLeader(member: QuorumReplicationState, { newLeader, append }: QuorumSolution): MemberUpdate {
  const { self, members, term, log, commit } = member;
  // Appending no entries recomputes the commit position, so that the leader of a one-member group commits its
  // log immediately.
  const progress = append(newLeader(self, members, log.length, commit), 0);
  const leader: QuorumReplicationState = { ...member, logTerm: term, role: { kind: 'leader', progress } };
  return {
    member: leader,
    effects: [
      persistLog(leader),
      note(`becomes leader in term ${term}, with ${log.length} entries`),
      ...sendMissing(leader),
      cancelTimer('election'),
      setTimer('heartbeat', heartbeatIntervalMs),
    ],
  };
}

const becomeFollower = (
  member: QuorumReplicationState,
  term: number,
  leader: NodeId | null,
): QuorumReplicationState => ({
  ...member,
  term,
  role: { kind: 'follower', leader },
});

const peersOf = ({ members, self }: QuorumReplicationState) => members.filter((member) => member !== self);

/** Sends every member the entries that it has not acknowledged. */
function sendMissing(member: QuorumReplicationState) {
  const { role, term, log, commit } = member;
  if (role.kind !== 'leader') return [];
  return peersOf(member).map((to) => {
    const start = Math.min(role.progress.acknowledged[to] ?? 0, log.length);
    return send(to, { kind: 'store', term, start, entries: log.slice(start), commit } as const);
  });
}

const persistLog = ({ term, logTerm, log }: QuorumReplicationState) => persist('log', { term, logTerm, log });

/** Restarts the election timer, with a new random timeout each time. */
const resetElectionTimer = () => setTimer('election', [150, 300]);

const heartbeatIntervalMs = 50;
