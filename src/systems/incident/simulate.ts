import { parseScenario, startScenario, type NodeId, type Time, type World } from '../../sim/index.ts';
import { lastIndex, retryingClients, raftSystem, type Server } from '../raft/index.ts';
import { checksumWords } from './state-checksum-words.ts';
import { servers, type IncidentCause, type IncidentDecision, type ServerName } from './incident.ts';
import {
  clientTimeoutMs,
  roundSeconds,
  type IncidentRun,
  type PaymentStatus,
  type IncidentSample,
  type ServerSample,
} from './incident-sample.ts';

const paymentIntervalMs = 200;

/**
 * Simulates an incident up to the end of round `until`. The same cause and decisions give the same run on
 * every device, which is all that keeps a team's phones in sync.
 */
export function simulateIncident(
  cause: IncidentCause,
  decided: readonly IncidentDecision[],
  until = decided.length + 1,
): IncidentRun {
  const world = startScenario(
    {
      ...raftSystem({
        servers,
        heartbeatEvery: 100,
        electionTimeout: [1_000, 2_000],
        preVote: cause.preVote ?? true,
      }),
      clients: { ...retryingClients, retryAfter: 600 },
    },
    parseScenario(scriptOf(cause, decided, until)),
    { trace: Number.POSITIVE_INFINITY, checks: false },
  );
  const sampleAt = createSampler(world);
  const ends = Array.from({ length: until * roundSeconds }, (_, index) => sampleAt(index + 1));
  const state = checksumWords([servers.map((server) => world.state(server)), decided]);
  const payments = paymentsIn(world);
  return {
    state,
    seconds: ends.map((servers, index) => ({
      servers,
      asked: firstServerAt(cause, decided, index),
      payments: payments.slice(
        (index * 1_000) / paymentIntervalMs,
        ((index + 1) * 1_000) / paymentIntervalMs,
      ),
    })),
  };
}

function scriptOf(cause: IncidentCause, decided: readonly IncidentDecision[], until: number): string {
  const payments = Array.from({ length: (until * roundSeconds * 1_000) / paymentIntervalMs }, (_, index) => {
    const at = index * paymentIntervalMs;
    return `at ${at}ms client c${index} sends add paid 40 to ${firstServerAt(cause, decided, at / 1_000)}`;
  });
  return [
    `seed 1
    latency 2ms
    syncs take 2ms
    fire election of n1`,
    cause.faults,
    decided.includes('postpone') ? '' : (cause.plan ?? ''),
    ...payments,
    ...decided.map((decision, index) => linesOf(decision, decisionSecond(index))),
  ].join('\n');
}

const decisionSecond = (index: number) => (index + 1) * roundSeconds;

/** The server that clients try first in this second. */
const firstServerAt = (
  { firstServer = 'n1' }: IncidentCause,
  decided: readonly IncidentDecision[],
  second: number,
): ServerName =>
  (decided
    .findLast((decision, index) => decision.startsWith('ask ') && decisionSecond(index) <= second)
    ?.split(' ')[1] as ServerName | undefined) ?? firstServer;

/**
 * Translates a decision into scenario lines.
 *
 * @param at the second in which it's made
 */
function linesOf(decision: IncidentDecision, at: number): string {
  const [action, server] = decision.split(' ');
  switch (action) {
    case 'lead':
      return `at ${at}s client admin${at} sends transfer to ${server} to n1`;
    case 'restart':
      return `at ${at}s stop ${server}\nat ${at + 4}s restart ${server}`;
    case 'stop':
      return `at ${at}s stop ${server}`;
    case 'cables': {
      const others = servers.filter((other) => other !== server);
      return others.map((other) => `at ${at + 8}s heal ${server} <-> ${other}`).join('\n');
    }
    default:
      return '';
  }
}

/** The status of each payment so far, in the order in which they began. */
function paymentsIn(world: World): readonly PaymentStatus[] {
  const startedAt = new Map<NodeId, Time>();
  const latencies = new Map<NodeId, Time>();
  for (const event of world.trace().events) {
    if (event.kind === 'invoke') startedAt.set(event.node, event.at);
    else if (event.kind === 'return' && !latencies.has(event.node))
      latencies.set(event.node, event.at - startedAt.get(event.node)!);
  }
  return [...startedAt]
    .filter(([client]) => client.startsWith('c'))
    .map(([client, at]) => {
      if ((latencies.get(client) ?? world.now - at) > clientTimeoutMs) return 'lost';
      return latencies.has(client) ? 'paid' : 'waits';
    });
}

/** Returns a function that runs the cluster to the end of a given second, and samples every server. */
function createSampler(world: World<Server<unknown, unknown>>) {
  const syncBegan: Record<NodeId, Time> = {};
  const synced: Record<NodeId, Time> = {};
  const cuts = new Set<string>();
  let read = 0;
  return (second: number): IncidentSample['servers'] => {
    world.run({ until: second * 1_000, budget: Number.POSITIVE_INFINITY });
    const { events } = world.trace();
    for (; read < events.length; read++) {
      const event = events[read]!;
      if (event.kind === 'syncing') syncBegan[event.node] = event.at;
      if (event.kind === 'synced') synced[event.node] = event.at - syncBegan[event.node]!;
      if (event.kind === 'cut') cuts.add(`${event.node} ${event.to}`);
      if (event.kind === 'heal') cuts.delete(`${event.node} ${event.to}`);
    }
    const committed = Math.max(...servers.map((server) => world.state(server).commitIndex));
    const sampleServer = (server: ServerName): ServerSample => {
      const { role, currentTerm: term, log } = world.state(server);
      return {
        isUp: world.status(server) === 'up',
        follows: role.kind === 'leader' ? server : role.kind === 'follower' ? role.leader : null,
        term,
        lacks: Math.max(0, committed - lastIndex(log)),
        sync: synced[server] ?? 0,
        unreached: servers.filter((other) => cuts.has(`${server} ${other}`)),
      };
    };
    return Object.fromEntries(
      servers.map((server) => [server, sampleServer(server)]),
    ) as IncidentSample['servers'];
  };
}
