import { describe, expect, it } from 'vitest';
import { huntNamed, hunts, runHunt } from '../../systems/raft/hunts/index.ts';
import { parseScenario } from '../../sim/index.ts';
import {
  toHuntSolution,
  huntLabHash,
  findActiveHunt,
  findHuntScenarioProblems,
  faultFreeHuntScenarioText,
} from './bug-hunt-scenarios.ts';
import { labStateFromLink } from './link-state-conversion.ts';
import { readLabHash } from './lab-hash-codec.ts';
import { shownScenarioOf } from './lab-state.ts';

const lighthouse = huntNamed('lighthouse');

/** n2 votes, forgets it, and votes again. */
const doubleVote = [
  'fire election of n1',
  'at 5ms fire election of n3',
  'at 12ms crash n2',
  'restart n2',
  'until 1s',
].join('\n');

const breaks = (text: string) => {
  const result = runHunt(lighthouse, text);
  return 'buggy' in result && result.buggy.checkResult.kind === 'violated';
};

describe('the fault-free scenario', () => {
  it.each(hunts)('violates nothing in $name', (hunt) => {
    const result = runHunt(hunt, faultFreeHuntScenarioText(hunt));
    const checkResult = { kind: 'ok' };
    expect(result).toMatchObject({ buggy: { checkResult }, repaired: { checkResult } });
  });
});

describe('a hunt solution in the lab', () => {
  it('opens at its last command, in the cluster of its hunt', async () => {
    const lab = labStateFromLink(await readLabHash(huntLabHash('lighthouse', doubleVote)));
    expect(findActiveHunt(shownScenarioOf(lab))).toEqual({ hunt: lighthouse, isRepaired: false });
    expect(lab.pendingSeek).toEqual({ to: 'time', time: 12 });
  });

  it('reports which line cannot be parsed', () => {
    expect(() => huntLabHash('lighthouse', 'seed 1\ncrsh n1')).toThrow(/^Line 2: /);
  });
});

describe('converting a lab run to a hunt solution', () => {
  const scenario = { ...parseScenario(doubleVote), until: null };

  it('keeps only the times of its commands, if these are enough, and ends after the violation', () => {
    const made = { ...scenario, script: scenario.script.map((line) => ({ ...line, event: 1 })) };
    const solution = toHuntSolution(lighthouse, made, 32);
    expect(solution).not.toContain('after event');
    expect(solution).toMatch(/^system hunt-lighthouse$/m);
    expect(solution).toMatch(/^until 600ms$/m);
    expect(breaks(solution)).toBe(true);
  });

  it('keeps the script if it violates nothing, and always names the buggy cluster', () => {
    const script = [{ at: 700, event: 40, intervention: { kind: 'crash', node: 'n1' } as const }];
    const solution = toHuntSolution(
      lighthouse,
      { ...scenario, system: 'hunt-lighthouse-repaired', script },
      undefined,
    );
    expect(solution).toContain('at 700ms after event 40 crash n1');
    expect(solution).toMatch(/^system hunt-lighthouse$/m);
    expect(solution).toMatch(/^until 1200ms$/m);
  });
});

describe('the errors in a hunt solution', () => {
  it('are all found, each with its line', () => {
    expect(
      findHuntScenarioProblems('lighthouse', 'crsh n1\ncrash n9\nuntil 1s').map(({ line }) => line),
    ).toEqual([1, 2]);
    expect(findHuntScenarioProblems('lighthouse', 'crash n1\n')).toEqual([
      { line: 1, message: expect.stringContaining('until 1s') },
    ]);
    expect(findHuntScenarioProblems('lighthouse', doubleVote)).toEqual([]);
  });
});
