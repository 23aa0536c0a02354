import { observe, type RaftServerView } from '../systems/raft/server-view.ts';
import type { LogIndex } from '../systems/raft/types.ts';
import type { NodeId } from '../sim/index.ts';

/** The role of a node in its cluster, if its state has one. */
export type NodeRole = 'leader' | 'follower' | 'candidate';

const roles: Readonly<Record<string, NodeRole>> = {
  leader: 'leader',
  active: 'leader',
  primary: 'leader',
  follower: 'follower',
  standby: 'follower',
  backup: 'follower',
  candidate: 'candidate',
};

/** Many states contain the role of their node: `{ role: 'leader' }` or `{ role: { kind: 'leader' } }`. */
export function nodeRole(state: unknown): NodeRole | null {
  const role = fieldOf(state, 'role');
  const name = typeof role === 'string' ? role : fieldOf(role, 'kind');
  return typeof name === 'string' && Object.hasOwn(roles, name) ? roles[name]! : null;
}

const fieldOf = (data: unknown, key: string): unknown => (isRecord(data) ? data[key] : undefined);

/** The fields of a Raft server, extracted from its state. */
export interface RaftServerState extends RaftServerView {
  readonly leader: NodeId | null;
  /** The nodes that voted for it; empty except for candidates. */
  readonly votes: readonly NodeId[];
  /** For a leader, one value for each other member; null otherwise. */
  readonly nextIndex: Readonly<Record<NodeId, LogIndex>> | null;
  readonly matchIndex: Readonly<Record<NodeId, LogIndex>> | null;
  /** Null if the state does not contain them. */
  readonly members: readonly NodeId[] | null;
  /** Whether it's a follower that its own configuration doesn't include. */
  readonly isNonMember: boolean;
}

/** States are immutable, so the results are cached. */
const cache = new WeakMap<object, RaftServerState | null>();

/** Extracts the Raft fields from a node's state. Null if it isn't the state of a Raft server. */
export function readRaftState(state: unknown): RaftServerState | null {
  if (typeof state !== 'object' || state === null) return null;
  let server = cache.get(state);
  if (server === undefined) cache.set(state, (server = readServer(state)));
  return server;
}

/**
 * Reads the fields that every server has, and those that the course's own server and a learner's may store in
 * different places.
 */
function readServer(state: object): RaftServerState | null {
  const observed = observe(state);
  // A learner's log can contain anything.
  if (!observed?.log.entries.every(isRecord)) return null;
  const { role, ...rest } = state as Readonly<Record<string, unknown>>;
  const all = isRecord(role) ? { ...rest, ...role } : rest;
  const isLeader = observed.role === 'leader';
  const isCandidate = observed.role === 'candidate' || observed.role === 'pre-candidate';
  const members = isNames(all['members']) ? all['members'] : null;
  return {
    ...observed,
    leader: observed.role === 'follower' && typeof all['leader'] === 'string' ? all['leader'] : null,
    votes: isCandidate && isNames(all['votes']) ? all['votes'] : [],
    nextIndex: isLeader ? countsOf(all['nextIndex']) : null,
    matchIndex: isLeader ? countsOf(all['matchIndex']) : null,
    members,
    isNonMember:
      observed.role === 'follower' &&
      typeof all['self'] === 'string' &&
      members?.includes(all['self']) === false,
  };
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isNames = (value: unknown): value is readonly NodeId[] =>
  Array.isArray(value) && value.every((name) => typeof name === 'string');

const countsOf = (value: unknown): Readonly<Record<NodeId, number>> | null =>
  isRecord(value) && Object.values(value).every((count) => typeof count === 'number')
    ? (value as Readonly<Record<NodeId, number>>)
    : null;
