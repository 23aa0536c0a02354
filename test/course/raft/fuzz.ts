import type { Cluster } from '../../../src/systems/raft/cluster.ts';
import { clusterWithBug, type InjectedBug } from '../../../src/systems/raft/hunts/inject-bug.ts';
import { findLivenessViolation } from '../../../src/systems/raft/fuzz/liveness.ts';
import {
  generateRaftFuzzCase,
  typicalRecoveryMs,
  type RaftFuzzCase,
} from '../../../src/systems/raft/fuzz/fuzz-case.ts';
import {
  toCheckResult,
  printScenario,
  runScenario,
  shrink,
  formatCheckResult,
  formatRun,
  describeFailure,
  combineResults,
  type RunViolation,
  type CheckResult,
  type Trace,
} from '../../../src/sim/index.ts';

/**
 * The cluster for a fuzz case. If the fuzz case ends with every fault healed, the final check also requires liveness.
 */
export function fuzzCluster(
  { cluster, mustRecover: recovers, healScript }: RaftFuzzCase,
  bug?: InjectedBug,
): Cluster {
  const system = clusterWithBug(cluster, bug);
  const wasHealed = ({ script }: Trace) => {
    const lines = new Set(script.map((line) => JSON.stringify(line)));
    return healScript.every((line) => lines.has(JSON.stringify(line)));
  };
  return {
    ...system,
    clients: { ...system.clients, retryAfter: 200, maxAttempts: 1_000 },
    finalCheck: (trace, world) => {
      const isOver = recovers && world.now >= typicalRecoveryMs && wasHealed(trace);
      return combineResults([
        system.finalCheck!(trace, world),
        toCheckResult(isOver ? findLivenessViolation(trace, world) : undefined),
      ]);
    },
  };
}

/** Runs the fuzz case for a seed and checks the invariants. Every eighth run also checks for mutated state. */
export function runFuzzCase(seed: number, bug?: InjectedBug): CheckResult<RunViolation> {
  const fuzzCase = generateRaftFuzzCase(seed);
  const system = fuzzCluster(fuzzCase, bug);
  const options = { checks: seed % 8 === 0, trace: 'clients' } as const;
  const shortRun = runScenario(
    system,
    { ...fuzzCase.scenario, until: typicalRecoveryMs },
    options,
  ).checkResult;
  // Split votes can delay recovery, so rerun at full length before reporting a failure of the final check.
  return shortRun.kind === 'violated' && shortRun.source === 'finalCheck'
    ? runScenario(system, fuzzCase.scenario, options).checkResult
    : shortRun;
}

/** Shrinks a failing fuzz case, and describes the minimal run and the command that reproduces the whole fuzz case. */
export function describeFuzzFailure(seed: number, bug?: InjectedBug): string {
  const rerunHint = `The whole fuzz case: npm run maintain -- fuzz --seed ${seed}`;
  const checkResult = runFuzzCase(seed, bug);
  if (checkResult.kind !== 'violated') return `${formatCheckResult(checkResult)}\n${rerunHint}`;
  const fuzzCase = generateRaftFuzzCase(seed);
  const shrunk = shrink(fuzzCluster(fuzzCase, bug), fuzzCase.scenario);
  if (!shrunk)
    return `Seed ${seed} failed once and not again: the servers are not deterministic.\n${rerunHint}`;
  return `${describeFailure(shrunk)}\nThe cluster: ${JSON.stringify(fuzzCase.cluster)}\n${rerunHint}`;
}

/** Describes a fuzz case event by event, followed by any violation. */
export function describeFuzzCase(seed: number): string {
  const fuzzCase = generateRaftFuzzCase(seed);
  const run = runScenario(fuzzCluster(fuzzCase), fuzzCase.scenario);
  const failure = run.checkResult.kind === 'violated' ? `\n${describeFuzzFailure(seed)}\n` : '';
  return `${printScenario(fuzzCase.scenario)}\nThe cluster: ${JSON.stringify(fuzzCase.cluster)}\n\n${formatRun(run)}${failure}`;
}
