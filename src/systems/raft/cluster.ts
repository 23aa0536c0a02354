import type { NodeId, System, World } from '../../sim/index.ts';
import {
  createChecker,
  watchInvariants,
  type InvariantViolation,
  type InvariantChecker,
} from './invariants/checker.ts';
import { isRead, keyValueStore, readCommand, type KeyValueCommand, type KeyValues } from './key-value.ts';
import { checkLinearizability } from './linearizable.ts';
import type { RaftOptions } from './options.ts';
import { raftServer } from './step.ts';
import type { AdminCommand, LogIndex, Message, Reply, Server } from './types.ts';

export interface RaftClusterOptions extends Omit<RaftOptions<KeyValueCommand>, 'isRead'> {
  /** All servers, including those that are not members yet (see `members`); n1 to n3 by default. */
  readonly servers?: readonly NodeId[];
}

/** A Raft cluster with the key-value state machine, as a system that the simulator can run. */
export type Cluster = System<
  Server<KeyValues, KeyValueCommand>,
  Message<KeyValues, KeyValueCommand>,
  KeyValueCommand | AdminCommand,
  Reply
>;

/**
 * A simulated cluster that replicates the key-value state machine. It checks the five properties of Figure 3
 * after every event, and linearizability at the end of the run.
 */
export function raftSystem({ servers = ['n1', 'n2', 'n3'], ...options }: RaftClusterOptions = {}): Cluster &
  Pick<RaftSafetyChecks, 'commitIndexOf'> {
  return {
    nodes: servers,
    program: () => raftServer(keyValueStore, { ...options, isRead }),
    clients: retryingClients,
    readCommand,
    ...raftProperties(),
  };
}

/**
 * Clients that follow redirects to the leader. They try the next server after a timeout, or if a server knows
 * no leader.
 */
export const retryingClients: NonNullable<Cluster['clients']> = {
  retryAfter: 150,
  maxAttempts: 100,
  redirect: (reply) => (reply.kind === 'not-leader' ? reply.leader : undefined),
  isFinalReply: (reply) => reply.kind !== 'not-leader',
};

/** The checks of a Raft cluster, and access to what they have recorded. */
export interface RaftSafetyChecks extends Required<Pick<System, 'invariant' | 'finalCheck'>> {
  /** The highest index that any server has known to be committed so far. */
  commitIndexOf(world: World): LogIndex;
}

/** The invariants of every Raft cluster with a key-value machine, including one whose servers a learner wrote. */
export function raftProperties(): RaftSafetyChecks {
  const monitors = new WeakMap<
    World,
    { readonly check: () => InvariantViolation | undefined; readonly checker: InvariantChecker }
  >();
  const monitorOf = (world: World) => {
    let monitor = monitors.get(world);
    if (monitor === undefined) {
      const checker = createChecker();
      monitors.set(world, (monitor = { checker, check: watchInvariants(world, checker) }));
    }
    return monitor;
  };
  return {
    invariant: (world) => monitorOf(world).check()?.message,
    finalCheck: (trace, world) => checkLinearizability(trace, monitorOf(world).checker.log()),
    commitIndexOf: (world) => monitorOf(world).checker.committed.last,
  };
}
