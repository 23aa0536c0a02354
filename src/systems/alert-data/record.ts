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
import type { Member, Reading } from '#solution/in-production/alert';
import type { NightName } from './nights.ts';
import { printReading } from './metric-sample.ts';

/** What makes a night different from a quiet one. */
interface Plan {
  /** Interventions, as in a scenario. */
  readonly script?: string;
  /** How much a payment stores at this second; 1 by default. */
  readonly size?: (second: number) => number;
}

const plans: Readonly<Record<NightName, Plan>> = {
  'slow-disk': { script: 'at 40s syncs take 400ms on n1' },
  upgrade: {
    script: ['n3', 'n2', 'n1']
      .map((server, nth) => `at ${40 + 20 * nth}s stop ${server}\nat ${44 + 20 * nth}s restart ${server}`)
      .join('\n'),
  },
  burst: {
    script: 'at 40s syncs take 300ms\nat 45s syncs take 5ms',
    size: (second) => (second >= 40 && second < 45 ? 60 : 1),
  },
  'cut-off': { script: 'at 40s partition n3 | n1 n2' },
  'no-room': { size: (second) => (second >= 40 ? 160 : 1) },
};

/** Every version of a value takes room, as in etcd. So only the sizes count here. */
const room = 100_000;
const store: StateMachine<number, number, 'stored' | 'no space'> = {
  initial: room / 2,
  apply: (used, size) =>
    used + size > room ? { state: used, output: 'no space' } : { state: used + size, output: 'stored' },
};

const servers = ['n1', 'n2', 'n3'];
const paymentEvery = 100;
/** The times of etcd: a heartbeat every 100 ms, an election after one to two seconds without any. */
const etcd = { electionTimeout: [1000, 2000], heartbeatEvery: 100, snapshotAfter: 200 } as const;
const system: System<Server<number, number>, Message<number, number>, number | AdminCommand, Reply> = {
  nodes: servers,
  program: () => raftServer(store, etcd),
  clients: { ...retryingClients, retryAfter: 1000 },
  readCommand: Number,
};

/** The text of `recorded.json`. */
export const recordNights = (): string =>
  `${JSON.stringify(
    Object.fromEntries(Object.entries(plans).map(([name, plan]) => [name, record(plan).map(printReading)])),
    null,
    2,
  )}\n`;

/** Runs a cluster for so many seconds, and reads after each of them what monitoring would. */
function record(plan: Plan, seconds = 100): readonly Reading[] {
  const world = begin(plan, seconds);
  const times = watchTimes(world);
  const leaders = ['n1'];
  return Array.from({ length: seconds }, (_, nth) => {
    world.run({ until: (nth + 1) * 1000, budget: 1_000_000 });
    const { slowestAnswer, syncs } = times();
    const committed = servers.map((name) => world.state(name).commitIndex);
    const members = servers.map((name, at): Member => {
      const { role, machine } = world.state(name);
      const isUp = world.status(name) !== 'down';
      return {
        name,
        isUp,
        isLeader: isUp && role.kind === 'leader',
        syncTime: mean(syncs[name] ?? []),
        behind: Math.max(...committed) - committed[at]!,
        used: Math.round((machine / room) * 100),
      };
    });
    const leader = members.find(({ isLeader }) => isLeader);
    if (leader && leader.name !== leaders.at(-1)) leaders.push(leader.name);
    return { members, leaderChanges: leaders.length - 1, slowestAnswer };
  });
}

function begin({ script = '', size = () => 1 }: Plan, seconds: number): World<Server<number, number>> {
  const payments = Array.from({ length: (seconds * 1000) / paymentEvery }, (_, nth) => {
    const at = nth * paymentEvery + 50;
    return `at ${at}ms client c${nth} sends ${size(at / 1000)} to n1`;
  });
  const quiet = ['seed 1', 'latency 1ms to 3ms', 'syncs take 5ms', 'fire election of n1'];
  const scenario = parseScenario([...quiet, ...payments, script].join('\n'));
  return startScenario(system, scenario, { trace: 1_000_000, checks: false });
}

/** Returns how long the slowest answer and all syncs took that have ended since the last call. */
function watchTimes(world: World<Server<number, number>>) {
  const begun = new Map<string, Time>();
  let seen = 0;
  return () => {
    const { events } = world.trace();
    const syncs: Record<string, Time[]> = {};
    let slowestAnswer = 0;
    for (const event of events.slice(seen)) {
      if (event.kind === 'invoke' || event.kind === 'syncing') begun.set(event.node, event.at);
      if (event.kind === 'synced') (syncs[event.node] ??= []).push(event.at - begun.get(event.node)!);
      if (event.kind === 'return')
        slowestAnswer = Math.max(slowestAnswer, Math.round(event.at - begun.get(event.node)!));
    }
    seen = events.length;
    return { slowestAnswer, syncs };
  };
}

const mean = (times: readonly Time[]): Time =>
  times.length === 0 ? 0 : Math.round(times.reduce((sum, time) => sum + time, 0) / times.length);
