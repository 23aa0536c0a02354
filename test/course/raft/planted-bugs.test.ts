import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import { readText } from '../../../src/lib/node/read-text.ts';
import { clusterWithBug, type InjectedBug } from '../../../src/systems/raft/hunts/inject-bug.ts';
import { clusterOptionsFor } from '../../../src/systems/raft/variant.ts';
import { parseScenario, runScenario, type CheckResult } from '../../../src/sim/index.ts';
import { expectFuzzingFindsBug } from '../expect-fuzzing-finds-bug.ts';
import { plantedBugs } from './planted-bugs/index.ts';
import { runFuzzCase } from './fuzz.ts';

function judgementOn(scenario: string, bug?: InjectedBug): CheckResult['kind'] {
  const text = readText(`${repoRoot}/src/systems/raft/scenarios/${scenario}.scenario`);
  const parsed = parseScenario(text);
  const system = clusterWithBug(clusterOptionsFor(parsed), bug);
  return runScenario(system, parseScenario(text, system)).checkResult.kind;
}

describe('a Raft server', () => {
  it.each(plantedBugs.filter((bug) => 'scenario' in bug))(
    'that $name breaks an invariant in the scenario $scenario',
    (bug) => {
      expect(judgementOn(bug.scenario)).toBe('ok');
      expect(judgementOn(bug.scenario, bug)).toBe('violated');
    },
  );

  it.each(plantedBugs.filter((bug) => 'seed' in bug))('that $name is found in a fuzz case', (bug) =>
    expectFuzzingFindsBug(bug, (seed) => runFuzzCase(seed, bug).kind === 'violated'),
  );
});

describe('the list of planted bugs', () => {
  it('contains many bugs, each with its own name', () => {
    expect(new Set(plantedBugs.map(({ name }) => name)).size).toBe(plantedBugs.length);
    expect(plantedBugs.length).toBeGreaterThanOrEqual(50);
  });
});
