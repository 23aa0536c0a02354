import { startScenario, WorldError, type Scenario } from '../../../sim/index.ts';
import { clusterTestCases, clusterTestRandom } from '../cluster-tests/cases.ts';
import { ClusterTestError } from '../cluster-tests/cluster-test.ts';
import { snapshotCases } from '../cluster-tests/snapshots.ts';
import { serverIdsForCount } from '../variant.ts';
import { hostedCases } from './cases.ts';
import { createDriver, Violation } from './driver.ts';
import type { ServerClass } from './host.ts';
import { hostedSystem, withoutSnapshots } from './judge.ts';

export interface FailedCase {
  readonly error: Error;
  /** Repeats the run, which had this many events. */
  readonly scenario: Scenario;
  readonly events: number;
}

/** Runs the case that has this title. For speed, it records only what's needed to repeat the run if it fails. */
export function runHostedCase(
  loadClass: () => ServerClass,
  title: string,
  seed: number,
  hasSnapshots: boolean,
): FailedCase | undefined {
  const { servers, network, drive } = [...hostedCases, ...clusterTestCases, ...snapshotCases].find(
    (each) => each.title === title,
  )!;
  const system = hostedSystem(loadClass, { recordsConsole: false, findsStalls: false });
  const script = network ? [{ at: 0, intervention: { kind: 'network', faults: network } as const }] : [];
  const nodes = serverIdsForCount(servers);
  const scenario = {
    title: hasSnapshots ? '' : withoutSnapshots,
    system: 'raft',
    seed,
    nodes,
    script,
    until: null,
  };
  const world = startScenario(system, scenario, { checks: false, trace: 'clients' });
  try {
    const cluster = createDriver(system, world);
    cluster.wait(0);
    drive(cluster, clusterTestRandom(seed));
    const result = system.inTheEnd!(world.trace(), world);
    if (result.kind === 'broken') throw new Violation(result.sentence);
    return undefined;
  } catch (error) {
    if (!(error instanceof Violation || error instanceof ClusterTestError || error instanceof WorldError))
      throw error;
    return {
      error,
      scenario: { ...scenario, script: world.trace().script, until: world.now },
      events: world.events,
    };
  }
}
