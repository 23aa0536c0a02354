import { expect, it } from 'vitest';
import type { Demo, DemoInput, DemoResult, PrecomputedDemoData } from '../../src/figures/demos/demo.ts';
import { importFigure } from './figure-definitions.ts';
import {
  extractDisplayedCode,
  seedsPerDemo,
  seedFailureFlagsAt,
  faultHandlePositions,
  findFailingSeeds,
} from '../../src/figures/demos/failing-seeds.ts';
import { placeLabels, boxesOverlap } from '../../src/figures/lanes/label-placement.ts';
import {
  describeLane,
  splitComparedScenarios,
  truncateLanes,
  type Lane,
  type Lanes,
} from '../../src/figures/lanes/lanes.ts';
import { layOutLanes as geometryOf, visibleTimeRange } from '../../src/figures/lanes/layout.ts';
import type { Sequence } from '../../src/figures/sequence/types.ts';
import { expectTrueCaptions, expectWellFormedCaptions } from './demo-captions.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { demoFiles, recordCaptions } from './demos.ts';
import { cachedTest } from './cached.ts';
import { describeContent } from './describe-content.ts';

const read = (file: string) => readText(`${repoRoot}/${file}`);

/** What a lane shows up to the time `until`, without its name. */
const visibleUntil = ({ bands, statuses = [], downtime = [] }: Lane, until: number) => ({
  holds: bands.flatMap((band) => (band.from < until ? [{ ...band, to: Math.min(band.to, until) }] : [])),
  statuses: statuses.filter(({ at }) => at < until),
  off: downtime.filter(([from]) => from < until),
});

type Run = DemoResult & { readonly picture: Lanes | Sequence };

/** Plays and draws each run of a demo only once, for all of its tests. */
function memoizeRuns(demo: Demo): (input: DemoInput) => Run {
  const runs = new Map<string, Run>();
  return (input) => {
    const key = `${input.at} ${input.isFixed} ${input.seed}`;
    if (!runs.has(key)) {
      const { draw, ...result } = demo.play(input);
      const picture = draw();
      runs.set(key, { ...result, picture, draw: () => picture });
    }
    return runs.get(key)!;
  };
}

const files = new Map(demoFiles().map((file) => [file.name, file]));

describeContent(files.keys(), async (name) => {
  const { source, json, captions } = files.get(name)!;
  const demo = await importFigure<Demo>('demo', name);
  const { prediction, choice, fault, seedVariation, time } = demo;
  const positions = faultHandlePositions(demo);
  const play = memoizeRuns(demo);
  const start = fault?.start ?? 0;
  const firstRun = (at: number, isFixed = false) => play({ at, isFixed, seed: 0 });
  const failsAt = (at: number) => seedFailureFlagsAt(demo, at, false).reduce((sum, each) => sum + each, 0);
  const hasCode = demo.precomputed.code !== '';
  /** These runs at every position, without and with the fix. */
  const inputsOf = (seeds: readonly number[]) =>
    seeds.flatMap((seed) =>
      (hasCode ? [false, true] : [false]).flatMap((isFixed) =>
        positions.map((at) => ({ at, isFixed, seed })),
      ),
    );

  it('fails at first, and passes with the fix', () => {
    expect(positions).toContain(start);
    expect(firstRun(start).isBroken).toBe(true);
    if (hasCode) expect(positions.filter((at) => firstRun(at, true).isBroken)).toEqual([]);
  });

  it.runIf(hasCode)('draws the first run differently with the fix', () => {
    expect(JSON.stringify(firstRun(start, true).picture)).not.toBe(JSON.stringify(firstRun(start).picture));
  });

  it.runIf(fault)('has a handle position at which this run passes, although other runs still fail', () => {
    const passing = positions.filter((at) => !firstRun(at).isBroken);
    expect(passing).not.toEqual([]);
    if (seedVariation !== undefined) expect(Math.max(...passing.map(failsAt))).toBeGreaterThan(10);
  });

  it.runIf(seedVariation !== undefined)('never shows 100 passing runs while the bug is in place', () => {
    expect(
      positions.filter((at) => failsAt(at) === 0),
      'No other run fails at these handle positions. Vary more between runs, then run npm run maintain -- generate examples',
    ).toEqual([]);
  });

  it.runIf(choice)(
    'has a node that cannot tell two scenarios apart, and each action fails in one of them',
    () => {
      const fails = positions.map((action) => {
        const { lanes, branches } = firstRun(action).picture as Lanes;
        const [one, other] = lanes
          .filter((_, index) => index === lanes.length / 2 - 1 || index === lanes.length - 1)
          .map((lane) => visibleUntil(lane, choice!.at));
        expect(one).toEqual(other);
        return branches!.both.findIndex(({ isBroken }) => isBroken);
      });
      expect(fails.toSorted()).toEqual([0, 1]);
    },
  );

  const stored = JSON.parse(read(json)) as PrecomputedDemoData;
  const advice = 'Run npm run maintain -- generate examples, and read the difference';

  it('has up-to-date stored code and positions', () => {
    const { failingSeeds, ...code } = stored;
    expect(code, advice).toEqual(extractDisplayedCode(read(source)));
    expect(Object.keys(failingSeeds).toSorted(), advice).toEqual(
      seedVariation === undefined ? [] : positions.map(String).toSorted(),
    );
  });

  it('has up-to-date stored runs, all of which pass with the fix', { tags: 'sampled' }, async () => {
    await cachedTest(
      `seeds-of-${name}`,
      [source, json, 'src/figures/demos/failing-seeds.ts', 'src/systems', 'src/sim'],
      () => {
        // These runs are played anyway, so their captions cost nothing to check.
        const results: Omit<DemoResult, 'draw'>[] = [];
        const recording: Demo = {
          ...demo,
          play(input) {
            const { isBroken, headline, why, draw } = demo.play(input);
            results.push({ isBroken, headline, why });
            return { isBroken, headline, why, draw };
          },
        };
        expect(findFailingSeeds(recording, false), advice).toEqual(stored.failingSeeds);
        if (hasCode)
          for (const [at, fails] of Object.entries(findFailingSeeds(recording, true)))
            expect(fails, `with the fix, moved to ${at}`).toMatch(/^0*$/);
        expectWellFormedCaptions(results);
      },
    );
  });

  it('has a prediction with one right answer, and a reason for each', () => {
    if (!prediction) return;
    const { picture } = firstRun(start);
    const names = 'lanes' in picture ? picture.lanes.map(({ name }) => name) : [];
    expect(prediction.answers.filter(({ isRight }) => isRight)).toHaveLength(1);
    expect(prediction.answers.length).toBeGreaterThan(1);
    for (const { on, reason } of prediction.answers) {
      if (on !== undefined) expect(names).toContain(on);
      expect(reason).toMatch(/^\S.{15,}[.?!”"]$/);
    }
  });

  it.runIf(prediction)('shows what leads up to its prediction', () => {
    const { picture } = firstRun(start);
    const { at: now } = prediction!;
    if ('rows' in picture) {
      expect(picture.rows.filter(({ at }) => at <= now).length).toBeGreaterThan(2);
      expect(picture.rows.at(-1)!.at).toBeGreaterThan(now);
      return;
    }
    const { lanes } = truncateLanes(picture, now);
    const bands = lanes.flatMap(({ bands }) => bands);
    const changes = [
      ...bands.map(({ from }) => from),
      ...lanes.flatMap(({ downtime = [] }) => downtime.map(([at]) => at)),
      ...picture.messages.map(({ at }) => at[0]),
    ].filter((at) => at > time[0] && at < now);
    expect(changes.length, 'Too little has happened by `prediction.at`').toBeGreaterThan(1);
  });

  it.each([356, 756])('has room for every label, %i px wide', (width) => {
    const frames = [
      { run: firstRun(start), now: (prediction ?? choice)?.at ?? time[1] },
      ...[start, positions[0]!, positions.at(-1)!].flatMap((at) =>
        [false, hasCode].map((isFixed) => ({ run: firstRun(at, isFixed), now: time[1] })),
      ),
    ];
    for (const {
      run: { picture },
      now,
    } of frames) {
      if ('rows' in picture) continue;
      for (const part of splitComparedScenarios(picture)) {
        const { labels, footnotes } = placeLabels(
          truncateLanes(part, now),
          geometryOf(part, visibleTimeRange(time, now), width, picture.lanes),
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
          misplaced.map(({ text }) => text),
          'These labels overlap or are clipped',
        ).toEqual([]);
      }
    }
  });

  it('has code and a handle label that fit their boxes', () => {
    expect(demo.precomputed.code.split('\n').filter((line) => line.length > 60)).toEqual([]);
    expect(fault?.label ?? '').toMatch(/^.{0,32}$/);
  });

  it('has the recorded captions', () => {
    expect(recordCaptions({ ...demo, play }), advice).toBe(read(captions));
  });

  it('has true captions and well-formed lanes at every handle position', () => checkRuns(inputsOf([0])));

  it.runIf(seedVariation !== undefined)(
    'has true captions and well-formed lanes in three other runs',
    { tags: 'sampled' },
    () => checkRuns(inputsOf([0, 1, 50, seedsPerDemo])),
  );

  function checkRuns(inputs: readonly DemoInput[]): void {
    expectWellFormedCaptions(inputs.map(play));
    for (const input of inputs) expectTrueCaptions(demo, input, play(input));
    const axisStarts = new Set<number>();
    for (const { picture } of inputs.map(play)) {
      if ('rows' in picture) continue;
      const { lanes, messages } = picture;
      axisStarts.add(geometryOf(picture, time, 356).xOf(time[0]));
      const names = lanes.map(({ name }) => name);
      const isInside = (from: number, to: number) => time[0] <= from && from < to && to <= time[1];
      expect(
        messages.filter(({ from, to, at }) => !names.includes(from) || !names.includes(to) || at[0] > at[1]),
      ).toEqual([]);
      expect(lanes.flatMap(({ bands }) => bands).filter(({ from, to }) => !isInside(from, to))).toEqual([]);
    }
    expect(
      axisStarts.size,
      'Some runs have a status beside a lane’s name, and others have none',
    ).toBeLessThan(2);
  }
});

it.runIf(files.has('skipped-transition'))('tells a screen reader the number of each command', async () => {
  const demo = await importFigure<Demo>('demo', 'skipped-transition');
  const { lanes } = demo.play({ at: 5, isFixed: false, seed: 0 }).draw() as Lanes;
  const numbers = describeLane(lanes[0]!, demo.timeOf!).match(/(?<=command )[\d.]*\d/g);
  expect(numbers).toEqual(['1', '2', '3', '4', '5', '6']);
});
