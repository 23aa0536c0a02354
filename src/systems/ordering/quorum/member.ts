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
import { sameRequest, type Answer, type ClientRequest, type RedirectReply } from '../request.ts';
import { acknowledge, append, newLeader, type Leader } from './commit-position.ts';
import type { QuorumLog, QuorumMessage } from './messages.ts';
import { majorityOf } from './majority.ts';

/** The functions with which a leader counts acknowledgments. An exercise can replace them. */
export type QuorumSolution = typeof quorumSolution;
export const quorumSolution = { newLeader, append, acknowledge };

export interface QuorumOptions {
  /** How many members must store an entry before it is committed. With `all`, one missing member stops the whole group. */
  readonly needs?: 'majority' | 'all';
  readonly counting?: QuorumSolution;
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
  | { readonly kind: 'leader'; readonly counted: Leader };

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
  { needs = 'majority', counting = quorumSolution }: QuorumOptions = {},
): Program<QuorumMemberState<State, string, Output>, QuorumMessage, string, Answer<Output> | RedirectReply> {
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
      const { member, effects } = handleInput(before, input, counting);
      const applied = applyCommitted(before, { ...member, commit: committed(member, needs) });
      return { state: applied.state, effects: [...effects, ...applied.effects] };
    },
  };
}

/**
 * The commit position. A leader computes it from the acknowledgments, and a follower has it from its leader's
 * messages.
 */
function committed({ role, log, commit }: QuorumReplicationState, needs: QuorumOptions['needs']): number {
  if (role.kind !== 'leader') return commit;
  const { counted } = role;
  const stored = needs === 'all' ? storedByAll(counted) : counted.commit;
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
  counting: QuorumSolution,
): MemberUpdate {
  const isLeader = member.role.kind === 'leader';
  switch (input.kind) {
    case 'start': {
      const saved = input.disk['log'] as Pick<QuorumReplicationState, 'term' | 'logTerm' | 'log'> | undefined;
      if (saved)
        return { member: follow({ ...member, ...saved }, saved.term, null), effects: [resetElectionTimer()] };
      return member.self === member.members[0]
        ? lead(member, counting)
        : { member, effects: [resetElectionTimer()] };
    }
    case 'request': {
      const { client, request, command } = input;
      return onRequest(member, { client, request, command }, counting);
    }
    case 'timer':
      if (input.timer === 'patience') return isLeader ? ignore(member) : campaign(member, counting);
      if (!isLeader) return ignore(member);
      return { member, effects: [...sendMissing(member), setTimer('beat', heartbeatIntervalMs)] };
    case 'message': {
      const { from, message } = input;
      switch (message.kind) {
        case 'store':
          return onStore(member, from, message);
        case 'stored':
          return onStored(member, from, message, counting);
        case 'prepare':
          return onPrepare(member, from, message.term);
        case 'promise':
          return onPromise(member, from, message, counting);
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
    const elsewhere = role.kind === 'follower' ? role.leader : null;
    return { member, effects: elsewhere === null ? [] : [reply(request, { elsewhere })] };
  }
  const extended: QuorumReplicationState = {
    ...member,
    log: [...log, request],
    role: { kind: 'leader', counted: append(role.counted, 1) },
  };
  // Send only the new entry. Each heartbeat repeats the entries that were not acknowledged.
  const entry = { kind: 'store', term, start: log.length, entries: [request], commit } as const;
  return { member: extended, effects: [persistLog(extended), ...sendAll(others(member), entry)] };
}

function onStore(
  member: QuorumReplicationState,
  from: NodeId,
  { term, start, entries, commit }: QuorumMessage & { kind: 'store' },
): MemberUpdate {
  if (term < member.term) return ignore(member);
  const follower = follow(member, term, from);
  // The member continues the log of a leader that it already follows. From a new leader, it accepts only the whole log.
  const known = member.logTerm === term ? member.log : [];
  const fits = start <= known.length;
  const log = fits ? [...known, ...entries.slice(known.length - start)] : known;
  const committed = Math.max(member.commit, Math.min(commit, log.length));
  const stored = fits ? { ...follower, logTerm: term, log, commit: committed } : follower;
  return {
    member: stored,
    effects: [
      ...(fits ? [persistLog(stored)] : []),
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
  const counted = acknowledge(role.counted, from, position);
  return { member: { ...member, role: { kind: 'leader', counted } }, effects: [] };
}

/** Starts a new term in which this member tries to become the leader. */
function campaign(member: QuorumReplicationState, counting: QuorumSolution): MemberUpdate {
  const { self, logTerm, log } = member;
  const term = member.term + 1;
  const candidate: QuorumReplicationState = {
    ...member,
    term,
    role: { kind: 'candidate', promises: { [self]: { logTerm, log } } },
  };
  if (member.members.length === 1) return lead(candidate, counting);
  return {
    member: candidate,
    effects: [
      persistLog(candidate),
      ...sendAll(others(member), { kind: 'prepare', term } as const),
      resetElectionTimer(),
    ],
  };
}

function onPrepare(member: QuorumReplicationState, from: NodeId, term: number): MemberUpdate {
  if (term <= member.term) return ignore(member);
  const promised = follow(member, term, null);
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
  counting: QuorumSolution,
): MemberUpdate {
  if (member.role.kind !== 'candidate' || term !== member.term) return ignore(member);
  const promises = { ...member.role.promises, [from]: { logTerm, log } };
  const known = Object.values(promises);
  if (known.length < majorityOf(member.members.length))
    return { member: { ...member, role: { kind: 'candidate', promises } }, effects: [] };
  const [best] = known.sort((one, other) => other.logTerm - one.logTerm || other.log.length - one.log.length);
  return lead({ ...member, log: best!.log }, counting);
}

function lead(member: QuorumReplicationState, { newLeader, append }: QuorumSolution): MemberUpdate {
  const { self, members, term, log, commit } = member;
  // Appending no entries recomputes the commit position, so that the leader of a one-member group commits its
  // log immediately.
  const counted = append(newLeader(self, members, log.length, commit), 0);
  const leading: QuorumReplicationState = { ...member, logTerm: term, role: { kind: 'leader', counted } };
  return {
    member: leading,
    effects: [
      persistLog(leading),
      note(`becomes leader in term ${term}, with ${log.length} entries`),
      ...sendMissing(leading),
      cancelTimer('patience'),
      setTimer('beat', heartbeatIntervalMs),
    ],
  };
}

const follow = (
  member: QuorumReplicationState,
  term: number,
  leader: NodeId | null,
): QuorumReplicationState => ({
  ...member,
  term,
  role: { kind: 'follower', leader },
});

const others = ({ members, self }: QuorumReplicationState) => members.filter((member) => member !== self);

/** Sends every member the entries that it has not acknowledged. */
function sendMissing(member: QuorumReplicationState) {
  const { role, term, log, commit } = member;
  if (role.kind !== 'leader') return [];
  return others(member).map((to) => {
    const start = Math.min(role.counted.acknowledged[to] ?? 0, log.length);
    return send(to, { kind: 'store', term, start, entries: log.slice(start), commit } as const);
  });
}

const persistLog = ({ term, logTerm, log }: QuorumReplicationState) => persist('log', { term, logTerm, log });

/** Restarts the election timer, with a new random timeout each time. */
const resetElectionTimer = () => setTimer('patience', [150, 300]);

const heartbeatIntervalMs = 50;
