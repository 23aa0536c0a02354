import { describe, expect, it } from 'vitest';
import type { Intervention, Recording } from '../../sim/index.ts';
import { playheadAt } from '../../figures/playhead.ts';
import {
  applyAction,
  applyPendingSeek,
  wouldActionForkRun,
  discardHiddenBranch,
  withPlayhead,
  createLabState,
  rerunWithScenarioSettings,
  shownScenarioOf,
  showBranch,
  createLabStateAt,
  type ClusterLabState,
} from './lab-state.ts';
import { simulateTestScenario, parseTestScenario } from './testing.ts';

const text = 'seed 3\nat 40ms client A sends x to n1\nat 400ms client A sends y to n1';
const crash: Intervention = { kind: 'crash', node: 'n1' };
const runOf = (lab: ClusterLabState): Recording => simulateTestScenario(shownScenarioOf(lab));
const at = (lab: ClusterLabState, time: number): ClusterLabState =>
  withPlayhead(lab, playheadAt(runOf(lab), time));
const withAction = (lab: ClusterLabState, what: Intervention): ClusterLabState => {
  const done = applyAction(lab, runOf(lab), [what]);
  return applyPendingSeek(done, runOf(done));
};

describe('the lab', () => {
  it('amends the run if the learner acts at the latest moment that they have seen', () => {
    const lab = withAction(at(createLabState(parseTestScenario(text)), 100), crash);
    expect(lab.branches.kind).toBe('one');
    expect(runOf(lab).trace.events[lab.playhead.event - 1]).toMatchObject({ kind: 'crash', at: 100 });
    // The client's second command is still scheduled.
    expect(shownScenarioOf(lab).script.at(-1)).toMatchObject({ at: 400 });
  });

  it('opens at the given moment, once the run has reached it', () => {
    const lab = createLabStateAt(parseTestScenario(text), 100);
    expect(lab.playhead.event).toBe(0);
    const { playhead } = applyPendingSeek(lab, runOf(lab));
    expect(playhead).toEqual(playheadAt(runOf(lab), 100));
  });

  it('forks the run when the learner changes the past', () => {
    const seen = at(at(createLabState(parseTestScenario(text)), 300), 100);
    expect(wouldActionForkRun(seen)).toBe(true);
    const lab = withAction(seen, crash);
    expect(lab.branches).toMatchObject({ kind: 'two', shown: 'second', from: seen.playhead });
    expect(lab.branches.first).toEqual(parseTestScenario(text));
    expect(wouldActionForkRun(lab)).toBe(false);
    const [first, second] = ['first', 'second'].map((which) =>
      simulateTestScenario(lab.branches[which as 'first']),
    );
    const { event } = seen.playhead;
    expect(second!.trace.events.slice(0, event)).toEqual(first!.trace.events.slice(0, event));
    expect(second!.trace.events[event]).toMatchObject({ kind: 'crash' });
  });

  it('lets the learner change the second branch, and go back in it', () => {
    const forked = withAction(at(at(createLabState(parseTestScenario(text)), 300), 100), crash);
    const more = withAction(at(forked, 200), { kind: 'restart', node: 'n1' });
    expect(more.branches).toMatchObject({ kind: 'two', from: { time: 100 } });
    expect(runOf(more).trace.events[more.playhead.event]!.at).toBeGreaterThanOrEqual(200);

    // A change before the fork moves the fork there. A change after it does not move the fork.
    const before = withAction(at(more, 50), { kind: 'pause', node: 'n2' });
    expect(before.branches).toMatchObject({ kind: 'two', from: { time: 50 } });
    const behind = withAction(at(at(more, 300), 150), { kind: 'pause', node: 'n2' });
    expect(behind.branches).toMatchObject({ kind: 'two', from: { time: 100 } });
    expect(behind.branches.first).toEqual(parseTestScenario(text));
  });

  it('shows the other branch at the same time, and can keep only one of them', () => {
    const forked = at(withAction(at(at(createLabState(parseTestScenario(text)), 300), 100), crash), 180);
    const first = showBranch(forked, 'first');
    const there = applyPendingSeek(first, runOf(first));
    expect(there.playhead.time).toBe(180);
    expect(there.playhead).toEqual(playheadAt(simulateTestScenario(parseTestScenario(text)), 180));
    expect(discardHiddenBranch(there).branches).toEqual({ kind: 'one', first: parseTestScenario(text) });
    expect(discardHiddenBranch(forked).branches).toMatchObject({
      kind: 'one',
      first: { script: { length: 2 } },
    });
  });

  it('runs the same script at the same times with another seed, and stays at its time', () => {
    const lab = withAction(at(createLabState(parseTestScenario(text)), 100), crash);
    const other = rerunWithScenarioSettings(lab, { seed: 8 });
    const there = applyPendingSeek(other, runOf(other));
    expect(there.playhead.time).toBe(100);
    expect(runOf(there).trace.events.find(({ kind }) => kind === 'crash')).toMatchObject({ at: 100 });
  });

  it('does not move until the run has reached the moment', () => {
    const lab = applyAction(
      at(createLabState(parseTestScenario(text)), 100),
      simulateTestScenario(parseTestScenario(text)),
      [crash],
    );
    expect(applyPendingSeek(lab, simulateTestScenario(shownScenarioOf(lab), 50))).toBe(lab);
    expect(applyPendingSeek(lab, simulateTestScenario(shownScenarioOf(lab), 100)).pendingSeek).toBeNull();
  });

  it.each<Intervention>([
    { kind: 'restart', node: 'n1' },
    { kind: 'fire', node: 'n2', timer: 'election' },
    { kind: 'request', client: 'B', to: 'n2', command: 'z' },
    { kind: 'partition', groups: [['n1'], ['n2', 'n3']] },
    { kind: 'pause', node: 'n3' },
    { kind: 'network', faults: { loss: 0.5 } },
    { kind: 'lose', from: 'n1', to: 'n2', nth: 9_999 },
  ])('moves to just after the action: %j', (what) => {
    const before = at(createLabState(parseTestScenario(text)), 100);
    const lab = withAction(before, what);
    const { events } = runOf(lab).trace;
    const made = events.slice(before.playhead.event, lab.playhead.event);
    expect(made.every((event) => event.at === 100)).toBe(true);
    expect(made.length > 0).toBe(!['restart', 'fire', 'lose'].includes(what.kind));
    expect(events[lab.playhead.event]!.at).toBeGreaterThanOrEqual(100);
  });
});
