import { describe, expect, it } from 'vitest';
import { expectFuzzingFindsBug } from '../expect-fuzzing-finds-bug.ts';
import { plantedBugs } from './planted-bugs/index.ts';
import { fuzzerWith } from './planted-bugs/mutation.ts';

describe('a member of a cluster', () => {
  it.each(plantedBugs)('that $name is found in a fuzz case', async (bug) => {
    const runFuzzCase = await fuzzerWith(bug);
    expectFuzzingFindsBug(bug, (seed) => runFuzzCase(seed).kind === 'violated');
  });
});

describe('the catalog of bugs', () => {
  it('contains many bugs, each with its own name', () => {
    expect(new Set(plantedBugs.map(({ name }) => name)).size).toBe(plantedBugs.length);
    expect(plantedBugs.length).toBeGreaterThanOrEqual(20);
  });

  it('does not change the model permanently', async () => {
    await fuzzerWith(plantedBugs[0]!);
    const runFuzzCase = await fuzzerWith({ name: 'makes no mistake' });
    for (const seed of [1, 2, 3, 21]) expect(runFuzzCase(seed)).toEqual({ kind: 'ok' });
  });
});
