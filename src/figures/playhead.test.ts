import { describe, expect, it } from 'vitest';
import { partitionPoint } from '../lib/data/partition-point.ts';
import { beginning, eventAt, momentAt, openingAt } from './playhead.ts';
import { sentenceOf } from './describe-event.ts';
import { calm, film } from './testing.ts';

const frames = film(3, `${calm}until 400ms`);
const { events } = frames.trace;

describe('a reader who drags the slider', () => {
  it('sees everything that has happened by that time, and nothing later', () => {
    for (const time of [0, 99, 100, 105, 110, 210, 400]) {
      const { event } = momentAt(frames, time);
      expect(event).toBe(partitionPoint(events, (each) => each.at <= time));
    }
  });

  it('cannot leave the run', () => {
    expect(momentAt(frames, -5)).toEqual({ event: partitionPoint(events, (each) => each.at <= 0), time: 0 });
    expect(momentAt(frames, 1e9).time).toBe(frames.until);
  });
});

describe('a lesson that opens a run', () => {
  const tell = (event: number) => sentenceOf(frames, event);

  it('opens it at a time, or after the first later step whose sentence contains certain words', () => {
    expect(openingAt(frames, undefined, undefined, tell)).toEqual(momentAt(frames, frames.until));
    expect(openingAt(frames, undefined, undefined, tell, true)).toEqual(beginning);
    expect(openingAt(frames, 105, undefined, tell)).toEqual(momentAt(frames, 105));
    const found = openingAt(frames, 100, 'leader of term 1', tell);
    expect(tell(eventAt(frames, found.event)!)).toContain('leader of term 1');
    // Also if only a later event of the step has these words.
    expect(openingAt(frames, 100, 'n1 sends RequestVote', tell)).toEqual(momentAt(frames, 100));
    expect(openingAt(frames, 105, 'no such words', tell)).toEqual(momentAt(frames, 105));
  });
});
