/** Interoperability testing: our servers and unmodified etcd/raft nodes form one cluster, under the Raft fuzzer's faults. */
import { runScenario, seededRandom, type NodeId, type ScriptLine, type World } from '../../src/sim/index.ts';
import { generateRaftFuzzCase, typicalRecoveryMs } from '../../src/systems/raft/fuzz/storm.ts';
import { observe, type AnyServer, type Cluster } from '../../src/systems/raft/index.ts';
import { stormCluster } from '../course/raft/storms.ts';
import { raftNode } from '../exercises/raft/raft-node/solution.ts';
import type { CaseResult, ConformanceCheck } from './check.ts';
import { etcdNode, startEtcd, withEtcdAdapter, type EtcdProcess } from './etcd-node.ts';
import { startPorcupine } from './porcupine.ts';

type Implementation = 'server' | 'raft-node';

/** The features that the `raft-node` exercise lacks are turned off in its etcd/raft peers too. */
const basicRaft = { preVote: false, reads: 'log', snapshotAfter: Infinity } as const;

/** Membership changes are left out, because the two implementations apply them at different times. See README.md. */
const isSupported = ({ do: action }: ScriptLine, implementation: Implementation): boolean =>
  action.kind !== 'request' ||
  action.client !== 'admin' ||
  (implementation === 'server' && !/^(add|remove) /.test(String(action.command)));

/** Runs the fuzzer's scenario for a seed. At least one server runs etcd/raft, and at least one runs our code. */
function runMixedCluster(etcd: EtcdProcess, implementation: Implementation, seed: number) {
  const storm = generateRaftFuzzCase(seed);
  const servers = storm.cluster.servers!;
  const cluster = { ...storm.cluster, members: servers, ...(implementation === 'raft-node' && basicRaft) };
  const etcdServers = servers.slice(0, 1 + seededRandom(seed).integer(servers.length - 1));
  const script = storm.scenario.script.filter((line) => isSupported(line, implementation));
  const base = stormCluster({ ...storm, cluster, mustRecover: true });
  const leaders = new Map<number, NodeId>();

  function recordLeaders(world: World): void {
    for (const node of servers) {
      const view = observe(world.state(node));
      if (view?.role === 'leader') leaders.set(view.currentTerm, node);
    }
  }

  const system: Cluster = {
    ...base,
    program: (node) =>
      etcdServers.includes(node)
        ? (etcdNode(etcd, etcdServers, cluster) as AnyServer)
        : withEtcdAdapter(implementation === 'server' ? base.program(node) : raftNode),
    always(world) {
      recordLeaders(world);
      return base.always!(world);
    },
  };

  function runUntil(until: number | null) {
    etcd({ op: 'seed', value: seed });
    return runScenario(system, { ...storm.scenario, script, until }, { checks: false, trace: 'clients' });
  }

  // Most clusters recover soon after the last fault. One that doesn't is run again with the full time.
  const short = runUntil(typicalRecoveryMs);
  const run = short.failure?.of === 'inTheEnd' ? runUntil(storm.scenario.until) : short;
  return { ...run, etcdServers, leaders: [...leaders.values()] };
}

const ledByEtcd = 'terms led by etcd/raft';
const ledByUs = 'terms led by our code';

/** Raft's invariants must hold after every event, the history must be linearizable, and the cluster must recover. */
export const mixedCluster = (implementation: Implementation): ConformanceCheck => ({
  title: `${implementation === 'server' ? 'Our server' : 'The raft-node solution'} in a cluster with etcd/raft`,
  requiredCounts: [ledByEtcd, ledByUs, 'Porcupine: linearizable'],
  *run(seeds): Iterable<CaseResult> {
    const [etcd, porcupine] = [startEtcd(), startPorcupine()];
    for (const seed of seeds) {
      const { judgement, trace, etcdServers, leaders } = runMixedCluster(etcd, implementation, seed);
      const verdict = porcupine(trace);
      const problem =
        judgement.kind !== 'kept'
          ? judgement.sentence
          : verdict === 'not linearizable' && 'Porcupine says that the history is not linearizable.';
      yield {
        seed,
        counts: [
          `Porcupine: ${verdict}`,
          ...leaders.map((node) => (etcdServers.includes(node) ? ledByEtcd : ledByUs)),
        ],
        failure: problem ? `${problem} (etcd/raft ran on ${etcdServers.join(', ')}.)` : undefined,
      };
    }
  },
});
