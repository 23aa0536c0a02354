import { describe, expect, it } from 'vitest';
import { expectStormFindsBug } from '../expect-storm-finds-bug.ts';
import { plantedBugs } from './planted-bugs/index.ts';
import { stormsWith } from './planted-bugs/mutation.ts';

describe('a member of a cluster', () => {
  it.each(plantedBugs)('that $name is found in a storm', async (bug) => {
    const runStorm = await stormsWith(bug);
    expectStormFindsBug(bug, (seed) => runStorm(seed).kind === 'broken');
  });
});

describe('the catalog of bugs', () => {
  it('contains many bugs, each with its own name', () => {
    expect(new Set(plantedBugs.map(({ name }) => name)).size).toBe(plantedBugs.length);
    expect(plantedBugs.length).toBeGreaterThanOrEqual(20);
  });

  it('does not change the model permanently', async () => {
    await stormsWith(plantedBugs[0]!);
    const runStorm = await stormsWith({ name: 'makes no mistake' });
    for (const seed of [1, 2, 3, 21]) expect(runStorm(seed)).toEqual({ kind: 'kept' });
  });
});
