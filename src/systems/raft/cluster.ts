import type { NodeId, System, World } from '../../sim/index.ts';
import { createChecker, watch, type InvariantViolation, type Checker } from './invariants/checker.ts';
import { isRead, keyValues, readCommand, type KeyValueCommand, type KeyValues } from './key-value.ts';
import { checkLinearizability } from './linearizable.ts';
import type { RaftOptions } from './options.ts';
import { raftServer } from './step.ts';
import type { Administration, LogIndex, Message, Reply, Server } from './types.ts';

export interface ClusterOptions extends Omit<RaftOptions<KeyValueCommand>, 'isRead'> {
  /** All servers, including those that are not members yet (see `members`); n1 to n3 by default. */
  readonly servers?: readonly NodeId[];
}

export type Cluster = System<
  Server<KeyValues, KeyValueCommand>,
  Message<KeyValues, KeyValueCommand>,
  KeyValueCommand | Administration,
  Reply
>;

/**
 * A cluster that replicates a key-value machine, and its invariants: the five properties of Figure 3 after every event,
 * and linearizability at the end of the run.
 */
export function raftSystem({ servers = ['n1', 'n2', 'n3'], ...options }: ClusterOptions = {}): Cluster &
  Pick<RaftPromises, 'committedIn'> {
  return {
    nodes: servers,
    program: () => raftServer(keyValues, { ...options, isRead }),
    clients: retryingClients,
    readCommand,
    ...raftProperties(),
  };
}

/**
 * Clients that follow a redirect to the leader. They ask the next server if they get no answer, or if the server knows
 * no leader.
 */
export const retryingClients: NonNullable<Cluster['clients']> = {
  retryAfter: 150,
  tries: 100,
  redirect: (reply) => (reply.kind === 'not-leader' ? reply.leader : undefined),
  isAnswer: (reply) => reply.kind !== 'not-leader',
};

export interface RaftPromises extends Required<Pick<System, 'always' | 'inTheEnd'>> {
  /** The highest index that any server has known to be committed so far. */
  committedIn(world: World): LogIndex;
}

/** The invariants of every Raft cluster with a key-value machine, including one whose servers a learner wrote. */
export function raftProperties(): RaftPromises {
  const watches = new WeakMap<
    World,
    { readonly look: () => InvariantViolation | undefined; readonly checker: Checker }
  >();
  const watchOf = (world: World) => {
    let watched = watches.get(world);
    if (watched === undefined) {
      const checker = createChecker();
      watches.set(world, (watched = { checker, look: watch(world, checker) }));
    }
    return watched;
  };
  return {
    always: (world) => watchOf(world).look()?.sentence,
    inTheEnd: (trace, world) => checkLinearizability(trace, watchOf(world).checker.log()),
    committedIn: (world) => watchOf(world).checker.committed.last,
  };
}
