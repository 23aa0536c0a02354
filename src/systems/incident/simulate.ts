import { parseScenario, startScenario, type NodeId, type Time, type World } from '../../sim/index.ts';
import { lastIndex, retryingClients, raftSystem, type Server } from '../raft/index.ts';
import { checksumWords } from './state-checksum-words.ts';
import { servers, type Cause, type Decision, type ServerName } from './incident.ts';
import {
  clientTimeout,
  roundSeconds,
  type Life,
  type Payment,
  type Second,
  type ServerSecond,
} from './sample.ts';

/** One customer pays every so many milliseconds. */
const every = 200;

/**
 * Lives a night to the end of a round. The same night and decisions give the same life on every device: nothing else connects the
 * phones of a team.
 */
export function simulateIncident(
  cause: Cause,
  decided: readonly Decision[],
  until = decided.length + 1,
): Life {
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
  const look = watch(world);
  const ends = Array.from({ length: until * roundSeconds }, (_, nth) => look(nth + 1));
  const state = checksumWords([servers.map((server) => world.state(server)), decided]);
  const payments = paymentsIn(world);
  return {
    state,
    seconds: ends.map((servers, nth) => ({
      servers,
      asked: askedFirst(cause, decided, nth),
      payments: payments.slice((nth * 1_000) / every, ((nth + 1) * 1_000) / every),
    })),
  };
}

function scriptOf(cause: Cause, decided: readonly Decision[], until: number): string {
  const payments = Array.from({ length: (until * roundSeconds * 1_000) / every }, (_, nth) => {
    const at = nth * every;
    return `at ${at}ms client c${nth} sends add paid 40 to ${askedFirst(cause, decided, at / 1_000)}`;
  });
  return [
    `seed 1
    latency 2ms
    syncs take 2ms
    fire election of n1`,
    cause.faults,
    decided.includes('postpone') ? '' : (cause.plan ?? ''),
    ...payments,
    ...decided.map((decision, nth) => linesOf(decision, momentOf(nth))),
  ].join('\n');
}

const momentOf = (nth: number) => (nth + 1) * roundSeconds;

/** The server that a customer’s page asks first in this second. */
const askedFirst = ({ asksFirst = 'n1' }: Cause, decided: readonly Decision[], second: number): ServerName =>
  (decided
    .findLast((decision, nth) => decision.startsWith('ask ') && momentOf(nth) <= second)
    ?.split(' ')[1] as ServerName | undefined) ?? asksFirst;

/** What a decision does to the cluster, as lines of a scenario. @param at the second in which it is taken */
function linesOf(decision: Decision, at: number): string {
  const [deed, server] = decision.split(' ');
  switch (deed) {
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

/** What has become of each payment until now, in the order of the customers. */
function paymentsIn(world: World): readonly Payment[] {
  const asked = new Map<NodeId, Time>();
  const took = new Map<NodeId, Time>();
  for (const event of world.trace().events) {
    if (event.kind === 'invoke') asked.set(event.node, event.at);
    else if (event.kind === 'return' && !took.has(event.node))
      took.set(event.node, event.at - asked.get(event.node)!);
  }
  return [...asked]
    .filter(([client]) => client.startsWith('c'))
    .map(([client, at]) => {
      if ((took.get(client) ?? world.now - at) > clientTimeout) return 'lost';
      return took.has(client) ? 'paid' : 'waits';
    });
}

/** Follows the cluster second by second. @returns what the servers are like at the end of this second */
function watch(world: World<Server<unknown, unknown>>) {
  const syncBegan: Record<NodeId, Time> = {};
  const synced: Record<NodeId, Time> = {};
  const cuts = new Set<string>();
  let read = 0;
  return (second: number): Second['servers'] => {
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
    const lookAt = (server: ServerName): ServerSecond => {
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
    return Object.fromEntries(servers.map((server) => [server, lookAt(server)])) as Second['servers'];
  };
}
