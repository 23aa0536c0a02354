import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lane, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './lagging-replica-comparison.demo.json' with { type: 'json' };

/** In minutes. */
const time = [0, 10] as const;
/** The last two of the lesson’s five commands. */
const payments = [
  { at: 1.5, euros: 60 },
  { at: 3, euros: -80 },
];

interface Report {
  readonly position: number;
  readonly balance: number;
}

/** A monitor that mistakes a lagging replica for a faulty one. */
export default {
  title: 'A monitor that shuts down any replica that disagrees',
  description:
    'Three replicas apply the same commands to Ana’s balance, and replica 3 lags behind. A monitor compares them once and shuts down one that differs from both others. At minute 7, a memory fault corrupts replica 1.',
  legend: { off: 'shut down' },
  time,
  timeOf: (at) => `${at} min`,
  fault: {
    label: 'Monitor compares',
    instruction: 'Drag the handle to find a time for the comparison that leaves two replicas in agreement.',
    sign: 'request',
    on: 'Replica 3',
    start: 4,
    from: 2,
    to: 7.5,
    step: 0.5,
  },
  seedVariation:
    'In those runs, replica 3 lags by up to 6 minutes, and replica 1 is corrupted between minutes 6 and 9.',
  precomputed,
  play({ at, isFixed, seed }) {
    // BEGIN DISPLAYED CODE
    function conflict(a: Report, b: Report) {
      if (isFixed && a.position !== b.position) return false;
      return a.balance !== b.balance;
    }
    // END DISPLAYED CODE
    const random = seededRandom(seed);
    const lag = seed === 0 ? 3 : 0.5 + random.integer(12) / 2;
    const corruptedAt = seed === 0 ? 7 : 6 + random.integer(7) / 2;
    const replicas = [0, 0, lag].map(
      (delay, index) => (now: Time) => reportOf(now, delay, index === 0 && now >= corruptedAt),
    );
    const reports = replicas.map((report) => report(at));
    const stoppedIndex = reports.findIndex((one) =>
      reports.every((two) => one === two || conflict(one, two)),
    );
    const last = replicas.flatMap((report, index) =>
      index === stoppedIndex ? [] : [report(time[1]).balance],
    );
    const majority = last.find((one, index) => last.indexOf(one) !== index);
    return {
      isBroken: majority === undefined,
      headline:
        majority === undefined
          ? `€${last.join(' or €')}? The two remaining replicas disagree.`
          : `Two replicas agree on €${majority}.`,
      why:
        majority === undefined
          ? `Replica ${stoppedIndex + 1} was only lagging, with €${reports[2]!.balance} instead of €${reports[1]!.balance}, but the monitor shut it down. When replica 1 was corrupted, no third replica could break the tie.`
          : stoppedIndex >= 0
            ? `Replica ${stoppedIndex + 1} was corrupted, and the monitor shut it down.`
            : isFixed
              ? 'The monitor only compares replicas that have applied the same number of commands.'
              : 'At that moment, no replica differed from both others.',
      draw: () => lanesOf(replicas, stoppedIndex, at, corruptedAt),
    };
  },
} satisfies Demo;

/** What a replica reports at a given time. A corrupted one has 7 euros too much. */
function reportOf(now: Time, delay: Time, isCorrupted: boolean): Report {
  const applied = payments.filter(({ at }) => at + delay <= now);
  const sum = applied.reduce((sum, { euros }) => sum + euros, 115);
  return { position: 3 + applied.length, balance: isCorrupted ? sum + 7 : sum };
}

function lanesOf(
  replicas: readonly ((now: Time) => Report)[],
  stoppedIndex: number,
  comparedAt: Time,
  corruptedAt: Time,
): Lanes {
  const times = Array.from({ length: time[1] * 2 }, (_, index) => index / 2);
  const lanes = replicas.map((report, index): Lane => {
    const cellAt = (at: Time): LaneChange[1] => {
      const { balance } = report(at);
      if (index === stoppedIndex && at >= comparedAt) return undefined;
      if (index === 0 && at >= corruptedAt) return { words: `€${balance}, corrupted`, tone: 'wrong' };
      return `€${balance}`;
    };
    return {
      name: `Replica ${index + 1}`,
      downtime: index === stoppedIndex ? [[comparedAt, time[1]]] : [],
      bands: bandsFrom(
        time,
        times.map((at) => [at, cellAt(at)]),
      ),
    };
  });
  return { lanes, messages: [] };
}
