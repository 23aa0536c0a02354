import type { NodeId, Time, World } from '../../../sim/index.ts';
import { ClusterTestError, createClusterTest } from '../cluster-tests/cluster-test.ts';
import { serversExcept } from '../cluster-tests/helpers.ts';
import { countRpcs } from '../cluster-tests/rpc-counts.ts';
import { observe } from '../server-view.ts';
import type { HostedSystem } from './system.ts';
import type { HostedState } from './program.ts';
import { timeoutMs } from './stall.ts';

/** The run violated an invariant or linearizability. */
export class Violation extends Error {}

/** The leader, and then as many others as the cluster has. */
type Servers = readonly [NodeId, NodeId, NodeId, NodeId, NodeId];

export type Driver = ReturnType<typeof createDriver>;

/** A `ClusterTest` that steers servers of any design, by deciding only which messages arrive. */
export function createDriver(system: HostedSystem, world: World<HostedState, string>) {
  function stopIf() {
    // Seven servers with a tick of 1 ms stay below this.
    if (world.events > 20_000 + 10 * world.now)
      throw new ClusterTestError(
        `The run had ${world.events} events by ${world.now} ms. Look for messages or timers that trigger each other.`,
      );
    return system.invariant!(world);
  }
  function run(until: Time) {
    const violation = world.run({ until, stopIf, budget: Infinity });
    if (violation !== undefined) throw new Violation(violation);
  }
  function viewOf(state: unknown) {
    const { role, currentTerm, lastApplied } = state as HostedState;
    return observe({ role, currentTerm, log: [], commitIndex: lastApplied });
  }
  const cluster = createClusterTest(world, run, system.committed, { timeoutMs, viewOf });
  const isLeader = (node: NodeId) => world.status(node) === 'up' && world.state(node).role.kind === 'leader';
  let writes = 0;

  /** Stops before any message of the deciding step arrives. It isn't a failure if the condition never holds. */
  function waitUpTo(ms: Time, condition: () => boolean): boolean {
    for (const end = world.now + ms; !condition() && world.now < end;) cluster.wait(3);
    return condition();
  }
  /** Connects these servers, and isolates each of the others. */
  function connect(...nodes: readonly NodeId[]) {
    cluster.isolate();
    const last = world.trace().script.at(-1);
    if (last?.intervention.kind !== 'heal-all') world.do({ kind: 'heal-all' });
    cluster.isolate(...serversExcept(world.nodes, ...nodes));
  }
  return {
    ...cluster,
    // Efficiency isn't judged, so the shared cases' message budgets count nothing.
    rpcCounts: () => countRpcs({ ...world.trace(), events: [] }),
    isLeader,
    waitUpTo,
    connect,
    now: () => world.now,
    sent: world.sent,
    committed: system.committed,
    termOf: (node: NodeId) => world.state(node).currentTerm,
    applied: (node: NodeId) => world.state(node).lastApplied,
    diskBytes: (node: NodeId) =>
      JSON.stringify([...system.processes.get(node)!.disk].filter(([, value]) => value !== null)).length,
    cut: (from: NodeId, to: NodeId) => world.do({ kind: 'cut', from, to, directions: 'one' }),
    /** Commits a write, and returns the leader followed by the other servers. */
    settle() {
      cluster.converge();
      cluster.expect(system.committed() > 0, 'A write received a response, but no server applied an entry.');
      const leader = cluster.leader();
      return [leader, ...serversExcept(world.nodes, leader)] as unknown as Servers;
    },
    /** Sends distinct writes that are never retried. */
    write(to: NodeId, count = 1, waitMs = 45) {
      for (let n = 0; n < count; n++) cluster.submit(`set y ${++writes}`, { client: 'writer', to });
      cluster.wait(waitMs);
    },
    read: (to: NodeId) => void cluster.submit('get x', { client: 'reader', to }),
    /** Delivers copies of a link's `count` messages up to number `last`, whether or not they arrived before. */
    redeliver(from: NodeId, to: NodeId, count: number, last = world.sent(from, to)) {
      for (let nth = Math.max(1, last - count + 1); nth <= last; nth++)
        world.do({ kind: 'duplicate', from, to, nth, after: 1 });
      cluster.wait(1);
    },
    reboot(...nodes: readonly NodeId[]) {
      cluster.crash(...nodes);
      cluster.restart(...nodes);
    },
  };
}
