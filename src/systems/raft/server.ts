import type { NodeId } from '../../sim/index.ts';
import { emptyLog } from './log.ts';
import { membersAfter } from './membership.ts';
import type { Leader, Log, Reply, RaftRole, Server } from './types.ts';

/** A mutable copy that only the current step can see. */
export type MutableDraft<Data> = { -readonly [Field in keyof Data]: Data[Field] };

/** The state of a server that has never run. */
export const newServer = <State>(
  self: NodeId,
  members: readonly NodeId[],
  machine: State,
): Server<State, never> => ({
  self,
  currentTerm: 0,
  votedFor: null,
  log: emptyLog,
  snapshot: null,
  role: { kind: 'follower', leader: null },
  commitIndex: 0,
  lastApplied: 0,
  machine,
  sessions: [],
  members,
  initialMembers: members,
  lastContact: null,
});

/** Copies field by field, because `{ ...server }` takes V8 about fifty times longer. */
export const mutableServerCopy = <State, Command>(
  server: Server<State, Command>,
): MutableDraft<Server<State, Command>> => ({
  self: server.self,
  currentTerm: server.currentTerm,
  votedFor: server.votedFor,
  log: server.log,
  snapshot: server.snapshot,
  role: server.role,
  commitIndex: server.commitIndex,
  lastApplied: server.lastApplied,
  machine: server.machine,
  sessions: server.sessions,
  members: server.members,
  initialMembers: server.initialMembers,
  lastContact: server.lastContact,
});

export const mutableLeaderCopy = (leader: Leader): MutableDraft<Leader> => ({
  kind: 'leader',
  nextIndex: leader.nextIndex,
  matchIndex: leader.matchIndex,
  round: leader.round,
  ackedRound: leader.ackedRound,
  checkedRound: leader.checkedRound,
  reads: leader.reads,
  transfer: leader.transfer,
});

/**
 * Whether a step has changed nothing. The fields that change most often come first. The other fields need no
 * comparison: a new snapshot always comes with a new log, and a new machine with a new commit index.
 */
export const isServerUnchanged = (a: Server<unknown, unknown>, b: Server<unknown, unknown>): boolean =>
  a.role === b.role &&
  a.log === b.log &&
  a.lastContact === b.lastContact &&
  a.currentTerm === b.currentTerm &&
  a.votedFor === b.votedFor &&
  a.commitIndex === b.commitIndex &&
  a.members === b.members;

/** Replaces the log, and updates the members, which depend on it. */
export function setLog<Command>(server: MutableDraft<Server<unknown, Command>>, log: Log<Command>): void {
  server.members = membersAfter(server, log);
  server.log = log;
}

/** A copy of the record with one value changed, or the same record if it already has that value. */
export function withNodeValue(
  record: Readonly<Record<NodeId, number>>,
  key: NodeId,
  value: number,
): Readonly<Record<NodeId, number>> {
  if (record[key] === value) return record;
  const copy = { ...record };
  copy[key] = value;
  return copy;
}

export const otherMembers = ({ members, self }: Pick<Server<unknown, unknown>, 'members' | 'self'>) =>
  members.filter((member) => member !== self);

/** The reply to a request that needs the leader. It names the leader if this server knows it. */
export const notLeaderReply = (role: RaftRole): Reply => ({
  kind: 'not-leader',
  leader: role.kind === 'follower' ? role.leader : null,
});

export const doneReply = (output: unknown): Reply => ({ kind: 'done', output });
export const refusedReply = (why: string): Reply => ({ kind: 'refused', why });
