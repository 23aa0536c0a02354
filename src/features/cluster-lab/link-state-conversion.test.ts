import { describe, expect, it } from 'vitest';
import { playheadAt } from '../../figures/playhead.ts';
import { systemFor } from '../../systems/raft/systems.ts';
import {
  applyAction,
  applyPendingSeek,
  withPlayhead,
  createLabState,
  shownScenarioOf,
  showBranch,
} from './lab-state.ts';
import { labStateToLink, labStateFromLink } from './link-state-conversion.ts';
import { parseLabScenario } from './parse-lab-scenario.ts';
import { simulateTestScenario } from './testing.ts';

const text = 'system raft\nseed 4\nnodes n1 n2 n3 n4 n5\nat 400ms client c1 sends set x 1 to n1\n';
const scenario = parseLabScenario(text);
const run = (of = scenario) => simulateTestScenario(of, 900, systemFor(of));

describe('a link', () => {
  it('opens the same run at the same moment', () => {
    const lab = withPlayhead(createLabState(scenario), { ...playheadAt(run(), 437), time: 437.2 });
    const there = applyPendingSeek(labStateFromLink(labStateToLink(lab, false)), run());
    expect(there.branches).toEqual(lab.branches);
    expect(there.playhead).toEqual(lab.playhead);
  });

  it('opens both branches, and shows the same one', () => {
    const seen = withPlayhead(
      withPlayhead(createLabState(scenario), playheadAt(run(), 800)),
      playheadAt(run(), 437),
    );
    const done = applyAction(seen, run(), [{ kind: 'crash', node: 'n3' }]);
    const forked = applyPendingSeek(done, run(shownScenarioOf(done)));
    const there = labStateFromLink(labStateToLink(forked, true));
    expect(there.branches).toMatchObject({
      kind: 'two',
      shown: 'second',
      from: { event: seen.playhead.event },
    });
    expect(applyPendingSeek(there, run(shownScenarioOf(there))).playhead).toEqual(forked.playhead);
    expect(labStateFromLink(labStateToLink(showBranch(forked, 'first'), false)).branches).toMatchObject({
      shown: 'first',
    });
    expect(labStateToLink(forked, true).usesSolution).toBe(true);
  });

  it('waits until the run has reached the moment', () => {
    const there = labStateFromLink({ scenario: text, event: 200, time: 700 });
    const short = simulateTestScenario(scenario, 100, systemFor(scenario));
    expect(applyPendingSeek(there, short)).toBe(there);
  });

  it('reports why its script cannot be parsed', () => {
    expect(() => labStateFromLink({ scenario: 'system raft\nexplode n1' })).toThrow(
      /Line 2: .*not a command/,
    );
    expect(() => labStateFromLink({ scenario: 'system kafka' })).toThrow(
      'There is no Raft system called “kafka”.',
    );
    expect(() => labStateFromLink({ scenario: 'client c sends drop x to n1' })).toThrow(
      /Line 1: .*Write: set x 1/,
    );
  });
});
