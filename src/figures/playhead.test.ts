import { describe, expect, it } from 'vitest';
import { partitionPoint } from '../lib/data/partition-point.ts';
import { startOfRun, eventAt, playheadAt, initialPlayhead } from './playhead.ts';
import { describeEvent } from './describe-event.ts';
import { faultFreeScript, indexedRun } from './testing.ts';

const frames = indexedRun(3, `${faultFreeScript}until 400ms`);
const { events } = frames.trace;

describe('a reader who drags the slider', () => {
  it('sees everything that has happened by that time, and nothing later', () => {
    for (const time of [0, 99, 100, 105, 110, 210, 400]) {
      const { event } = playheadAt(frames, time);
      expect(event).toBe(partitionPoint(events, (each) => each.at <= time));
    }
  });

  it('cannot leave the run', () => {
    expect(playheadAt(frames, -5)).toEqual({
      event: partitionPoint(events, (each) => each.at <= 0),
      time: 0,
    });
    expect(playheadAt(frames, 1e9).time).toBe(frames.until);
  });
});

describe('a lesson that opens a run', () => {
  const textOf = (event: number) => describeEvent(frames, event);

  it('opens it at a time, or after the first later step whose sentence contains certain words', () => {
    expect(initialPlayhead(frames, undefined, undefined, textOf)).toEqual(playheadAt(frames, frames.until));
    expect(initialPlayhead(frames, undefined, undefined, textOf, true)).toEqual(startOfRun);
    expect(initialPlayhead(frames, 105, undefined, textOf)).toEqual(playheadAt(frames, 105));
    const found = initialPlayhead(frames, 100, 'leader of term 1', textOf);
    expect(textOf(eventAt(frames, found.event)!)).toContain('leader of term 1');
    // It also matches a later event of the step.
    expect(initialPlayhead(frames, 100, 'n1 sends RequestVote', textOf)).toEqual(playheadAt(frames, 100));
    expect(initialPlayhead(frames, 105, 'no such words', textOf)).toEqual(playheadAt(frames, 105));
  });
});
