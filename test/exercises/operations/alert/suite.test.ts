import { expect, it } from 'vitest';
import {
  metricRuns,
  describePhase,
  describeSample,
  type MetricRun,
  type MetricRunName,
} from '#course/metrics';
import { shouldPage } from '#exercise/operations/alert';

/** The alert has this many seconds to fire, which lets it ignore brief problems. */
const inTime = 30;

/** The same recording, in which each server has the role of the one `places` before it. */
function rotate(run: MetricRun, places: number): MetricRun {
  const rename = (text: string) =>
    text.replace(/\bn(\d)\b/g, (_, number) => `n${((Number(number) - 1 + places) % 3) + 1}`);
  return {
    ...run,
    phases: run.phases.map(([from, what]) => [from, rename(what)]),
    samples: run.samples.map((sample) => ({
      ...sample,
      members: sample.members.map(({ name }, index) => ({ ...sample.members.at(index - places)!, name })),
    })),
  };
}

const recording = (name: MetricRunName) => metricRuns.find((each) => each.name === name)!;

/** A harmless recording, and then another. Disk usage starts over, so that it stays at a harmless level. */
function join(first: MetricRun, second: MetricRun): MetricRun {
  const { length } = first.samples;
  const { leaderChanges } = first.samples.at(-1)!;
  return {
    ...second,
    incidentStart: second.incidentStart === null ? null : length + second.incidentStart,
    phases: [...first.phases, ...second.phases.map(([from, what]) => [length + from, what] as const)],
    samples: [
      ...first.samples,
      ...second.samples.map((sample) => ({ ...sample, leaderChanges: leaderChanges + sample.leaderChanges })),
    ],
  };
}

/** Watches a recording with each server in each role. */
function watch(name: MetricRunName): void {
  for (const places of [0, 1, 2]) watchRun(rotate(recording(name), places));
}

/**
 * Evaluates the alert after every second of a recording, until it fires.
 *
 * @param ignoredSeconds how long to ignore false alarms, in a test that isn't about them
 */
function watchRun(run: MetricRun, ignoredSeconds = 0): void {
  const { samples, incidentStart } = run;
  const latest = incidentStart === null ? samples.length : incidentStart + inTime;
  const metricsAt = (seconds: readonly number[]) =>
    seconds
      .filter((second) => second >= 1)
      .map((second) => `${second} s: ${describeSample(samples[second - 1]!)}`)
      .join('\n');
  for (let second = 1; second <= latest; second += 1) {
    if (!shouldPage(samples.slice(0, second)) || second <= ignoredSeconds) continue;
    if (incidentStart !== null && second >= incidentStart) return;
    expect.fail(
      `Your alert woke the on-call engineer for nothing at ${second} s, when ${describePhase(run, second)}.\n${metricsAt([-4, -3, -2, -1, 0].map((offset) => second + offset))}`,
    );
  }
  if (incidentStart !== null)
    expect.fail(
      `Nobody had been paged by ${latest} s, although from ${incidentStart} s on, ${describePhase(run, incidentStart)}.\n${metricsAt([-5, 5, 10, 20, 29, 30].map((offset) => incidentStart + offset))}`,
    );
}

it(
  'pages when the leader’s disk is slow',
  {
    meta: {
      requirement: 1,
      hint: [
        'All servers are up, and the leader doesn’t change. Which metrics still show the problem?',
        '`maxLatencyMs` stays above 1,000, and the leader’s `fsyncMs` is 400. Averaging over all members hides two thirds of that.',
      ],
    },
  },
  () => watch('slow-disk'),
);

it(
  'stays silent while an upgrade restarts each server',
  {
    meta: {
      requirement: 2,
      hint: [
        'Each server, including the leader, is down for four seconds. What distinguishes that from a real incident?',
        'Look at more than the latest sample. `samples.slice(-10).every(…)` checks that a condition has held for ten seconds, once there are ten samples.',
      ],
    },
  },
  () => watch('upgrade'),
);

it(
  'stays silent while all disks are busy for five seconds',
  {
    meta: {
      requirement: 2,
      hint: [
        'How long does this burst last, and how long does your alert wait?',
        'A burst of slow disk writes passes by itself, and latency recovers a few seconds later. Page only for a problem that has lasted about ten seconds.',
      ],
    },
  },
  () => watch('burst'),
);

it(
  'pages when a server is partitioned from the others',
  {
    meta: {
      requirement: 1,
      hint: [
        'Clients notice nothing, because two of three servers are a majority. But one more failure would stop the cluster. Which metric shows that?',
        'A partitioned member’s `replicationLag` keeps growing while the others’ stays low, so one lagging member must be enough to page.',
      ],
    },
  },
  () => watch('partitioned'),
);

it(
  'pages within 30 seconds when the disks are filling up',
  {
    meta: {
      requirement: 1,
      hint: [
        'Latency is normal until a disk is full. Which metric changes before that, and how high is it after 30 seconds?',
        'Page well before `diskUsedPercent` reaches 100. If you also wait for ten seconds, the threshold has to be lower, such as 70.',
      ],
    },
  },
  () => watch('disk-full'),
);

it(
  'stays silent when the report runs a second time',
  {
    meta: {
      requirement: 2,
      hint: 'The report runs at 40 s and at 140 s. Does the first run still count during the second? Look only at recent samples, or reset your count when the metrics recover.',
    },
  },
  () => watchRun(join(recording('burst'), recording('burst'))),
);

it(
  'pages for a problem that starts a minute after an upgrade',
  {
    meta: {
      requirement: 1,
      hint: 'An upgrade ended at 86 s, and made n3 the leader. Does your alert still depend on what happened then, or earlier? Look only at recent samples, and note that `leaderChanges` is a total.',
    },
  },
  () => {
    for (const name of ['slow-disk', 'partitioned', 'disk-full'] as const) {
      // The upgrade leaves n3 as the leader.
      const run = join(recording('upgrade'), rotate(recording(name), 2));
      watchRun(run, run.incidentStart! - 1);
    }
  },
);
