import { expect, it } from 'vitest';
import { clusterWith, type InjectedBug } from '../../../src/systems/raft/hunts/inject-bug.ts';
import { createChecker, checkLinearizability, watchInvariants } from '../../../src/systems/raft/index.ts';
import { generateRaftScenario } from '../../../src/systems/raft/fuzz/storm.ts';
import { kept, runScenario, type CheckResult } from '../../../src/sim/index.ts';
import { clients } from './planted-bugs/clients.ts';

/** Long enough for most faults, and so short that a search of all orders comes to a result. */
const until = 800;

/** Judges the answers in the storm of a seed along the log, and without a log. Undefined if another invariant breaks first. */
function judgeTwice(seed: number, bug?: InjectedBug): readonly CheckResult['kind'][] | undefined {
  const { cluster, scenario } = generateRaftScenario(seed);
  const checker = createChecker();
  let look: ReturnType<typeof watchInvariants> | undefined;
  let kinds: readonly CheckResult['kind'][] | undefined;
  const system = {
    ...clusterWith(cluster, bug),
    always: (world) => (look ??= watchInvariants(world, checker))()?.sentence,
    inTheEnd(trace) {
      const logs = [checker.log(), { entries: [], isCertain: false }];
      kinds = logs.map((log) => checkLinearizability(trace, log).kind);
      return kept;
    },
  } satisfies ReturnType<typeof clusterWith>;
  runScenario(system, { ...scenario, until }, { checks: false, trace: 'clients' });
  return kinds;
}

it('the log of a correct cluster explains every answer, and that of a wrong one hides nothing', () => {
  const wrong = { kept: 0, broken: 0, unknown: 0 };
  for (let seed = 1; seed <= 12; seed++) {
    expect(judgeTwice(seed), `seed ${seed}`).toEqual(['kept', 'kept']);
    for (const bug of clients) {
      const [along = 'kept', anyhow = 'kept'] = judgeTwice(seed, bug) ?? [];
      expect(along, `seed ${seed}, a server that ${bug.name}`).toBe(anyhow);
      wrong[along] += 1;
    }
  }
  expect(wrong).toEqual({ kept: expect.any(Number), broken: expect.any(Number), unknown: 0 });
  expect(wrong.broken).toBeGreaterThan(5);
});
