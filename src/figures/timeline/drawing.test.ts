import { describe, expect, it } from 'vitest';
import { playheadAfterEvents } from '../playhead.ts';
import { runRaftCluster } from '../testing.ts';
import { indexTrace } from '../trace-index.ts';
import { drawTimeline, clipDrawing } from './drawing.ts';
import { faultPlayheads, playheadAfterKey, nextFaultPlayhead } from './keyboard-navigation.ts';
import { layOutTimeline } from './layout.ts';
import { buildTimelineModel } from './view-model.ts';
import { timelinePaths } from './svg-paths.ts';

/** Fifteen servers that keep starting elections, on slow and lossy links. */
const busyTrace = indexTrace(
  runRaftCluster(15, 'latency 20ms to 200ms\nloss 3%\nuntil 1s', { electionTimeout: [60, 90] }),
);

describe('a timeline with all messages', () => {
  const model = buildTimelineModel(busyTrace, { showsAll: true });
  const layout = layOutTimeline(model, { width: 1113, isVertical: true, open: 0 });
  const drawing = drawTimeline(model, layout);

  it('has every message that was sent', () => {
    expect(drawing.arrows).toHaveLength(busyTrace.index.flights.length);
    expect(busyTrace.index.flights.length).toBeGreaterThan(1_000);
  });

  it('is drawn with few elements at every scroll position', () => {
    for (let at = 0; at < layout.length; at += layout.length / 12) {
      const part = clipDrawing(drawing, at - 560, at + 1_120);
      expect(timelinePaths(model, layout, part).length + part.placer.labels.length).toBeLessThan(1_500);
    }
  });

  it('navigates from fault to fault, and wraps around', () => {
    const faults = faultPlayheads(model);
    expect(faults.length).toBeGreaterThan(busyTrace.index.lost.length / 2);
    const [first, second] = faults;
    expect(nextFaultPlayhead(faults, playheadAfterEvents(busyTrace, 0))).toBe(first);
    expect(nextFaultPlayhead(faults, first!)).toBe(second);
    expect(nextFaultPlayhead(faults, faults.at(-1)!)).toBe(first);
    expect(nextFaultPlayhead([], first!)).toBeUndefined();
  });

  it('navigates by step in both directions', () => {
    const second = playheadAfterKey(
      'ArrowDown',
      model,
      playheadAfterKey('ArrowDown', model, playheadAfterEvents(busyTrace, 0))!,
    )!;
    expect(second.event).toBe(busyTrace.steps[1]!.end);
    expect(playheadAfterKey('ArrowUp', model, second)!.event).toBe(busyTrace.steps[0]!.end);
    expect(playheadAfterKey('a', model, second)).toBeUndefined();
  });
});
