import type { LaneStateBand, Lane } from '../../../src/figures/lanes/lanes.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './temporal-query.demo.json' with { type: 'json' };

/** A day of March. Those of February are 0 and below. */
type Day = number;

/** Ana’s addresses, in the order in which the shop recorded them. */
const events = [
  { recordedOn: -54, since: -400, city: 'Berlin' },
  { recordedOn: 20, since: 1, city: 'Bonn' },
];
const move = events[1]!;

const time = [-8, 32] as const;
const lampLeaves = 10;
const days: readonly Day[] = Array.from({ length: time[1] - time[0] }, (_, index) => time[0] + index);
const dateOf = (day: Day): string => (day > 0 ? `March ${day}` : `February ${day + 28}`);

const livedIn = (day: Day): string => events.findLast(({ since }) => since <= day)!.city;
const recordedBy = (day: Day): string => events.findLast(({ recordedOn }) => recordedOn <= day)!.city;

/** Replaying too much of the log gives the wrong state for a past date. */
export default {
  title: 'Replaying the event log to a past date',
  description:
    'Ana moves to Bonn on March 1, but reports it only on March 20, after her lamp has shipped to Berlin. The code below should return the address that the shop had on file on a given date.',
  time,
  timeOf: dateOf,
  fault: {
    label: 'Date to query',
    instruction: 'Drag the date to find the days for which the replay is correct.',
    sign: 'request',
    on: 'replay result',
    start: lampLeaves,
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
    const known = addressOn(at);
    const isBroken = known !== recordedBy(at);
    const date = dateOf(at);
    const resultLane: Lane = isFixed
      ? laneOf('replay result', addressOn)
      : {
          name: 'replay result',
          bands: [
            { from: time[0], to: move.recordedOn, words: known, tone: 'wrong' },
            { from: move.recordedOn, to: time[1], words: known, tone: toneOf(known) },
          ],
        };
    return {
      isBroken,
      headline: isBroken
        ? `The replay says ${known}, but on ${date} the shop had ${recordedBy(at)}.`
        : `On ${date}, the shop’s address for Ana was ${known}.`,
      why: isBroken
        ? `The code replays the whole log, including the move, which wasn’t recorded until ${dateOf(move.recordedOn)}.`
        : known === livedIn(at)
          ? 'That is also where Ana lived.'
          : `Ana lived in ${livedIn(at)}, but hadn’t reported it yet.`,
      draw: () => ({
        lanes: [laneOf('Ana lived in', livedIn), resultLane],
        messages: [
          {
            from: 'replay result',
            to: 'Ana lived in',
            at: [lampLeaves, lampLeaves + 4],
            words: 'lamp',
            tone: toneOf(recordedBy(lampLeaves)),
          },
          {
            from: 'Ana lived in',
            to: 'replay result',
            at: [move.recordedOn - 4, move.recordedOn],
            words: 'new address',
            tone: toneOf(move.city),
          },
        ],
      }),
    };
  },
} satisfies Demo;

const toneOf = (city: string) => (city === move.city ? ('filled' as const) : undefined);

const laneOf = (name: string, cityOn: (day: Day) => string): Lane => ({
  name,
  bands: days
    .filter((day) => day === time[0] || cityOn(day) !== cityOn(day - 1))
    .map((from, index, starts): LaneStateBand => {
      const city = cityOn(from);
      return { from, to: starts[index + 1] ?? time[1], words: city, tone: toneOf(city) };
    }),
});
