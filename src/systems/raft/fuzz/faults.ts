import type { Latency, NodeId, Random, ScriptLine, Time } from '../../../sim/index.ts';
import { randomBetween, scriptLine, faultsEndMs, randomTimes } from './schedule.ts';
import { randomMembershipChange } from './workload.ts';

/** The settings of the network, the disks and the clocks for the whole fuzz case. */
export function environmentFaults(random: Random, servers: readonly NodeId[]): ScriptLine[] {
  const latency = random.pick<Latency>([
    { kind: 'constant', ms: 5 },
    { kind: 'uniform', from: 1, to: 20 },
    { kind: 'uniform', from: 5, to: 60 },
    { kind: 'exponential', mean: 15 },
  ]);
  const network = {
    latency,
    loss: random.pick([0, 0, 0.02, 0.1, 0.25]),
    duplication: random.pick([0, 0, 0.05, 0.3]),
    reordering: random.pick([0, 0, 0.1, 0.5]),
  };
  const disk = { unsynced: random.pick(['lost', 'kept', 'some'] as const), torn: random.pick([0, 0.5, 1]) };
  const skewedServers = random.chance(0.3) ? servers : [];
  return [
    scriptLine(0, { kind: 'network', faults: network }),
    scriptLine(0, { kind: 'disk', faults: disk }),
    ...skewedServers.map((node) => {
      const faults = {
        offset: randomBetween(random, -500, 500),
        drift: randomBetween(random, -100_000, 100_000),
      };
      return scriptLine(0, { kind: 'clock', node, faults });
    }),
  ];
}

/** Random crashes, pauses, link failures and partitions, each between two steps. */
export function randomFaults(random: Random, servers: readonly NodeId[]): ScriptLine[] {
  return (['crashes', 'pauses', 'cuts', 'partitions'] as const).flatMap((of) => {
    if (random.chance(0.5)) return [];
    const duration = random.pick<readonly [Time, Time]>([
      [10, 100],
      [100, 400],
      [300, 1_000],
    ]);
    // With more servers, it takes more faults to hit one that matters.
    const every = Math.ceil((random.pick([150, 300, 600]) * 4) / servers.length);
    return [scriptLine(0, { kind: 'random-faults', of, every, duration, until: faultsEndMs })];
  });
}

/** Crashes between two effects of a step, each followed by a restart some time later. */
export function crashesWithinSteps(random: Random, servers: readonly NodeId[]): ScriptLine[] {
  if (random.chance(0.4)) return [];
  return randomTimes(random, random.pick([50, 100, 300])).flatMap((at) => {
    const node = random.pick(servers);
    const effect = random.pick(['send', 'persist', 'append', 'apply', 'reply', 'setTimer'] as const);
    const point = random.pick([{ before: effect }, { after: effect }, { after: random.integer(5) }]);
    const restart = at + randomBetween(random, 20, 300);
    return [scriptLine(at, { kind: 'crash', node, point }), scriptLine(restart, { kind: 'restart', node })];
  });
}

/** Delays or duplicates single messages, so that they arrive unexpectedly late. */
export function delayedMessages(random: Random, servers: readonly NodeId[]): ScriptLine[] {
  if (random.chance(0.5)) return [];
  return Array.from({ length: 4 * servers.length }, () => {
    const from = random.pick(servers);
    const to = random.pick(servers.filter((server) => server !== from));
    const [nth, by] = [randomBetween(random, 1, 30), randomBetween(random, 50, 600)];
    return scriptLine(
      0,
      random.chance(0.5)
        ? { kind: 'delay', from, to, nth, by }
        : { kind: 'duplicate', from, to, nth, after: by },
    );
  });
}

/**
 * Repeatedly makes a random server a candidate, often in a partition that the last leader can't reach, while
 * clients keep sending requests. Logs diverge, and old leaders return with entries that no other server has,
 * as in Figure 8. After each election, a client reads, possibly from a deposed leader.
 */
export function leaderFaults(
  random: Random,
  servers: readonly NodeId[],
  changesMembers: boolean,
): ScriptLine[] {
  const duration = random.pick([30, 60, 120, 250]);
  const lines: ScriptLine[] = [];
  const addRequest = (at: Time, client: NodeId, to: NodeId, command: string) =>
    lines.push(scriptLine(at, { kind: 'request', client, to, command }));
  for (
    let at = randomBetween(random, 10, 50);
    at < faultsEndMs;
    at += randomBetween(random, duration >> 1, 2 * duration)
  ) {
    const left = servers.filter(() => random.chance(0.5));
    const right = servers.filter((server) => !left.includes(server));
    lines.push(scriptLine(at, { kind: 'heal-all' }));
    if (left.length > 0 && right.length > 0)
      lines.push(scriptLine(at, { kind: 'partition', groups: [left, right] }));
    const candidate = random.pick(servers);
    lines.push(scriptLine(at, { kind: 'fire', node: candidate, timer: 'election' }));
    if (changesMembers && random.chance(0.5))
      addRequest(
        at + randomBetween(random, 1, 30),
        'admin',
        candidate,
        randomMembershipChange(random, servers),
      );
    addRequest(at + duration, random.pick(['r1', 'r2']), random.pick(servers), 'get x');
  }
  return lines;
}
