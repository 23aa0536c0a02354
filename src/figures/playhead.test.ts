import { describe, expect, it } from 'vitest';
import { partitionPoint } from '../lib/data/partition-point.ts';
import { playheadAt } from './playhead.ts';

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
