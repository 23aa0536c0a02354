import type { MetricsSample } from '#solution/operations/alert';
import { parseMetricSample } from './metric-sample.ts';
import recorded from './recorded.json' with { type: 'json' };

export type MetricRunName = 'slow-disk' | 'upgrade' | 'burst' | 'partitioned' | 'disk-full';

/** The metrics of one simulated run of a cluster. `npm run maintain -- generate examples` records them. */
export interface MetricRun {
  readonly name: MetricRunName;
  /** The second from which the alert should fire, or null if it never should. */
  readonly incidentStart: number | null;
  /** The situation from each of these seconds on, phrased to follow “At 82 s …”. */
  readonly phases: readonly (readonly [from: number, what: string])[];
  /** One for each second. */
  readonly samples: readonly MetricsSample[];
}

const descriptions: readonly Omit<MetricRun, 'samples'>[] = [
  { name: 'slow-disk', incidentStart: 40, phases: [[40, 'each fsync on the leader took 400 ms']] },
  {
    name: 'upgrade',
    incidentStart: null,
    phases: [
      [40, 'n3 was restarted for the upgrade'],
      [45, 'n3 was back after the upgrade'],
      [60, 'n2 was restarted for the upgrade'],
      [65, 'n2 was back after the upgrade'],
      [80, 'n1 was restarted for the upgrade'],
      [86, 'n1 was back after the upgrade'],
    ],
  },
  {
    name: 'burst',
    incidentStart: null,
    phases: [
      [40, 'a reporting job kept all disks busy'],
      [47, 'the disks were fast again'],
    ],
  },
  { name: 'partitioned', incidentStart: 40, phases: [[40, 'n3 was partitioned from the other two']] },
  { name: 'disk-full', incidentStart: 40, phases: [[40, 'the disks were filling up']] },
];

export const metricRuns: readonly MetricRun[] = descriptions.map((run) => ({
  ...run,
  samples: recorded[run.name].map(parseMetricSample),
}));

/** Describes the situation at this second of the run. */
export const describePhase = ({ phases }: MetricRun, second: number): string =>
  phases.findLast(([from]) => from <= second)?.[1] ?? 'nothing was wrong';
