import { describe, expect, it } from 'vitest';
import type { PrecomputedDemoData } from '../../src/demos/demo.ts';
import { importDemos } from './figure-definitions.ts';
import {
  extractDisplayedCode,
  seedsPerDemo,
  seedFailureFlagsAt,
  faultHandlePositions,
  findFailingSeeds,
} from '../../src/demos/failing-seeds.ts';
import { placeLabels, boxesOverlap } from '../../src/figures/lanes/label-placement.ts';
import {
  isObserverLane,
  splitComparedScenarios,
  truncateLanes,
  type Lane,
} from '../../src/figures/lanes/lanes.ts';
import { layOutLanes as geometryOf, visibleTimeRange } from '../../src/figures/lanes/layout.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { demoFiles } from './demos.ts';
import { cachedTest, sampleOf } from './cached.ts';

const demos = await importDemos();

const read = (file: string) => readText(`${repoRoot}/${file}`);

/** What a lane shows up to the time `until`, without its name. */
const visibleUntil = ({ bands, level, statuses = [], downtime = [] }: Lane, until: number) => ({
  holds: bands.flatMap((band) => (band.from < until ? [{ ...band, to: Math.min(band.to, until) }] : [])),
  level: level?.at.filter(([at]) => at <= until),
  says: statuses.filter(({ at }) => at < until),
  off: downtime.filter(([from]) => from < until),
});

describe.each(demoFiles())('the demo $name', ({ name, source, json }) => {
  const demo = demos[name]!;
  const { prediction, choice, fault, seedVariation, time } = demo;
  const positions = faultHandlePositions(demo);
  const start = fault?.start ?? 0;
  const firstRun = (at: number, isFixed = false) => demo.play({ at, isFixed, seed: 0 });
  const failsAt = (at: number) => seedFailureFlagsAt(demo, at, false).reduce((sum, each) => sum + each, 0);
  const hasCode = demo.precomputed.code !== '';

  it('fails at first, and passes with the fix', () => {
    expect(positions).toContain(start);
    expect(firstRun(start).isBroken).toBe(true);
    if (hasCode) expect(positions.filter((at) => firstRun(at, true).isBroken)).toEqual([]);
  });

  it.runIf(fault)('has a handle position at which this run passes, although other runs still fail', () => {
    const passing = positions.filter((at) => !firstRun(at).isBroken);
    expect(passing).not.toEqual([]);
    if (seedVariation !== undefined) expect(Math.max(...passing.map(failsAt))).toBeGreaterThan(10);
  });

  it.runIf(seedVariation !== undefined)('never shows 100 passing runs while the bug is in place', () => {
    expect(
      positions.filter((at) => failsAt(at) === 0),
      'No other run fails at these handle positions. Vary more between runs, then run npm run maintain -- examples',
    ).toEqual([]);
  });

  it.runIf(choice)(
    'has a node that cannot tell two scenarios apart, and each action fails in one of them',
    () => {
      const fails = positions.map((action) => {
        const { lanes, branches } = firstRun(action).draw();
        const [one, other] = lanes
          .filter((_, index) => isObserverLane(index, lanes))
          .map((lane) => visibleUntil(lane, choice!.at));
        expect(one).toEqual(other);
        return branches!.both.findIndex(({ isBroken }) => isBroken);
      });
      expect(fails.toSorted()).toEqual([0, 1]);
    },
  );

  it('has up-to-date stored runs, all of which pass with the fix', async () => {
    await cachedTest(
      `seeds-of-${name}`,
      [source, json, 'src/demos/failing-seeds.ts', 'src/systems', 'src/sim'],
      () => {
        const sample = sampleOf(positions);
        const stored = JSON.parse(read(json)) as PrecomputedDemoData;
        const advice = 'Run npm run maintain -- examples, and read the difference';
        expect(stored, advice).toEqual({
          ...extractDisplayedCode(read(source)),
          failingSeeds: { ...stored.failingSeeds, ...findFailingSeeds(demo, false, sample) },
        });
        expect(Object.keys(stored.failingSeeds).toSorted(), advice).toEqual(
          seedVariation === undefined ? [] : positions.map(String).toSorted(),
        );
        if (hasCode)
          for (const [at, fails] of Object.entries(findFailingSeeds(demo, true, sample)))
            expect(fails, `with the fix, moved to ${at}`).toMatch(/^0*$/);
      },
    );
  });

  it('has a prediction with one right answer, and a reason for each', () => {
    if (!prediction) return;
    const names = firstRun(start)
      .draw()
      .lanes.map(({ name }) => name);
    expect(prediction.answers.filter(({ isRight }) => isRight)).toHaveLength(1);
    expect(prediction.answers.length).toBeGreaterThan(1);
    for (const { on, reason } of prediction.answers) {
      if (on !== undefined) expect(names).toContain(on);
      expect(reason).toMatch(/^\S.{15,}[.?!”"]$/);
    }
  });

  it('has a title', () => {
    expect(demo.title).toBeTruthy();
  });

  it.each([356, 756])('has room for every label, %i px wide', (width) => {
    const frames = [
      { run: firstRun(start), now: (prediction ?? choice)?.at ?? time[1] },
      ...[start, positions[0]!, positions.at(-1)!].flatMap((at) =>
        [false, hasCode].map((isFixed) => ({ run: firstRun(at, isFixed), now: time[1] })),
      ),
    ];
    for (const { run, now } of frames)
      for (const part of splitComparedScenarios(run.draw())) {
        const { labels, footnotes } = placeLabels(
          truncateLanes(part, now),
          geometryOf(part, visibleTimeRange(time, now), width),
          now,
          undefined,
          demo.legend?.off,
        );
        expect(footnotes, 'These labels have no room. Shorten them').toEqual([]);
        const misplaced = labels.filter(
          (one) =>
            one.x + one.width > width || labels.some((other) => one !== other && boxesOverlap(one, other)),
        );
        expect(
          misplaced.map(({ words }) => words),
          'These labels overlap or are clipped',
        ).toEqual([]);
      }
  });

  it('has code and a handle label that fit their boxes', () => {
    expect(demo.precomputed.code.split('\n').filter((line) => line.length > 60)).toEqual([]);
    expect(fault?.label ?? '').toMatch(/^.{0,32}$/);
  });

  it('has short sentences and well-formed lanes at every handle position', () => {
    for (const seed of seedVariation === undefined ? [0] : [0, 1, 50, seedsPerDemo])
      for (const isFixed of hasCode ? [false, true] : [false])
        for (const at of seed === 0 ? positions : sampleOf(positions)) {
          const run = demo.play({ at, isFixed, seed });
          // A longer headline would wrap to a third line on a phone, and shift the lanes while the reader
          // drags.
          expect(run.headline).toMatch(/^\S.{5,68}[.?!”"]$/);
          expect(run.why.length, run.why).toBeLessThanOrEqual(260);
          const { lanes, messages } = run.draw();
          expect(lanes.length).toBeGreaterThan(0);
          const names = lanes.map(({ name }) => name);
          for (const { from, to, at } of messages) {
            expect(names).toEqual(expect.arrayContaining([from, to]));
            expect(at[0]).toBeLessThanOrEqual(at[1]);
          }
          for (const { bands } of lanes)
            for (const { from, to } of bands) {
              expect(from).toBeLessThan(to);
              expect(from).toBeGreaterThanOrEqual(time[0]);
              expect(to).toBeLessThanOrEqual(time[1]);
            }
        }
  });
});
