import { describe, expect, it } from 'vitest';
import { momentAfter } from '../playhead.ts';
import { run } from '../testing.ts';
import { indexTrace } from '../trace-index.ts';
import { drawingOf, partOf } from './drawing.ts';
import { faultsIn, keyMove, nextFault } from './keyboard-navigation.ts';
import { computeLayout } from './layout.ts';
import { buildTimelineModel } from './view-model.ts';
import { strokesOf } from './shapes.ts';

/** Fifteen servers that all want to lead, again and again, on slow links that lose a message now and then. */
const riot = indexTrace(run(15, 'latency 20ms to 200ms\nloss 3%\nuntil 1s', { electionTimeout: [60, 90] }));

describe('a picture with all messages', () => {
  const story = buildTimelineModel(riot, { isWhole: true });
  const plan = computeLayout(story, { width: 1113, isDown: true, open: 0 });
  const drawing = drawingOf(story, plan);

  it('has every message that was sent', () => {
    expect(drawing.arrows).toHaveLength(riot.index.flights.length);
    expect(riot.index.flights.length).toBeGreaterThan(1_000);
  });

  it('is drawn with few elements, wherever the reader looks', () => {
    for (let at = 0; at < plan.length; at += plan.length / 12) {
      const part = partOf(drawing, at - 560, at + 1_120);
      expect(strokesOf(story, plan, part).length + part.room.labels.length).toBeLessThan(1_500);
    }
  });

  it('leads from fault to fault, and after the last one to the first', () => {
    const faults = faultsIn(story);
    expect(faults.length).toBeGreaterThan(riot.index.lost.length / 2);
    const [first, second] = faults;
    expect(nextFault(faults, momentAfter(riot, 0))).toBe(first);
    expect(nextFault(faults, first!)).toBe(second);
    expect(nextFault(faults, faults.at(-1)!)).toBe(first);
    expect(nextFault([], first!)).toBeUndefined();
  });

  it('goes step by step, and back', () => {
    const second = keyMove('ArrowDown', story, keyMove('ArrowDown', story, momentAfter(riot, 0))!)!;
    expect(second.event).toBe(riot.steps[1]!.end);
    expect(keyMove('ArrowUp', story, second)!.event).toBe(riot.steps[0]!.end);
    expect(keyMove('a', story, second)).toBeUndefined();
  });
});
