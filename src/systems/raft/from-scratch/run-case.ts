import { startScenario, WorldError, type Scenario, type Script, type Steps } from '../../../sim/index.ts';
import { ddmin } from '../../../sim/shrink/ddmin.ts';
import { clusterTestCases, clusterTestRandom } from '../cluster-tests/cases.ts';
import { ClusterTestError } from '../cluster-tests/cluster-test.ts';
import { snapshotCases } from '../cluster-tests/snapshots.ts';
import { serverIdsForCount } from '../variant.ts';
import { hostedCases } from './cases.ts';
import { createDriver, Violation, type Driver } from './driver.ts';
import type { ServerClass } from './host.ts';
import { hostedSystem, withoutSnapshots, type HostedSystem } from './system.ts';

export interface FailedCase {
  readonly error: Error;
  /** Repeats the run, which had this many events. */
  readonly scenario: Scenario;
  readonly events: number;
}

const cases = [...hostedCases, ...clusterTestCases, ...snapshotCases];

/** How many events all attempts to shrink a run can have together, which takes about two seconds. */
const shrinkBudget = 200_000;

/** Runs the case that has this title, which can start with its subject, `a cluster`. */
export function runHostedCase(
  loadClass: () => ServerClass,
  title: string,
  seed: number,
  hasSnapshots: boolean,
): FailedCase | undefined {
  const { servers, network, drive } = cases.find((each) => each.title === title.replace(/^a cluster /, ''))!;
  const system = hostedSystem(loadClass, { recordsConsole: false, findsStalls: false });
  const setup = { title: hasSnapshots ? '' : withoutSnapshots, seed, nodes: serverIdsForCount(servers) };
  return attempt(system, setup, (cluster) => {
    if (network) cluster.do({ kind: 'network', faults: network });
    drive(cluster, clusterTestRandom(seed));
  });
}

/** Removes script lines as long as the run fails in the same way. Yields before each attempt. */
export function* shrinkFailedCase(loadClass: () => ServerClass, failed: FailedCase): Steps<FailedCase> {
  const system = hostedSystem(loadClass, { recordsConsole: false });
  let [best, budget] = [failed, shrinkBudget];
  // A driver places the lines by time alone, whereas their event numbers would shift.
  const replay = (script: Script) =>
    attempt(system, failed.scenario, (cluster) => {
      for (const { at, intervention } of script) {
        cluster.wait(at - cluster.now());
        cluster.do(intervention);
      }
      cluster.wait(failed.scenario.until! + 100 - cluster.now());
    });
  // Each check's sentences start with their own words, apart from names and numbers.
  const kindOf = (run: FailedCase | undefined) =>
    run?.error.message
      .replace(/“.*?”|\w*\d+|reader/g, '')
      .split(' ', 2)
      .join();
  const expected = kindOf(replay(failed.scenario.script));
  if (expected === undefined) return failed;
  yield* ddmin(failed.scenario.script, function* (script) {
    if ((budget -= best.events + 200) < 0) return false;
    yield;
    const run = replay(script);
    if (kindOf(run) === expected) best = run!;
    return best === run;
  });
  return best;
}

/** For speed, this records only what's needed to repeat the run if it fails. */
function attempt(
  system: HostedSystem,
  setup: Pick<Scenario, 'title' | 'seed' | 'nodes'>,
  drive: (cluster: Driver) => void,
): FailedCase | undefined {
  const scenario = { ...setup, system: 'raft', script: [], until: null };
  const world = startScenario(system, scenario, { checks: false, trace: 'clients' });
  try {
    const cluster = createDriver(system, world);
    cluster.wait(0);
    drive(cluster);
    const result = system.finalCheck!(world.trace(), world);
    if (result.kind === 'violated') throw new Violation(result.message);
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
