import { describe, expect, it } from 'vitest';
import { playheadAt } from '../../figures/playhead.ts';
import { describeLatestStep } from '../../figures/testing.ts';
import { indexTrace } from '../../figures/trace-index.ts';
import { readClusterLabPreset } from '../../plugins/figures/cluster-lab-presets.ts';
import { lastIndex, observe } from '../../systems/raft/index.ts';
import { parseVariantName, systemName, type RaftVariant } from '../../systems/raft/variant.ts';
import { systemFor } from '../../systems/raft/systems.ts';
import { stateOf, type Trace } from '../../sim/index.ts';
import { createInvariantMonitor, linearizabilityInvariantName, violationsIn } from './invariant-monitor.ts';
import { presetIds, parsePreset, type PresetId } from './presets.ts';
import { parseLabScenario } from './parse-lab-scenario.ts';
import { simulateTestScenario } from './testing.ts';

function play(id: PresetId, change: Partial<RaftVariant> = {}) {
  const scenario = parseLabScenario(readClusterLabPreset(id).text);
  const setup = { ...parseVariantName(scenario.system)!, ...change };
  const changed = { ...scenario, system: systemName(setup) };
  const { trace } = simulateTestScenario(changed, scenario.until!, systemFor(changed));
  const monitor = createInvariantMonitor();
  monitor.check(trace);
  return { trace, broken: violationsIn(monitor.statuses()).map(({ invariant }) => invariant) };
}

const serverIn = (trace: Trace, node: string) => observe(stateOf(trace, node, trace.events.length))!;
const logsIn = (trace: Trace) =>
  trace.nodes.map((node) =>
    serverIn(trace, node)
      .log.entries.map(({ term }) => term)
      .join(' '),
  );

describe('a preset', () => {
  it.each(presetIds)('says what to watch: %s', (id) => {
    const { title, watch } = readClusterLabPreset(id);
    expect(title.length).toBeLessThan(50);
    expect(watch.split(/[.?] /).length).toBeGreaterThanOrEqual(2);
    expect(watch.length).toBeLessThan(400);
  });

  it.each([
    ['split-vote', 105, /“RequestVote, term 1” from n2/],
    ['isolated-leader', 716, /^c1 receives “result 1”/],
    ['late-follower', 833, /InstallSnapshot/],
    ['membership-change', 639, /^admin receives “result/],
  ] as const)('opens shortly before the step to watch: %s', (id, time, step) => {
    const run = indexTrace(play(id).trace);
    expect(describeLatestStep(run, playheadAt(run, time).event)).toMatch(step);
    const lead = time - readClusterLabPreset(id).at;
    expect(lead).toBeGreaterThanOrEqual(0);
    expect(lead).toBeLessThan(100);
  });

  it('opens right after the crash, as lesson 3.13 says: leader-crash', () => {
    const crash = play('leader-crash').trace.events.find(({ kind }) => kind === 'crash');
    expect(readClusterLabPreset('leader-crash').at).toBe(crash!.at);
  });

  it('is rejected with a message if it has no title, or does not say what to watch', () => {
    expect(() => parsePreset('x', 'system raft\n# Watch.\n')).toThrow('x.scenario needs a line “scenario …”');
    expect(() => parsePreset('x', 'scenario X\nsystem raft\n')).toThrow(
      'below it a comment on what to watch',
    );
    expect(() => readClusterLabPreset('nothing')).toThrow(
      'There is no preset “nothing”. The presets are leader-crash,',
    );
  });

  it.each(presetIds.filter((id) => id !== 'isolated-leader'))('keeps every invariant: %s', (id) => {
    expect(play(id).broken).toEqual([]);
  });
});

describe('in the presets', () => {
  it('the next leader’s entry replaces the crashed leader’s', () => {
    expect(new Set(logsIn(play('leader-crash').trace))).toEqual(new Set(['1 1 1 2 2']));
  });

  it('a vote is split, and a leader is elected in a later term', () => {
    const { trace } = play('split-vote');
    const leads = trace.events.find((event) => 'state' in event && observe(event.state)?.role === 'leader');
    expect(leads && 'state' in leads && observe(leads.state)!.currentTerm).toBe(2);
  });

  it('an isolated leader serves stale reads, unless reads need a majority', () => {
    expect(play('isolated-leader').broken).toEqual([linearizabilityInvariantName]);
    expect(play('isolated-leader', { reads: 'read-index' }).broken).toEqual([]);
    expect(play('isolated-leader', { reads: 'log' }).broken).toEqual([]);
  });

  it('logs that differ become the same again', () => {
    expect(new Set(logsIn(play('divergent-logs').trace)).size).toBe(1);
  });

  it('Figure 8 breaks an invariant without the commit rule, but not with it', () => {
    expect(play('figure-8', { commitRule: false }).broken).toEqual([
      'Leader Completeness',
      'State Machine Safety',
      'Identical replica states',
    ]);
  });

  it('a late follower is sent a snapshot', () => {
    const { trace } = play('late-follower');
    const sent = trace.events.filter(
      (event) => event.kind === 'send' && (event.message as { kind?: string }).kind === 'InstallSnapshot',
    );
    expect(sent).toMatchObject([{ node: 'n1', to: 'n3' }]);
    expect(lastIndex(serverIn(trace, 'n3').log)).toBe(6);
  });

  it('a server is added, the leader is removed, and the client gets its response', () => {
    const { trace } = play('membership-change');
    const state = stateOf(trace, 'n4', trace.events.length) as { members: readonly string[] };
    expect(state.members).toEqual(['n2', 'n3', 'n4']);
    expect(trace.events.filter(({ kind }) => kind === 'return')).toHaveLength(5);
  });

  it('a leader with a slow disk is not replaced, and one with a much slower disk is', () => {
    const leaders = (text: string) => {
      const scenario = parseLabScenario(text);
      const { trace } = simulateTestScenario(scenario, scenario.until!, systemFor(scenario));
      return trace.nodes.filter((node) => serverIn(trace, node).role === 'leader');
    };
    const { text } = readClusterLabPreset('slow-leader');
    expect(leaders(text)).toEqual(['n1']);
    expect(leaders(text.replace('take 100ms', 'take 1s'))).toEqual(['n1', 'n3']);
  });
});
