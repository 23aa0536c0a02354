import type { Recording, Scenario, Time, IncrementalRun } from '../../sim/index.ts';
import { createInvariantMonitor, type InvariantMonitor, type JudgedInvariant } from './invariant-monitor.ts';

/** A run as far as a page has received it. */
export interface Run {
  readonly scenario: Scenario;
  readonly recording: Recording;
  readonly judged: readonly JudgedInvariant[];
  /** The run has not reached the requested time yet. */
  readonly running: boolean;
}

/** A scenario that cannot be run, and the reason. */
export interface NoRun {
  readonly scenario: Scenario;
  readonly sentence: string;
}

/** Runs one scenario at a time. */
export interface Engine {
  /**
   * Runs a scenario up to a time or further. Continues the current run if it is of the same scenario object, and
   * otherwise replaces it.
   */
  want(scenario: Scenario, until: Time): void;
  close(): void;
}

export type Tell = (run: Run | NoRun) => void;

/** The clock and the scheduler that an engine uses. */
export interface Turns {
  /** Milliseconds, on any clock. */
  now(): number;
  /** Calls back after the page has had time for other work. @returns a function that cancels the call */
  later(then: () => void): () => void;
}

/** How long the engine may block the page, and how often it reports on a long run, in milliseconds. */
const turn = 8;
const news = 200;

/**
 * Runs scenarios in the page, in short turns. @param start throws an error with a sentence if the scenario cannot be
 * run
 */
export function createEngine(
  start: (scenario: Scenario) => IncrementalRun,
  tell: Tell,
  turns: Turns,
): Engine {
  let current:
    | { readonly scenario: Scenario; readonly watched: IncrementalRun; readonly monitor: InvariantMonitor }
    | undefined;
  let wanted: Time = 0;
  let told = 0;
  let callOff: (() => void) | undefined;

  function work(): void {
    callOff = undefined;
    const { scenario, watched, monitor } = current!;
    const began = turns.now();
    const enough = () => turns.now() - began > turn;
    const there = watched.goOn(wanted, enough);
    const recording = there || began - told > news ? watched.recording() : undefined;
    const judged = recording !== undefined && monitor.look(recording.trace, enough);
    const done = there && judged;
    if (recording && (done || began - told > news)) {
      told = turns.now();
      tell({ scenario, recording, judged: monitor.judged(), running: !done });
    }
    if (!done) callOff = turns.later(work);
  }

  return {
    want(scenario, until) {
      if (current?.scenario === scenario) wanted = Math.max(wanted, until);
      else {
        callOff?.();
        callOff = undefined;
        current = undefined;
        wanted = until;
        told = turns.now();
        try {
          current = { scenario, watched: start(scenario), monitor: createInvariantMonitor() };
        } catch (error) {
          return tell({ scenario, sentence: (error as Error).message });
        }
      }
      callOff ??= turns.later(work);
    },
    close: () => callOff?.(),
  };
}

/**
 * Schedules turns in a page. A message to itself arrives after the browser’s own work, and without the delay of a
 * timer.
 */
export function pageTurns(): Turns {
  return {
    now: () => performance.now(),
    later(then) {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        then();
      };
      port2.postMessage(null);
      return () => port1.close();
    },
  };
}
