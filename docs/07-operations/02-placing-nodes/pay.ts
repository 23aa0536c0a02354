import { raftSystem, retryingClients } from '#course/raft';
import { historyOf, parseScenario, startScenario } from '#course/sim';

/** The one-way network delay between two sites, in ms. */
export type Delay = (from: string, to: string) => number;

/**
 * How long a payment takes after a site has failed. `placement` has one letter
 * per server, naming its site: `AAB`.
 */
export function paymentLatency(
  placement: string,
  failedSite: string,
  delay: Delay,
) {
  const servers = [...placement].map((site, n) => ({
    name: `n${n + 1}`,
    site,
  }));
  const names = servers.map(({ name }) => name);
  let longestDelay = 1;
  const links = servers.flatMap((one, n) =>
    servers.slice(n + 1).map((other) => {
      const ms = one.site === other.site ? 1 : delay(one.site, other.site);
      longestDelay = Math.max(longestDelay, ms);
      return `latency ${ms}ms on ${one.name} <-> ${other.name}`;
    }),
  );
  // Timeouts must outlast a round trip, so all times grow with the distance.
  const scale = Math.ceil(longestDelay / 30);
  const cluster = raftSystem({
    servers: names,
    heartbeatEvery: 50 * scale,
    electionTimeout: [150 * scale, 300 * scale],
  });
  const clients = { ...retryingClients, retryAfter: 150 * scale };
  const crashes = servers
    .filter(({ site }) => site === failedSite)
    .map(({ name }) => `at ${scale}s crash ${name}`);
  const target = servers.find(({ site }) => site !== failedSite)!;
  const world = startScenario(
    { ...cluster, clients },
    parseScenario(`
      latency 1ms
      ${links.join('\n')}
      fire election of n1
      ${crashes.join('\n')}
      at ${4 * scale}s client ana sends add paid 10 to ${target.name}
    `),
  );
  world.run({ until: 8_000 * scale });
  const [payment] = historyOf(world.trace());
  return payment?.response
    ? `${payment.response.at - payment.invocation.at} ms`
    : 'unavailable';
}
