/** Differential testing of our linearizability checker against Porcupine, on histories from the Raft fuzzer. */
import { runScenario } from '../../src/sim/index.ts';
import { generateRaftFuzzCase, typicalRecoveryMs } from '../../src/systems/raft/fuzz/fuzz-case.ts';
import { clusterWithBug, type InjectedBug } from '../../src/systems/raft/hunts/inject-bug.ts';
import { clientBugs } from '../course/raft/planted-bugs/clients.ts';
import { plantedBugs } from '../course/raft/planted-bugs/index.ts';
import type { CaseResult, ConformanceCheck } from './check.ts';
import { startPorcupine, verdictOf } from './porcupine.ts';

function compare(porcupine: ReturnType<typeof startPorcupine>, seed: number, bug?: InjectedBug): CaseResult {
  const { cluster, scenario } = generateRaftFuzzCase(seed);
  const system = clusterWithBug(cluster, bug);
  // The invariant checker still has to see every event, because it records the log that guides our search. With a
  // planted bug, its violations are ignored, so that the bug gets as far as the clients.
  const invariant: typeof system.invariant = bug
    ? (world) => void system.invariant!(world)
    : system.invariant;
  const { checkResult, failure, trace } = runScenario(
    { ...system, invariant },
    { ...scenario, until: typicalRecoveryMs },
    { checks: false, trace: 'clients' },
  );
  if (failure && !bug) return { seed, counts: [], failure: `Our server failed: ${failure.message}` };
  if (failure?.source === 'error')
    return { seed, counts: ['skipped, because the planted bug threw an error'] };

  const [ours, theirs] = [verdictOf(checkResult), porcupine(trace)];
  if (ours === theirs) return { seed, counts: [`both: ${ours}`] };
  const counts = [`our checker: ${ours}, Porcupine: ${theirs}`];
  if (theirs === 'undecided' || (ours === 'undecided' && (bug || theirs === 'linearizable')))
    return { seed, counts };
  const server = bug ? `a server that ${bug.name}` : 'our server';
  return { seed, counts, failure: `With ${server}, our checker says ${ours}, but Porcupine says ${theirs}.` };
}

export const simulatorHistories: ConformanceCheck = {
  title: 'Our checker and Porcupine on simulator histories',
  minCounts: { 'both: linearizable': 100, 'both: not linearizable': 2 },
  *run(seeds) {
    const porcupine = startPorcupine();
    for (const seed of seeds) {
      yield compare(porcupine, seed);
      yield compare(porcupine, seed, plantedBugs[seed % plantedBugs.length]);
      // Most planted bugs rarely reach a client. Those in reads and sessions supply the histories that aren't linearizable.
      yield compare(porcupine, seed, clientBugs[seed % clientBugs.length]);
    }
  },
};
