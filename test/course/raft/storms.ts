import type { Cluster } from '../../../src/systems/raft/cluster.ts';
import { clusterWith, type InjectedBug } from '../../../src/systems/raft/hunts/inject-bug.ts';
import { findLivenessViolation } from '../../../src/systems/raft/fuzz/liveness.ts';
import {
  generateRaftScenario,
  typicalRecoveryMs,
  type RaftStorm,
} from '../../../src/systems/raft/fuzz/storm.ts';
import {
  keptUnless,
  printScenario,
  runScenario,
  shrink,
  formatCheckResult,
  formatRun,
  describeFailure,
  together,
  type RunViolation,
  type CheckResult,
  type Trace,
} from '../../../src/sim/index.ts';

/** The cluster of a storm, with the conditions for its end. */
export function clusterIn(
  { cluster, mustRecover: recovers, healing: peace }: RaftStorm,
  bug?: InjectedBug,
): Cluster {
  const system = clusterWith(cluster, bug);
  const hadPeace = ({ script }: Trace) => {
    const lines = new Set(script.map((line) => JSON.stringify(line)));
    return peace.every((line) => lines.has(JSON.stringify(line)));
  };
  return {
    ...system,
    clients: { ...system.clients, retryAfter: 200, tries: 1_000 },
    inTheEnd: (trace, world) => {
      const isOver = recovers && world.now >= typicalRecoveryMs && hadPeace(trace);
      return together([
        system.inTheEnd!(trace, world),
        keptUnless(isOver ? findLivenessViolation(trace, world) : undefined),
      ]);
    },
  };
}

/** Whether the cluster keeps its promises in the storm of a seed. Every eighth run also refuses states that are changed in place. */
export function runStorm(seed: number, bug?: InjectedBug): CheckResult<RunViolation> {
  const storm = generateRaftScenario(seed);
  const system = clusterIn(storm, bug);
  const options = { checks: seed % 8 === 0, trace: 'clients' } as const;
  const soon = runScenario(system, { ...storm.scenario, until: typicalRecoveryMs }, options).judgement;
  // A cluster that needs longer, because of a few split votes, gets the time that it needs.
  return soon.kind === 'broken' && soon.of === 'inTheEnd'
    ? runScenario(system, storm.scenario, options).judgement
    : soon;
}

/** The shortest run that breaks the same invariant, and the command that runs the whole storm again. */
export function describeStormFailure(seed: number, bug?: InjectedBug): string {
  const again = `The whole storm: npm run maintain -- fuzz --seed ${seed}`;
  const judgement = runStorm(seed, bug);
  if (judgement.kind !== 'broken') return `${formatCheckResult(judgement)}\n${again}`;
  const storm = generateRaftScenario(seed);
  const shrunk = shrink(clusterIn(storm, bug), storm.scenario);
  if (!shrunk) return `Seed ${seed} failed once and not again: the servers are not deterministic.\n${again}`;
  return `${describeFailure(shrunk)}\nThe cluster: ${JSON.stringify(storm.cluster)}\n${again}`;
}

/** Describes a storm event by event, and what broke. */
export function describeStorm(seed: number): string {
  const storm = generateRaftScenario(seed);
  const run = runScenario(clusterIn(storm), storm.scenario);
  const story = run.judgement.kind === 'broken' ? `\n${describeStormFailure(seed)}\n` : '';
  return `${printScenario(storm.scenario)}\nThe cluster: ${JSON.stringify(storm.cluster)}\n\n${formatRun(run)}${story}`;
}
