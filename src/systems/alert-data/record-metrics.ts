import type { StateMachine } from '../voting/index.ts';
import {
  retryingClients,
  raftServer,
  type AdminCommand,
  type Message,
  type Reply,
  type Server,
} from '../raft/index.ts';
import { parseScenario, startScenario, type System, type Time, type World } from '../../sim/index.ts';
import type { Member, MetricsSample } from '#solution/operations/alert';
import type { MetricRunName } from './metric-runs.ts';
import { serializeMetricSample } from './metric-sample.ts';

/** The faults and workload of a recorded run. */
interface RunPlan {
  /** Interventions, as in a scenario. */
  readonly script?: string;
  /** How much a payment stores at this second; 1 by default. */
  readonly size?: (second: number) => number;
}

const plans: Readonly<Record<MetricRunName, RunPlan>> = {
  'slow-disk': { script: 'at 40s syncs take 400ms on n1' },
  upgrade: {
    script: ['n3', 'n2', 'n1']
      .map(
        (server, index) => `at ${40 + 20 * index}s stop ${server}\nat ${44 + 20 * index}s restart ${server}`,
      )
      .join('\n'),
  },
  burst: {
    script: 'at 40s syncs take 300ms\nat 45s syncs take 5ms',
    size: (second) => (second >= 40 && second < 45 ? 60 : 1),
  },
  partitioned: { script: 'at 40s partition n3 | n1 n2' },
  'disk-full': { size: (second) => (second >= 40 ? 160 : 1) },
};

/** The storage quota. As in etcd, every version of a value takes space, so the store tracks only sizes. */
const quota = 100_000;
const store: StateMachine<number, number, 'stored' | 'no space'> = {
  initial: quota / 2,
  apply: (used, size) =>
    used + size > quota ? { state: used, output: 'no space' } : { state: used + size, output: 'stored' },
};

const servers = ['n1', 'n2', 'n3'];
const paymentIntervalMs = 100;
/** etcd's default timing: a heartbeat every 100 ms, and an election timeout of one to two seconds. */
const etcdTimings = { electionTimeout: [1000, 2000], heartbeatEvery: 100, snapshotAfter: 200 } as const;
const system: System<Server<number, number>, Message<number, number>, number | AdminCommand, Reply> = {
  nodes: servers,
  program: () => raftServer(store, etcdTimings),
  clients: { ...retryingClients, retryAfter: 1000 },
  readCommand: Number,
};

/** Simulates every run, and returns the contents of `recorded.json`. */
export const recordClusterMetrics = (): string =>
  `${JSON.stringify(
    Object.fromEntries(
      Object.entries(plans).map(([name, plan]) => [name, record(plan).map(serializeMetricSample)]),
    ),
    null,
    2,
  )}\n`;

/** Runs a cluster, and samples its metrics once per second. */
function record(plan: RunPlan, seconds = 100): readonly MetricsSample[] {
  const world = startCluster(plan, seconds);
  const readLatencies = trackLatencies(world);
  const leaders = ['n1'];
  return Array.from({ length: seconds }, (_, index) => {
    world.run({ until: (index + 1) * 1000, budget: 1_000_000 });
    const { maxLatencyMs, syncs } = readLatencies();
    const commitIndexes = servers.map((name) => world.state(name).commitIndex);
    const members = servers.map((name, at): Member => {
      const { role, machine } = world.state(name);
      const isUp = world.status(name) !== 'down';
      return {
        name,
        isUp,
        isLeader: isUp && role.kind === 'leader',
        fsyncMs: mean(syncs[name] ?? []),
        replicationLag: Math.max(...commitIndexes) - commitIndexes[at]!,
        diskUsedPercent: Math.round((machine / quota) * 100),
      };
    });
    const leader = members.find(({ isLeader }) => isLeader);
    if (leader && leader.name !== leaders.at(-1)) leaders.push(leader.name);
    return { members, leaderChanges: leaders.length - 1, maxLatencyMs };
  });
}

function startCluster(
  { script = '', size = () => 1 }: RunPlan,
  seconds: number,
): World<Server<number, number>> {
  const payments = Array.from({ length: (seconds * 1000) / paymentIntervalMs }, (_, index) => {
    const at = index * paymentIntervalMs + 50;
    return `at ${at}ms client c${index} sends ${size(at / 1000)} to n1`;
  });
  const baseline = ['seed 1', 'latency 1ms to 3ms', 'syncs take 5ms', 'fire election of n1'];
  const scenario = parseScenario([...baseline, ...payments, script].join('\n'));
  return startScenario(system, scenario, { trace: 1_000_000, checks: false });
}

/** Returns a function that reports the slowest response and the sync durations since its last call. */
function trackLatencies(world: World<Server<number, number>>) {
  const startedAt = new Map<string, Time>();
  let cursor = 0;
  return () => {
    const { events } = world.trace();
    const syncs: Record<string, Time[]> = {};
    let maxLatencyMs = 0;
    for (const event of events.slice(cursor)) {
      if (event.kind === 'invoke' || event.kind === 'syncing') startedAt.set(event.node, event.at);
      if (event.kind === 'synced') (syncs[event.node] ??= []).push(event.at - startedAt.get(event.node)!);
      if (event.kind === 'return')
        maxLatencyMs = Math.max(maxLatencyMs, Math.round(event.at - startedAt.get(event.node)!));
    }
    cursor = events.length;
    return { maxLatencyMs, syncs };
  };
}

const mean = (times: readonly Time[]): Time =>
  times.length === 0 ? 0 : Math.round(times.reduce((sum, time) => sum + time, 0) / times.length);
