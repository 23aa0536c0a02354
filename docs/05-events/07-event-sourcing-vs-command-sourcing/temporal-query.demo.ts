import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lane } from '../../../src/figures/lanes/lanes.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './temporal-query.demo.json' with { type: 'json' };

/** A day of March. Those of February are 0 and below. */
type Day = number;

/** Ana’s addresses, in the order in which the shop recorded them. */
const events = [
  { recordedOn: -54, since: -400, city: 'Berlin' },
  { recordedOn: 20, since: 1, city: 'Bonn' },
];
const move = events[1]!;

const time = [-8, 36] as const;
const shippedOn = 10;
const days: readonly Day[] = Array.from({ length: time[1] - time[0] }, (_, index) => time[0] + index);
const dateOf = (day: Day): string => (day > 0 ? `March ${day}` : `February ${day + 28}`);

const actualCityOn = (day: Day): string => events.findLast(({ since }) => since <= day)!.city;
const recordedBy = (day: Day): string => events.findLast(({ recordedOn }) => recordedOn <= day)!.city;

/** Replaying too much of the log gives the wrong state for a past date. */
export default {
  title: 'Replaying the event log to a past date',
  description:
    'Ana moves to Bonn on March 1, but reports it only on March 20, after her lamp has shipped to Berlin. A replay of the event log should return the address that the shop had on file on a given date.',
  time,
  timeOf: dateOf,
  fault: {
    label: 'Date to query',
    instruction: 'Drag the date to find the days for which the replay is correct.',
    sign: 'request',
    on: 'Replay returns',
    start: shippedOn,
    from: -5,
    to: 30,
    step: 1,
  },
  precomputed,
  play({ at, isFixed }) {
    // BEGIN DISPLAYED CODE
    function addressOn(day: Day) {
      let address = 'unknown';
      for (const { recordedOn, city } of events) {
        if (isFixed && recordedOn > day) break;
        address = city;
      }
      return address;
    }
    // END DISPLAYED CODE
    const onRecord = addressOn(at);
    const isBroken = onRecord !== recordedBy(at);
    const date = dateOf(at);
    return {
      isBroken,
      headline: isBroken
        ? `The replay says ${onRecord}, but on ${date} the shop had ${recordedBy(at)}.`
        : `On ${date}, the shop’s address for Ana was ${onRecord}.`,
      why: isBroken
        ? `The replay applies the whole log, including the move, which wasn’t recorded until ${dateOf(move.recordedOn)}.`
        : onRecord === actualCityOn(at)
          ? `${isFixed ? 'The replay stops at that date' : 'The whole log had been recorded by then'}, and that’s also where Ana lived.`
          : `The replay stops at that date. Ana already lived in ${actualCityOn(at)}, but hadn’t reported it yet.`,
      draw: () => ({
        messages: [],
        lanes: [
          {
            ...laneOf('Ana lived in', actualCityOn),
            moments: [{ at: move.recordedOn, words: 'move recorded' }],
          },
          laneOf('Shop had on file', recordedBy),
          laneOf('Replay returns', addressOn, (day) => addressOn(day) !== recordedBy(day)),
        ],
      }),
    };
  },
} satisfies Demo;

function laneOf(name: string, cityOn: (day: Day) => string, isWrong?: (day: Day) => boolean): Lane {
  const changes = days.map((day): LaneChange => {
    const words = cityOn(day);
    return [day, { words, tone: isWrong?.(day) ? 'wrong' : words === move.city ? 'filled' : undefined }];
  });
  return { name, bands: bandsFrom(time, changes) };
}
