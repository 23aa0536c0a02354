import { describe, expect, it } from 'vitest';
import { send, setTimer } from '../effects.ts';
import { inputLoggingProgram, tenMsLatency, type InputLog } from '../world/test-helpers.ts';
import { parseScenario } from './parse.ts';
import { runScenario, type System } from './run.ts';
import { watchScenario } from './incremental-run.ts';

const ticking: System<InputLog, string> = {
  nodes: ['a', 'b'],
  program: () =>
    inputLoggingProgram((input) =>
      input.kind === 'start' || input.kind === 'timer' ? [setTimer('tick', 10)] : [],
    ),
  faults: tenMsLatency,
};
const watch = (text: string, checks: Partial<System<InputLog, string>> = {}, maxEvents?: number) =>
  watchScenario({ ...ticking, ...checks }, parseScenario(text), maxEvents);

describe('watchScenario', () => {
  it('gives the same trace bit by bit as in a single run', () => {
    const text = 'at 35ms crash a\nat 70ms restart a';
    const whole = runScenario(ticking, parseScenario(`${text}\nuntil 300ms`)).trace;
    const run = watch(text);
    let increments = 1;
    while (!run.advanceTo(300, () => true)) increments += 1;
    expect(increments).toBeGreaterThan(40);
    expect(run.recording().trace.events).toEqual(whole.events);
    expect(run.recording().until).toBe(300);
  });

  it('records the length of the trace after each event of the world', () => {
    const run = watch('');
    run.advanceTo(10);
    // Two nodes start and set a timer. Then both timers fire and are set again.
    expect(run.recording().marks).toEqual([
      { at: 0, events: 0 },
      { at: 0, events: 2 },
      { at: 0, events: 4 },
      { at: 10, events: 6 },
      { at: 10, events: 8 },
    ]);
  });

  it('halts when a program breaks a rule of the world', () => {
    const run = watch('at 15ms client c sends x to a', {
      program: () => inputLoggingProgram((input) => (input.kind === 'request' ? [send('z', '')] : [])),
    });
    expect(run.advanceTo(500)).toBe(true);
    const { halted, trace } = run.recording();
    expect(halted).toBe(true);
    expect(trace.events.at(-1)).toMatchObject({ kind: 'error', node: 'a' });
    expect(run.advanceTo(900)).toBe(true);
    expect(run.recording().trace.events).toHaveLength(trace.events.length);
  });

  it('halts when the trace is full', () => {
    const run = watch('', {}, 30);
    expect(run.advanceTo(10_000)).toBe(true);
    expect(run.recording().halted).toBe(true);
    expect(run.recording().until).toBeLessThan(100);
  });
});
