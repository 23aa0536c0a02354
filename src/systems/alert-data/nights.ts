import type { Reading } from '#solution/in-production/alert';
import { parseReading } from './metric-sample.ts';
import recorded from './recorded.json' with { type: 'json' };

export type NightName = 'slow-disk' | 'upgrade' | 'burst' | 'cut-off' | 'no-room';

/** A night of a cluster, as its monitoring saw it. `npm run maintain -- examples` records the readings in the simulated world. */
export interface Night {
  readonly name: NightName;
  /** The second from which on somebody has to get up; null if nobody has. */
  readonly sickFrom: number | null;
  /** What was the case from each of these seconds on, as the end of “At 82 s …”. */
  readonly story: readonly (readonly [from: number, what: string])[];
  /** One for each second. */
  readonly readings: readonly Reading[];
}

const stories: readonly Omit<Night, 'readings'>[] = [
  { name: 'slow-disk', sickFrom: 40, story: [[40, 'each fsync on the leader took 400 ms']] },
  {
    name: 'upgrade',
    sickFrom: null,
    story: [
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
    sickFrom: null,
    story: [
      [40, 'a reporting job kept all disks busy'],
      [47, 'the disks were fast again'],
    ],
  },
  { name: 'cut-off', sickFrom: 40, story: [[40, 'n3 was partitioned from the other two']] },
  { name: 'no-room', sickFrom: 40, story: [[40, 'the disks were filling up']] },
];

export const nights: readonly Night[] = stories.map((night) => ({
  ...night,
  readings: recorded[night.name].map(parseReading),
}));

/** What was the case at this second of the night. */
export const tellMoment = ({ story }: Night, second: number): string =>
  story.findLast(([from]) => from <= second)?.[1] ?? 'nothing was wrong';
