import { describe, expect, it } from 'vitest';
import { watchScenario, type Scenario } from '../../sim/index.ts';
import {
  createMainThreadEngine,
  type EngineFailure,
  type EngineRunProgress,
  type TimeSliceScheduler,
} from './simulation-engine.ts';
import { createInvariantMonitor } from './invariant-monitor.ts';
import { testSystem, simulateTestScenario, parseTestScenario } from './testing.ts';

/** A scheduler that the test steps manually. Its clock advances by 1 ms on each read. */
function manualScheduler() {
  const waiting: (() => void)[] = [];
  let now = 0;
  const turns: TimeSliceScheduler = {
    now: () => now++,
    schedule: (then) => {
      waiting.push(then);
      return () => void waiting.splice(waiting.indexOf(then), 1);
    },
  };
  return { turns, waiting, turnOnce: () => waiting.shift()?.() };
}

function engineOf() {
  const updates: (EngineRunProgress | EngineFailure)[] = [];
  const manual = manualScheduler();
  const start = (scenario: Scenario) => watchScenario(testSystem, scenario);
  const engine = createMainThreadEngine(start, (run) => updates.push(run), manual.turns);
  const settle = () => {
    let turns = 0;
    for (; manual.waiting.length > 0; turns++) manual.turnOnce();
    return turns;
  };
  return { engine, updates, settle, last: () => updates.at(-1) as EngineRunProgress, ...manual };
}

const scenario = parseTestScenario('seed 3\nat 40ms client A sends x to n1');

describe('an engine', () => {
  it('runs a scenario in many time slices, with the same result as in one', () => {
    const { engine, settle, last } = engineOf();
    engine.runUntil(scenario, 600);
    expect(settle()).toBeGreaterThan(5);
    expect(last()).toMatchObject({ running: false, invariants: createInvariantMonitor().statuses() });
    expect(last().recording).toEqual(simulateTestScenario(scenario));
  });

  it('continues the same run when more of it is requested', () => {
    const { engine, settle, last } = engineOf();
    engine.runUntil(scenario, 300);
    settle();
    const { events } = last().recording.trace;
    engine.runUntil(scenario, 600);
    settle();
    const longer = last().recording;
    expect(longer.trace.events[5]).toBe(events[5]);
    expect(longer.until).toBe(600);
  });

  it('stops a run when another one is requested', () => {
    const { engine, settle, turnOnce, updates, last } = engineOf();
    engine.runUntil(scenario, 600);
    turnOnce();
    const other = parseTestScenario('seed 4');
    engine.runUntil(other, 200);
    settle();
    expect(updates.every((run) => run.scenario === other)).toBe(true);
    expect(last().recording.until).toBe(200);
  });

  it('reports on a long run before it ends', () => {
    const { engine, settle, updates } = engineOf();
    engine.runUntil(scenario, 5_000);
    settle();
    const lengths = updates.map((run) => (run as EngineRunProgress).recording.trace.events.length);
    expect(lengths.length).toBeGreaterThan(2);
    expect(lengths).toEqual([...lengths].sort((a, b) => a - b));
    expect(updates.map((run) => (run as EngineRunProgress).running).lastIndexOf(true)).toBe(
      updates.length - 2,
    );
  });

  it('reports why a scenario cannot be run', () => {
    const { engine, updates, settle } = engineOf();
    engine.runUntil({ ...scenario, script: [{ at: 5, intervention: { kind: 'crash', node: 'n9' } }] }, 100);
    settle();
    expect(updates).toEqual([expect.objectContaining({ message: expect.stringContaining('no node n9') })]);
  });

  it('does nothing more once it is closed', () => {
    const { engine, waiting } = engineOf();
    engine.runUntil(scenario, 600);
    engine.close();
    expect(waiting).toEqual([]);
  });
});
