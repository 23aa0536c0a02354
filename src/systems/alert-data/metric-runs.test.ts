import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { MetricsSample } from '#solution/operations/alert';
import { cachedTest } from '../../../test/course/cached.ts';
import { metricRuns, describePhase } from './metric-runs.ts';
import { recordClusterMetrics } from './record-metrics.ts';

it('the recorded metrics match the simulation', () =>
  cachedTest('nights', ['src/systems/alert-data'], () => {
    const stored = readFileSync(new URL('recorded.json', import.meta.url), 'utf8');
    expect(JSON.parse(recordClusterMetrics()), 'Run: npm run maintain -- generate examples').toEqual(
      JSON.parse(stored),
    );
  }));

it('no threshold on a single metric is correct in all runs, for any duration', () => {
  const maxOf = (read: (member: MetricsSample['members'][number]) => number) => (sample: MetricsSample) =>
    Math.max(...sample.members.map(read));
  const metrics: Readonly<Record<string, (sample: MetricsSample) => number>> = {
    'members that are down': ({ members }) => members.filter(({ isUp }) => !isUp).length,
    'changes of the leader': ({ leaderChanges }) => leaderChanges,
    'slowest answer': ({ maxLatencyMs }) => maxLatencyMs,
    'time of a sync': maxOf(({ fsyncMs }) => fsyncMs),
    'entries behind': maxOf(({ replicationLag }) => replicationLag),
    'room used': maxOf(({ diskUsedPercent }) => diskUsedPercent),
  };
  const validRules = Object.entries(metrics).flatMap(([name, read]) => {
    const all = metricRuns.map(({ incidentStart, samples }) => ({
      incidentStart,
      values: samples.map(read),
    }));
    const limits = [...new Set(all.flatMap(({ values }) => values))];
    return limits.flatMap((limit) =>
      Array.from({ length: 30 }, (_, nth) => nth + 1)
        .filter((seconds) =>
          all.every(({ incidentStart, values }) => {
            const at = firstRun(values, (value) => value >= limit, seconds);
            return incidentStart === null
              ? at === null
              : at !== null && at >= incidentStart && at <= incidentStart + 30;
          }),
        )
        .map((seconds) => `${name}: ${limit} for ${seconds} s`),
    );
  });
  expect(validRules).toEqual([]);
});

/** The second in which the condition has held for so long. */
function firstRun<Value>(
  values: readonly Value[],
  holds: (value: Value) => boolean,
  length: number,
): number | null {
  let run = 0;
  const at = values.findIndex((value) => (run = holds(value) ? run + 1 : 0) === length);
  return at < 0 ? null : at + 1;
}

it('describes the situation at each second of a run', () => {
  const upgrade = metricRuns.find(({ name }) => name === 'upgrade')!;
  expect([39, 40, 82].map((second) => describePhase(upgrade, second))).toEqual([
    'nothing was wrong',
    'n3 was restarted for the upgrade',
    'n1 was restarted for the upgrade',
  ]);
});
