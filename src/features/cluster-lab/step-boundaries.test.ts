import { describe, expect, it } from 'vitest';
import { startOfRun, playheadAfterEvents, playheadAt } from '../../figures/playhead.ts';
import { stepCountAt, roundUpToStep } from './step-boundaries.ts';
import { simulateTestScenario, parseTestScenario } from './testing.ts';

const recording = simulateTestScenario(
  parseTestScenario('seed 3\nat 40ms client A sends x to n1\nat 90ms partition n1 | n2 n3'),
);
const { events } = recording.trace;

describe('a moment', () => {
  it('includes all events up to and at its time', () => {
    const { event, time } = playheadAt(recording, 40.5);
    expect(time).toBe(40.5);
    expect(events[event - 1]!.at).toBeLessThanOrEqual(40);
    expect(events[event]!.at).toBeGreaterThan(40);
  });

  it('is always within the recording', () => {
    expect(playheadAt(recording, -5)).toEqual(playheadAt(recording, 0));
    expect(playheadAfterEvents(recording, -5)).toEqual(startOfRun);
    expect(playheadAt(recording, 1e9)).toEqual({ event: events.length, time: 600 });
    expect(playheadAfterEvents(recording, 1e9).event).toBe(events.length);
  });

  it('moves to the end of its step, which is everything that one node does at once', () => {
    const stops: number[] = [];
    for (let event = 1; event <= events.length; event = stops.at(-1)! + 1)
      stops.push(roundUpToStep(recording, playheadAfterEvents(recording, event)).event);
    const starts = stops.slice(0, -1).map((stop) => events[stop]!.kind);
    expect(new Set(starts)).toEqual(new Set(['start', 'deliver', 'timer', 'invoke', 'cut']));
    // The partition of two links, each in both directions, is one step.
    expect(starts.filter((kind) => kind === 'cut')).toHaveLength(1);
  });

  it('counts the simulation steps so far', () => {
    expect(stepCountAt(recording, startOfRun)).toBe(0);
    expect(stepCountAt(recording, { event: events.length, time: 600 })).toBe(recording.marks.length - 1);
  });
});
