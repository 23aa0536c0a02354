import { raftSystem } from '#course/raft';
import { historyOf, parseScenario, startScenario } from '#course/sim';

/** Sends ten payments per second for 15 seconds. Clients try n1 first. */
export function pay(faults: string) {
  const payments = Array.from(
    { length: 150 },
    (_, n) => `at ${n * 100}ms client c${n} sends add paid 10 to n1`,
  );
  const world = startScenario(
    // After 1 to 2 seconds of silence, the followers elect a new leader.
    raftSystem({ heartbeatEvery: 100, electionTimeout: [1000, 2000] }),
    parseScenario(`
      latency 1ms to 3ms
      fire election of n1
      ${payments.join('\n')}
      ${faults}
    `),
    { trace: 'clients', checks: false },
  );
  world.run({ until: 20_000 });
  return historyOf(world.trace())
    .filter(({ client }) => client !== 'admin')
    .map(({ invocation, response }) => ({
      at: invocation.at,
      latency: response ? response.at - invocation.at : Infinity,
    }));
}

/** `97 of 100 in time, median 163 ms`. Clients wait for one second. */
export function summarize(payments: ReturnType<typeof pay>) {
  const times = payments.map(({ latency }) => latency).sort((a, b) => a - b);
  const inTime = times.filter((ms) => ms <= 1000).length;
  const median = times[times.length >> 1];
  return `${inTime} of ${times.length} in time, median ${median} ms`;
}
