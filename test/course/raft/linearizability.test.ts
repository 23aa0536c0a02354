import { expect, it } from 'vitest';
import { clusterWithBug, type InjectedBug } from '../../../src/systems/raft/hunts/inject-bug.ts';
import { createChecker, checkLinearizability, watchInvariants } from '../../../src/systems/raft/index.ts';
import { generateRaftFuzzCase } from '../../../src/systems/raft/fuzz/fuzz-case.ts';
import { ok, runScenario, type CheckResult } from '../../../src/sim/index.ts';
import { clientBugs } from './planted-bugs/clients.ts';

/**
 * In milliseconds: long enough for most faults, and short enough for the full linearizability search to
 * finish.
 */
const until = 800;

/**
 * Checks a fuzz case's history for linearizability twice: guided by the Raft log, and by a full search. Returns
 * undefined if another invariant is violated first.
 */
function checkBothWays(seed: number, bug?: InjectedBug): readonly CheckResult['kind'][] | undefined {
  const { cluster, scenario } = generateRaftFuzzCase(seed);
  const checker = createChecker();
  let checkInvariants: ReturnType<typeof watchInvariants> | undefined;
  let kinds: readonly CheckResult['kind'][] | undefined;
  const system = {
    ...clusterWithBug(cluster, bug),
    invariant: (world) => (checkInvariants ??= watchInvariants(world, checker))()?.message,
    finalCheck(trace) {
      const logs = [checker.log(), { entries: [], isReliable: false }];
      kinds = logs.map((log) => checkLinearizability(trace, log).kind);
      return ok;
    },
  } satisfies ReturnType<typeof clusterWithBug>;
  runScenario(system, { ...scenario, until }, { checks: false, trace: 'clients' });
  return kinds;
}

it('the log-guided linearizability check agrees with the full search, on correct and buggy clusters', () => {
  const buggyResults = { ok: 0, violated: 0, unknown: 0 };
  for (let seed = 1; seed <= 12; seed++) {
    expect(checkBothWays(seed), `seed ${seed}`).toEqual(['ok', 'ok']);
    for (const bug of clientBugs) {
      const [withLog = 'ok', withoutLog = 'ok'] = checkBothWays(seed, bug) ?? [];
      expect(withLog, `seed ${seed}, a server that ${bug.name}`).toBe(withoutLog);
      buggyResults[withLog] += 1;
    }
  }
  expect(buggyResults).toEqual({ ok: expect.any(Number), violated: expect.any(Number), unknown: 0 });
  expect(buggyResults.violated).toBeGreaterThan(5);
});
