/** Converts between the mutable `Server` that handlers work on, and the plain, immutable state of the simulator. */
import type { NodeId } from '../../../sim/index.ts';
import type { Sessions } from '../types.ts';
import { toExerciseEntry, toSimulatedEntries, type IsNoOp, type SimulatedEntry } from './entries.ts';
import type { Progress, Server } from './types.ts';

/** The invariants and the figures read it like the state of the course's own server. */
export interface SimulatedServer {
  readonly self: NodeId;
  readonly members: readonly NodeId[];
  readonly role: { readonly kind: Server['role'] };
  readonly leader: NodeId | null;
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly votes: readonly NodeId[];
  readonly log: readonly SimulatedEntry[];
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly progress: Readonly<Record<NodeId, Progress>>;
  /** These two repeat `progress`, in the form that the figures read. */
  readonly nextIndex: Readonly<Record<NodeId, number>>;
  readonly matchIndex: Readonly<Record<NodeId, number>>;
  readonly machine: unknown;
  readonly sessions: Sessions;
}

export const initialState = (
  self: NodeId,
  members: readonly NodeId[],
  machine: unknown,
): SimulatedServer => ({
  self,
  members,
  role: { kind: 'follower' },
  leader: null,
  currentTerm: 0,
  votedFor: null,
  votes: [],
  log: [],
  commitIndex: 0,
  lastApplied: 0,
  progress: {},
  nextIndex: {},
  matchIndex: {},
  machine,
  sessions: [],
});

export function toServer(state: SimulatedServer): Server {
  const { self, members, log } = state;
  const progress = new Map<string, Progress>();
  for (const peer in state.progress) progress.set(peer, { ...state.progress[peer]! });
  return {
    id: self,
    members: [...members],
    peers: members.filter((member) => member !== self),
    role: state.role.kind,
    leader: state.leader,
    currentTerm: state.currentTerm,
    votedFor: state.votedFor,
    votes: new Set(state.votes),
    log: log.map(toExerciseEntry),
    lastLogIndex: log.length,
    lastLogTerm: log.at(-1)?.term ?? 0,
    commitIndex: state.commitIndex,
    lastApplied: state.lastApplied,
    progress,
  };
}

/** The result shares `before`'s log if the entries are the same. */
export function toState(server: Server, before: SimulatedServer, isNoOp: IsNoOp): SimulatedServer {
  const log = toSimulatedEntries(server.log, isNoOp);
  const isSameLog =
    log.length === before.log.length && log.every((entry, index) => entry === before.log[index]);
  const nextIndex: Record<NodeId, number> = {};
  const matchIndex: Record<NodeId, number> = {};
  const progress: Record<NodeId, Progress> = {};
  for (const [peer, peerProgress] of server.progress) {
    progress[peer] = { ...peerProgress };
    nextIndex[peer] = peerProgress.nextIndex;
    matchIndex[peer] = peerProgress.matchIndex;
  }
  return {
    ...before,
    role: server.role === before.role.kind ? before.role : { kind: server.role },
    leader: server.leader,
    currentTerm: server.currentTerm,
    votedFor: server.votedFor,
    votes: [...server.votes],
    log: isSameLog ? before.log : log,
    commitIndex: server.commitIndex,
    lastApplied: server.lastApplied,
    progress,
    nextIndex,
    matchIndex,
  };
}
