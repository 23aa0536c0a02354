import { beginning, momentAfter, momentAt, type Moment } from '../../figures/playhead.ts';
import type { Intervention, Recording, Scenario, Time } from '../../sim/index.ts';
import { afterAction, settled } from './moment.ts';
import { amend, branch, byTimeAlone } from './script.ts';

/** The state of the cluster lab: one run, or two that differ from some moment on, and the moment that is shown. */
export interface Lab {
  readonly futures: Futures;
  readonly moment: Moment;
  /** How many events of the shown run the reader has seen. An action before that point starts another future. */
  readonly seen: number;
  /** The moment to show as soon as the new run has reached it; null if there is none. */
  readonly arrival: Arrival | null;
}

export type Futures = One | Two;

export interface One {
  readonly kind: 'one';
  readonly first: Scenario;
}

export interface Two {
  readonly kind: 'two';
  readonly first: Scenario;
  readonly second: Scenario;
  /** The moment up to which both are the same. */
  readonly from: Moment;
  readonly shown: Which;
}

export type Which = 'first' | 'second';

export type Arrival =
  | { readonly to: 'time'; readonly time: Time }
  /** After this many events, and not before `time`. */
  | { readonly to: 'event'; readonly event: number; readonly time: Time }
  /** Immediately after the reader’s last action. */
  | { readonly to: 'deed'; readonly what: Intervention };

export const shownOf = ({ futures }: Lab): Which => (futures.kind === 'two' ? futures.shown : 'first');

export const scenarioOf = ({ futures }: Lab): Scenario =>
  futures.kind === 'two' ? futures[futures.shown] : futures.first;

export function open(first: Scenario, moment: Moment = beginning): Lab {
  return { futures: { kind: 'one', first }, moment, seen: moment.event, arrival: null };
}

/** Opens a scenario, and shows a time as soon as the run has reached it. */
export const openAt = (first: Scenario, time: Time): Lab => ({
  ...open(first),
  arrival: { to: 'time', time },
});

/** Shows a moment of the current run. */
export const look = (lab: Lab, moment: Moment): Lab => ({
  ...lab,
  moment,
  seen: Math.max(lab.seen, moment.event),
  arrival: null,
});

/** Moves to the moment in `arrival` if the run has reached it. Otherwise, nothing changes. */
export function arrive(lab: Lab, recording: Recording): Lab {
  const { arrival, moment } = lab;
  if (arrival === null || !reaches(recording, arrival, moment)) return lab;
  switch (arrival.to) {
    case 'time':
      return look(lab, momentAt(recording, arrival.time));
    case 'event':
      return look(lab, notBefore(momentAfter(recording, arrival.event), arrival.time));
    case 'deed':
      return look(lab, afterAction(recording, moment, arrival.what));
  }
}

const notBefore = (moment: Moment, time: Time): Moment => ({ ...moment, time: Math.max(moment.time, time) });

export function reaches({ trace, until, halted }: Recording, arrival: Arrival, moment: Moment): boolean {
  if (halted) return true;
  switch (arrival.to) {
    case 'time':
      return until >= arrival.time;
    case 'event':
      return trace.events.length >= arrival.event && until >= arrival.time;
    case 'deed':
      return until >= moment.time && trace.events.length >= moment.event;
  }
}

/** Whether an action now would start another future. */
export const forks = ({ moment, seen }: Lab): boolean => moment.event < seen;

/** Changes the shown run at the shown moment, with one intervention or several of the same kind. */
export function act(lab: Lab, recording: Recording, what: readonly Intervention[]): Lab {
  const moment = settled(recording, lab.moment);
  const done = { scenario: scenarioOf(lab), recording, moment };
  const futures = forks(lab)
    ? fork(lab.futures, branch(done, what), moment)
    : replaceShown(lab.futures, amend(done, what));
  return { futures, moment, seen: moment.event, arrival: { to: 'deed', what: what[0]! } };
}

/**
 * Keeps the first future, and makes the new one the second. They are the same up to the earliest moment at which they
 * differ.
 */
function fork(futures: Futures, second: Scenario, moment: Moment): Futures {
  const from = futures.kind === 'two' && futures.shown === 'second' ? earlier(futures.from, moment) : moment;
  return { kind: 'two', first: futures.first, second, from, shown: 'second' };
}

const earlier = (one: Moment, other: Moment): Moment => (other.event < one.event ? other : one);

const replaceShown = (futures: Futures, scenario: Scenario): Futures =>
  futures.kind === 'one' ? { kind: 'one', first: scenario } : { ...futures, [futures.shown]: scenario };

/** Shows the given future at the same time. */
export const show = (lab: Lab, which: Which): Lab =>
  lab.futures.kind === 'one' || lab.futures.shown === which
    ? lab
    : {
        ...lab,
        futures: { ...lab.futures, shown: which },
        seen: lab.futures.from.event,
        arrival: { to: 'time', time: lab.moment.time },
      };

/** Keeps only the future that is shown. */
export const keepShown = (lab: Lab): Lab => ({
  ...lab,
  futures: { kind: 'one', first: scenarioOf(lab) },
});

/** Opens another run at the same time. */
export const reopen = (lab: Lab, scenario: Scenario): Lab => ({
  ...open(scenario),
  arrival: { to: 'time', time: lab.moment.time },
});

/**
 * Runs the same script with other nodes, another seed or other rules. Its lines keep their times, because the events
 * will be different.
 */
export const retry = (lab: Lab, change: Partial<Omit<Scenario, 'script'>>): Lab => {
  const scenario = scenarioOf(lab);
  return reopen(lab, { ...scenario, ...change, script: byTimeAlone(scenario.script) });
};
