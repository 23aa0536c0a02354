import type { LabLink } from '../../systems/raft/index.ts';
import { printScenario, type Time } from '../../sim/index.ts';
import { open, shownOf, type Arrival, type Lab } from './lab.ts';
import { readScenario } from './read-scenario.ts';

/**
 * The lab in the state that a link describes. The moment is found when the run has reached it. @throws Error with a
 * sentence for the reader, if a script cannot be read
 */
export function openLink({ scenario, other, event, time }: LabLink): Lab {
  const lab = open(readScenario(scenario));
  const from = { event: other?.from ?? 0, time: 0 };
  const futures = other
    ? ({
        kind: 'two',
        first: lab.futures.first,
        second: readScenario(other.scenario),
        from,
        shown: other.shown ? 'second' : 'first',
      } as const)
    : lab.futures;
  return {
    ...lab,
    futures,
    arrival: arrivalAt(event, time),
  };
}

/** A link that names only a time was written by hand or by an exercise, before the run had any events. */
function arrivalAt(event: number | undefined, time: Time | undefined): Arrival | null {
  if (event !== undefined) return { to: 'event', event, time: time ?? 0 };
  return time === undefined ? null : { to: 'time', time };
}

/** The content of a link that opens the lab in its current state. */
export function linkOf(lab: Lab, own: boolean): LabLink {
  const { futures, moment } = lab;
  return {
    scenario: printScenario(futures.first),
    ...(futures.kind === 'two' && {
      other: {
        scenario: printScenario(futures.second),
        from: futures.from.event,
        shown: shownOf(lab) === 'second',
      },
    }),
    ...(moment.event > 0 && { event: moment.event, time: Math.round(moment.time * 10) / 10 }),
    ...(own && { own }),
  };
}
