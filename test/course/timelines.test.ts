import { describe, expect, it } from 'vitest';
import { startOfRun, isAtEndOfRun, type Playhead } from '../../src/figures/playhead.ts';
import { drawTimeline } from '../../src/figures/timeline/drawing.ts';
import {
  axisPosition,
  createPlayheadAnimator,
  initialSegmentIndex,
  playheadAtPosition,
  layOutTimeline,
  segmentIndexAt,
} from '../../src/figures/timeline/layout.ts';
import { buildTimelineModel } from '../../src/figures/timeline/view-model.ts';
import { timelinePaths } from '../../src/figures/timeline/svg-paths.ts';
import { describeStep } from '../../src/figures/timeline/describe-step.ts';
import { indexTrace } from '../../src/figures/trace-index.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { parseScenario, runScenario, send } from '../../src/sim/index.ts';
import { storedRuns } from './displayed-runs.ts';

const styles = readText(`${repoRoot}/src/components/figures/Timeline/rows.module.css`);

describe.each(storedRuns())('the timeline of %s', (_name, run) => {
  const { trace, until } = run();
  const indexedTrace = indexTrace(trace, undefined, until);
  const model = buildTimelineModel(indexedTrace);

  it('has readable descriptions, without raw data or authors’ markers', () => {
    const shown = [
      ...model.segments.map(({ title }) => title),
      ...model.steps.map((step) => describeStep(model, step)),
    ];
    expect(shown.filter((text) => /undefined|\{|SOLUTION|^To do/.test(text))).toEqual([]);
  });

  it.each([
    ['horizontally', { width: 760, isVertical: false }],
    ['vertically', { width: 358, isVertical: true }],
  ] as const)('is laid out %s with increasing time and valid coordinates', (_direction, frame) => {
    for (let open = 0; open < model.segments.length; open++) {
      const layout = layOutTimeline(model, { ...frame, open });
      layout.timePoints.forEach((place, index) =>
        expect(place).toBeGreaterThan(layout.timePoints[index - 1] ?? -1),
      );
      expect(layout.timePoints).toHaveLength(model.timePoints.length);
      const strokes = timelinePaths(model, layout, drawTimeline(model, layout));
      expect(strokes.filter(({ path }) => /NaN|Infinity|undefined/.test(path))).toEqual([]);
      expect(
        strokes
          .map(({ look }) => look)
          .filter((look) => !styles.includes(`.${look},\n`) && !styles.includes(`.${look} {`)),
      ).toEqual([]);
      let before = -1;
      for (const { start, end } of indexedTrace.steps.slice(0, 400)) {
        const place = axisPosition(layout, model, { event: end, time: trace.events[start]!.at });
        expect(place).toBeGreaterThanOrEqual(before);
        before = place;
      }
      let event = 0;
      for (let place = 0; place <= layout.length; place += layout.length / 40) {
        const moment = playheadAtPosition(layout, model, place);
        expect(moment.event).toBeGreaterThanOrEqual(event);
        event = moment.event;
      }
    }
  });

  it.each([
    ['on a phone', { width: 358, showsAll: false }],
    ['on a wide page', { width: 760, showsAll: false }],
    ['with all messages', { width: 760, showsAll: true }],
  ])('plays to its end in frames of 16 ms, %s', (_where, { width, showsAll }) => {
    const shown = showsAll ? buildTimelineModel(indexedTrace, { showsAll }) : model;
    const isVertical = showsAll || width < 560;
    const play = createPlayheadAnimator(55);
    const layouts = (isVertical ? [0] : shown.segments).map((_, open) =>
      layOutTimeline(shown, { width, isVertical, open }),
    );
    let now: Playhead = startOfRun;
    let layout = layouts[0]!;
    // A segment gets wider when it opens, so playback takes longer than the first layout suggests.
    const maxFrames = (layouts.length + 1) * (layout.length / (55 * 0.016));
    for (let frame = 0; frame < maxFrames && !isAtEndOfRun(indexedTrace, now); frame++) {
      // The page re-renders once every 12 frames during playback, and may then open another segment.
      if (!isVertical && frame % 12 === 0) layout = layouts[segmentIndexAt(shown, now)]!;
      now = play(shown, layout, now, 16);
    }
    expect(now.time).toBe(indexedTrace.until);
  });

  it('opens on a segment with a notable event', () => {
    const end: Playhead = { event: trace.events.length, time: indexedTrace.until };
    const some = model.segments.filter(({ short }) => short.length > 0);
    if (some.length > 0) expect(some).toContain(model.segments[initialSegmentIndex(model, end)]);
  });
});

it('the timeline of a run whose states and messages are malformed still renders', () => {
  const malformed = [
    { sequencer: 5 },
    { partitions: [null], self: 1 },
    { applied: 'all' },
    { logTerm: 1 },
    { queues: {} },
    [null],
    'up',
  ];
  const program = {
    init: () => 0,
    step: (count: number, input: { readonly kind: string }) => ({
      state: count + 1,
      effects: input.kind === 'start' ? malformed.map((entries) => send('n2', { kind: 'Log', entries })) : [],
    }),
  };
  const { trace } = runScenario({ nodes: ['n1', 'n2'], program: () => program }, parseScenario('seed 1'));
  const events = trace.events.map((event, index) =>
    'state' in event ? { ...event, state: malformed[index % malformed.length] } : event,
  );
  const model = buildTimelineModel(indexTrace({ ...trace, events }));
  expect(
    drawTimeline(model, layOutTimeline(model, { width: 760, isVertical: false, open: 0 })).arrows.length,
  ).toBeGreaterThan(0);
});
