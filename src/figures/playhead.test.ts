import { describe, expect, it } from 'vitest';
import { partitionPoint } from '../lib/data/partition-point.ts';
import { startOfRun, eventIndexToDescribe, playheadAt, initialPlayhead } from './playhead.ts';
import { describeEvent } from './describe-event.ts';
import { faultFreeScript, indexedRaftTrace } from './testing.ts';

const indexedTrace = indexedRaftTrace(3, `${faultFreeScript}until 400ms`);
const { events } = indexedTrace.trace;

describe('a reader who drags the slider', () => {
  it('sees everything that has happened by that time, and nothing later', () => {
    for (const time of [0, 99, 100, 105, 110, 210, 400]) {
      const { event } = playheadAt(indexedTrace, time);
      expect(event).toBe(partitionPoint(events, (each) => each.at <= time));
    }
  });

  it('cannot leave the run', () => {
    expect(playheadAt(indexedTrace, -5)).toEqual({
      event: partitionPoint(events, (each) => each.at <= 0),
      time: 0,
    });
    expect(playheadAt(indexedTrace, 1e9).time).toBe(indexedTrace.until);
  });
});

describe('a lesson that opens a run', () => {
  const textOf = (event: number) => describeEvent(indexedTrace, event);

  it('opens it at a time, or after the first later step whose sentence contains certain words', () => {
    expect(initialPlayhead(indexedTrace, undefined, undefined, textOf)).toEqual(
      playheadAt(indexedTrace, indexedTrace.until),
    );
    expect(initialPlayhead(indexedTrace, undefined, undefined, textOf, true)).toEqual(startOfRun);
    expect(initialPlayhead(indexedTrace, 105, undefined, textOf)).toEqual(playheadAt(indexedTrace, 105));
    const found = initialPlayhead(indexedTrace, 100, 'leader of term 1', textOf);
    expect(textOf(eventIndexToDescribe(indexedTrace, found.event)!)).toContain('leader of term 1');
    // It also matches a later event of the step.
    expect(initialPlayhead(indexedTrace, 100, 'n1 sends RequestVote', textOf)).toEqual(
      playheadAt(indexedTrace, 100),
    );
    expect(initialPlayhead(indexedTrace, 105, 'no such words', textOf)).toEqual(
      playheadAt(indexedTrace, 105),
    );
  });
});
