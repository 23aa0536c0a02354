import { describe, expect, it } from 'vitest';
import { playheadAt } from '../../figures/playhead.ts';
import { systemFor } from '../../systems/raft/systems.ts';
import { applyAction, completeSeek, showMoment, openLab, scenarioOf, showBranch } from './lab-state.ts';
import { linkOf, openLink } from './from-link.ts';
import { readScenario } from './read-scenario.ts';
import { record } from './testing.ts';

const text = 'system raft\nseed 4\nnodes n1 n2 n3 n4 n5\nat 400ms client c1 sends set x 1 to n1\n';
const scenario = readScenario(text);
const run = (of = scenario) => record(of, 900, systemFor(of));

describe('a link', () => {
  it('opens the same run at the same moment', () => {
    const lab = showMoment(openLab(scenario), { ...playheadAt(run(), 437), time: 437.2 });
    const there = completeSeek(openLink(linkOf(lab, false)), run());
    expect(there.branches).toEqual(lab.branches);
    expect(there.moment).toEqual(lab.moment);
  });

  it('opens both branches, and shows the same one', () => {
    const seen = showMoment(showMoment(openLab(scenario), playheadAt(run(), 800)), playheadAt(run(), 437));
    const done = applyAction(seen, run(), [{ kind: 'crash', node: 'n3' }]);
    const forked = completeSeek(done, run(scenarioOf(done)));
    const there = openLink(linkOf(forked, true));
    expect(there.branches).toMatchObject({
      kind: 'two',
      shown: 'second',
      from: { event: seen.moment.event },
    });
    expect(completeSeek(there, run(scenarioOf(there))).moment).toEqual(forked.moment);
    expect(openLink(linkOf(showBranch(forked, 'first'), false)).branches).toMatchObject({ shown: 'first' });
    expect(linkOf(forked, true).own).toBe(true);
  });

  it('waits until the run has reached the moment', () => {
    const there = openLink({ scenario: text, event: 200, time: 700 });
    const short = record(scenario, 100, systemFor(scenario));
    expect(completeSeek(there, short)).toBe(there);
  });

  it('reports why its script cannot be parsed', () => {
    expect(() => openLink({ scenario: 'system raft\nexplode n1' })).toThrow(/Line 2: .*not a command/);
    expect(() => openLink({ scenario: 'system kafka' })).toThrow('There is no Raft system called “kafka”.');
    expect(() => openLink({ scenario: 'client c sends drop x to n1' })).toThrow(/Line 1: .*Write: set x 1/);
  });
});
