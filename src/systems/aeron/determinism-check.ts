import { parseScenario, runScenario } from '../../sim/index.ts';
import { clusterSystem, membersOf, type Application, type ClusterOptions } from './cluster.ts';
import { clusterInvariants } from './invariants.ts';

export interface DeterminismCheckOptions extends ClusterOptions {
  readonly seed?: number;
  /** The requests of clients, as text that the application's protocol encodes. */
  readonly requests: readonly string[];
}

/** The result of `checkDeterminism`. */
export interface DeterminismCheckResult {
  /**
   * The failure message, which names the member, the position and the first difference. Null if the check
   * passed.
   */
  readonly violation: string | null;
  readonly responses: readonly string[];
}

/**
 * Checks that a service is deterministic: it must have the same state on all members through two snapshots, a
 * restart of every member from a snapshot, and a failover, while clients send requests. This finds services
 * that use clocks, random numbers or an unspecified iteration order, and state that's missing from the
 * snapshot.
 */
export function checkDeterminism(
  application: Application,
  { seed = 1, requests, ...options }: DeterminismCheckOptions,
): DeterminismCheckResult {
  const members = membersOf(options.members ?? 3);
  const system = {
    ...clusterSystem(application, { retries: true, ...options }),
    invariant: clusterInvariants(),
  };
  const snapshot = (at: number) => members.map((member) => `at ${at}ms fire snapshot of ${member}`);
  const half = Math.ceil(requests.length / 2);
  const requestLines = requests.map((text, index) => {
    const at = 500 + 80 * index + (index >= half ? 2_000 : 0);
    return `at ${at}ms client user sends ${JSON.stringify(text)} to client`;
  });
  const middle = 500 + 80 * half;
  const end = middle + 2_000 + 80 * half;
  const lines = [
    `seed ${seed}`,
    'latency 1ms to 15ms',
    ...requestLines,
    ...snapshot(middle + 100),
    // One member restarts at a time, so that a majority is always running. One of them is the leader.
    ...members.flatMap((member, index) => [
      `at ${middle + 300 + 500 * index}ms stop ${member}`,
      `at ${middle + 500 + 500 * index}ms restart ${member}`,
    ]),
    ...snapshot(end),
    `at ${end + 300}ms stop m1`,
    `at ${end + 600}ms restart m1`,
    `until ${end + 2_500}ms`,
  ];
  const { trace, failure } = runScenario(system, parseScenario(lines.join('\n'), system));
  const responses = trace.events.flatMap((event) => (event.kind === 'return' ? [String(event.reply)] : []));
  return { violation: failure?.message ?? null, responses };
}
