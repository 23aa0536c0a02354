/** Interoperability testing: our servers and unmodified etcd/raft nodes form one cluster, under the Raft fuzzer's faults. */
import {
  historyOf,
  runScenario,
  seededRandom,
  type NodeId,
  type ScriptLine,
  type Trace,
  type World,
} from '../../src/sim/index.ts';
import { generateRaftFuzzCase, typicalRecoveryMs } from '../../src/systems/raft/fuzz/fuzz-case.ts';
import { observe, termAt, type AnyServer, type Cluster, type Reply } from '../../src/systems/raft/index.ts';
import type { RaftServerView } from '../../src/systems/raft/server-view.ts';
import { fuzzCluster } from '../course/raft/fuzz.ts';
import { raftNode } from '../exercises/raft/raft-node/solution.ts';
import type { CaseResult, ConformanceCheck } from './check.ts';
import { etcdNode, startEtcd, withEtcdAdapter, type EtcdProcess } from './etcd-node.ts';
import { startPorcupine } from './porcupine.ts';

type Implementation = 'server' | 'raft-node';

/** The features that the `raft-node` exercise lacks are turned off in its etcd/raft peers too. */
const basicRaft = { preVote: false, reads: 'log', snapshotAfter: Infinity } as const;

/** Membership changes are left out, because the two implementations apply them at different times. See README.md. */
const isSupported = ({ intervention: action }: ScriptLine, implementation: Implementation): boolean =>
  action.kind !== 'request' ||
  action.client !== 'admin' ||
  (implementation === 'server' && !/^(add|remove) /.test(String(action.command)));

const ledByEtcd = 'terms led by etcd/raft';
const ledByUs = 'terms led by our code';
const replicatedToUs = 'runs in which our code committed an entry of an etcd/raft leader';
const replicatedToEtcd = 'runs in which etcd/raft committed an entry of our leader';

/**
 * A leader advances its commit index only to an entry from its own term (Raft paper, §5.4.2). Random faults rarely
 * produce all of Figure 8, in which such an entry is then lost, so the rule is checked directly.
 */
function findOldTermCommit(
  node: NodeId,
  before: RaftServerView | null | undefined,
  after: RaftServerView,
): string | undefined {
  const { role, currentTerm, commitIndex, log } = after;
  const isSameLeader = role === 'leader' && before?.role === 'leader' && before.currentTerm === currentTerm;
  if (!isSameLeader || commitIndex <= before.commitIndex) return undefined;
  const term = termAt(log, commitIndex);
  if (term === currentTerm) return undefined;
  return `${node}, leader of term ${currentTerm}, committed entry ${commitIndex} of term ${term} by counting replicas.`;
}

const hasCompletedCommand = (trace: Trace): boolean =>
  historyOf<unknown, Reply>(trace).some(
    ({ command, response }) => typeof command === 'string' && response?.reply.kind === 'done',
  );

/** Runs the fuzzer's scenario for a seed. At least one server runs etcd/raft, and at least one runs our code. */
function runMixedCluster(etcd: EtcdProcess, implementation: Implementation, seed: number) {
  const fuzzCase = generateRaftFuzzCase(seed);
  const servers = fuzzCase.cluster.servers!;
  const cluster = { ...fuzzCase.cluster, members: servers, ...(implementation === 'raft-node' && basicRaft) };
  const etcdServers = servers.slice(0, 1 + seededRandom(seed).integer(servers.length - 1));
  const script = fuzzCase.scenario.script.filter((line) => isSupported(line, implementation));
  const base = fuzzCluster({ ...fuzzCase, cluster, mustRecover: true });
  const leaders = new Map<number, NodeId>();
  const views = new Map<NodeId, RaftServerView | null>();
  const replicated = new Set<string>();
  const runsEtcd = (node: NodeId) => etcdServers.includes(node);

  /** Records who leads and whose entries are committed, and returns a violation of the commit rule. */
  function observeServers(world: World): string | undefined {
    for (const node of servers) {
      const [before, view] = [views.get(node), observe(world.state(node))];
      views.set(node, view);
      if (view === null) continue;
      if (view.role === 'leader') leaders.set(view.currentTerm, node);
      if (view.commitIndex === before?.commitIndex) continue;
      const author = leaders.get(termAt(view.log, view.commitIndex) ?? 0);
      if (author !== undefined && runsEtcd(author) !== runsEtcd(node))
        replicated.add(runsEtcd(node) ? replicatedToEtcd : replicatedToUs);
      const violation = findOldTermCommit(node, before, view);
      if (violation) return violation;
    }
    return undefined;
  }

  const system: Cluster = {
    ...base,
    program: (node) =>
      runsEtcd(node)
        ? (etcdNode(etcd, etcdServers, cluster) as AnyServer)
        : withEtcdAdapter(implementation === 'server' ? base.program(node) : raftNode),
    invariant: (world) => base.invariant!(world) ?? observeServers(world),
  };

  function runUntil(until: number | null) {
    views.clear();
    etcd({ op: 'seed', value: seed });
    return runScenario(system, { ...fuzzCase.scenario, script, until }, { checks: false, trace: 'clients' });
  }

  // Most clusters recover soon after the last fault. One that doesn't is run again with the full time.
  const short = runUntil(typicalRecoveryMs);
  const run = short.failure?.source === 'finalCheck' ? runUntil(fuzzCase.scenario.until) : short;
  const terms = [...leaders.values()].map((node) => (runsEtcd(node) ? ledByEtcd : ledByUs));
  return { ...run, etcdServers, counts: [...terms, ...replicated] };
}

/** Raft's invariants must hold after every event, the history must be linearizable, and the cluster must recover. */
export const mixedCluster = (implementation: Implementation): ConformanceCheck => ({
  title: `${implementation === 'server' ? 'Our server' : 'The raft-node solution'} in a cluster with etcd/raft`,
  minCounts: { [replicatedToUs]: 25, [replicatedToEtcd]: 25, 'Porcupine: linearizable': 50 },
  *run(seeds): Iterable<CaseResult> {
    const [etcd, porcupine] = [startEtcd(), startPorcupine()];
    for (const seed of seeds) {
      const { checkResult, trace, etcdServers, counts } = runMixedCluster(etcd, implementation, seed);
      const verdict = porcupine(trace);
      const problem =
        checkResult.kind !== 'ok'
          ? checkResult.message
          : verdict === 'not linearizable'
            ? 'Porcupine says that the history is not linearizable.'
            : !hasCompletedCommand(trace) && 'No client command completed, so there was no history to check.';
      yield {
        seed,
        counts: [`Porcupine: ${verdict}`, ...counts],
        failure: problem ? `${problem} (etcd/raft ran on ${etcdServers.join(', ')}.)` : undefined,
      };
    }
  },
});
