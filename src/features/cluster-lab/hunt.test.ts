import { describe, expect, it } from 'vitest';
import { huntNamed, hunts, runHunt } from '../../systems/raft/hunts/index.ts';
import { parseScenario } from '../../sim/index.ts';
import { answerOf, hashOf, huntIn, problemsIn, quietDay } from './hunt.ts';
import { openLink } from './from-link.ts';
import { readLink } from './link.ts';
import { scenarioOf } from './lab.ts';

const lighthouse = huntNamed('lighthouse');

/** n2 votes, forgets it, and votes again. */
const story = [
  'fire election of n1',
  'at 5ms fire election of n3',
  'at 12ms crash n2',
  'restart n2',
  'until 1s',
].join('\n');

const breaks = (text: string) => {
  const judged = runHunt(lighthouse, text);
  return 'hunted' in judged && judged.hunted.judgement.kind === 'broken';
};

describe('a quiet day', () => {
  it.each(hunts)('does no harm to $name', (hunt) => {
    const judged = runHunt(hunt, quietDay(hunt));
    const judgement = { kind: 'kept' };
    expect(judged).toMatchObject({ hunted: { judgement }, repaired: { judgement } });
  });
});

describe('an answer in the lab', () => {
  it('opens at its last command, in the cluster of its hunt', async () => {
    const lab = openLink(await readLink(hashOf('lighthouse', story)));
    expect(huntIn(scenarioOf(lab))).toEqual({ hunt: lighthouse, isRepaired: false });
    expect(lab.arrival).toEqual({ to: 'time', time: 12 });
  });

  it('says which line cannot be read', () => {
    expect(() => hashOf('lighthouse', 'seed 1\ncrsh n1')).toThrow(/^Line 2: /);
  });
});

describe('a run of the lab as an answer', () => {
  const scenario = { ...parseScenario(story), until: null };

  it('keeps only the times of its commands, if these are enough, and ends after the broken promise', () => {
    const made = { ...scenario, script: scenario.script.map((line) => ({ ...line, event: 1 })) };
    const answer = answerOf(lighthouse, made, 32);
    expect(answer).not.toContain('after event');
    expect(answer).toMatch(/^system hunt-lighthouse$/m);
    expect(answer).toMatch(/^until 600ms$/m);
    expect(breaks(answer)).toBe(true);
  });

  it('is the same script if it breaks nothing, and never the one of the correct cluster', () => {
    const script = [{ at: 700, event: 40, do: { kind: 'crash', node: 'n1' } as const }];
    const answer = answerOf(
      lighthouse,
      { ...scenario, system: 'hunt-lighthouse-repaired', script },
      undefined,
    );
    expect(answer).toContain('at 700ms after event 40 crash n1');
    expect(answer).toMatch(/^system hunt-lighthouse$/m);
    expect(answer).toMatch(/^until 1200ms$/m);
  });
});

describe('the problems of an answer', () => {
  it('are all found, each with its line', () => {
    expect(problemsIn('lighthouse', 'crsh n1\ncrash n9\nuntil 1s').map(({ line }) => line)).toEqual([1, 2]);
    expect(problemsIn('lighthouse', 'crash n1\n')).toEqual([
      { line: 1, sentence: expect.stringContaining('until 1s') },
    ]);
    expect(problemsIn('lighthouse', story)).toEqual([]);
  });
});
