import { checkReplicas, type ReplicaCheck } from '#course/ordering';
import { parseScenario, runScenario } from '#course/sim';
import type { Design } from './designs.ts';

type Drill = (design: Design, at: number, operatorDelay: number) => string[];

export const drills: Record<string, Drill> = {
  'no failure': () => [],
  // The partition drops the messages that the leader still had in flight.
  crash: ({ leader, manualFailover, system }, at, operatorDelay) => [
    `at ${at}ms crash ${leader}`,
    `partition ${leader} | ${without(leader, system.nodes)}`,
    manualFailover ? `at ${at + operatorDelay}ms ${manualFailover}` : '',
  ],
  'network partition': (
    { leader, manualFailover, system },
    at,
    operatorDelay,
  ) => [
    `at ${at}ms partition ${leader} | ${without(leader, system.nodes)}`,
    // The operator stops the old leader first.
    manualFailover ? `at ${at + operatorDelay}ms crash ${leader}` : '',
    manualFailover ? `at ${at + operatorDelay}ms ${manualFailover}` : '',
    `at ${at + 600}ms heal everything`,
  ],
  'stalled replica': ({ remote }, at) => [
    `at ${at}ms pause ${remote}`,
    `at ${at + 600}ms resume ${remote}`,
  ],
};
const without = (node: string, nodes: readonly string[]) =>
  nodes.filter((other) => other !== node).join(' ');

/** Sends 15 commands. Each seed injects the failure at a different time. */
export function run(
  design: Design,
  drill: string,
  seed: number,
  operatorDelay = 25,
): ReplicaCheck {
  if (operatorDelay > 3000)
    throw new Error(
      'A drill lasts only 4 seconds. Set operatorDelay to 3000 or less.',
    );
  const commands = Array.from({ length: 15 }, (_, n) => {
    const at = 200 + 40 * n;
    const atm = n % 2 ? 'atm-2' : 'atm-1';
    const command = `${design.key ?? ''}c${n}`;
    return `at ${at}ms client ${atm} sends ${command} to ${design.endpoint}`;
  });
  const lines = [
    `seed ${seed}`,
    `latency 40ms on ${design.leader} <-> ${design.remote}`,
    ...commands,
    ...drills[drill]!(design, 400 + 8 * seed, operatorDelay),
    'until 4s',
  ];
  const scenario = parseScenario(lines.join('\n'), design.system);
  const { trace, error } = runScenario(design.system, scenario);
  if (error) throw error;
  return checkReplicas(trace, design.replicas);
}

export function worstOf(reports: readonly ReplicaCheck[]) {
  const worst = (metric: (report: ReplicaCheck) => number) =>
    Math.max(...reports.map(metric));
  return {
    slowest: worst(({ maxLatency }) => maxLatency ?? 0),
    unanswered: worst(({ sent, acked }) => sent.length - acked.length),
    lost: worst(({ lost }) => lost.length),
    duplicated: worst(({ duplicated }) => duplicated.length),
  };
}

/** The slowest response, followed by the error counts that aren't zero. */
export function format({ slowest, ...errors }: ReturnType<typeof worstOf>) {
  const nonZero = Object.entries(errors).filter(([, count]) => count > 0);
  return [
    `${slowest} ms`,
    ...nonZero.map(([kind, count]) => `${count} ${kind}`),
  ].join(', ');
}
