import type { Time } from '../time.ts';
import type { Trace } from '../trace/trace.ts';
import { WorldError } from '../world/errors.ts';
import { startScenario, type System } from './run.ts';
import type { Scenario } from './scenario.ts';

/** The part of a run that has happened so far, as plain data. */
export interface Recording {
  readonly trace: Trace;
  /** `marks[n]` is the time and the length of the trace after n events of the world. */
  readonly marks: readonly StepMark[];
  /** All events up to and including this time have happened. */
  readonly until: Time;
  /**
   * True if the run can't continue, because of a `WorldError` (the trace's last event) or because the trace
   * is full.
   */
  readonly halted: boolean;
}

export interface StepMark {
  readonly at: Time;
  /** How many events the trace held. */
  readonly events: number;
}

export interface IncrementalRun {
  /**
   * Runs all events up to and including `until`. Returns false if `shouldYield` interrupted it: call it again
   * to continue.
   */
  advanceTo(until: Time, shouldYield?: () => boolean): boolean;
  recording(): Recording;
}

/**
 * Starts a run that the caller advances incrementally. It doesn't check the system's invariants.
 *
 * @param maxEvents the maximum number of events in the trace
 * @throws WorldError if the scenario names something that doesn't exist
 */
export function watchScenario<State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  scenario: Scenario,
  maxEvents = 100_000,
): IncrementalRun {
  const world = startScenario(system, scenario, { trace: maxEvents });
  const marks: StepMark[] = [{ at: 0, events: 0 }];
  let until: Time = 0;
  let halted = false;

  function advance(time: Time, shouldYield: () => boolean): boolean {
    const stopIf = () => {
      marks.push({ at: world.now, events: world.recorded });
      return world.recorded >= maxEvents || shouldYield() ? 'This is enough.' : undefined;
    };
    try {
      const stopped = world.run({ until: time, budget: Infinity, stopIf });
      halted = world.recorded >= maxEvents;
      return stopped === undefined;
    } catch (error) {
      if (!(error instanceof WorldError)) throw error;
      halted = true;
      return false;
    }
  }

  return {
    advanceTo(time, shouldYield = () => false) {
      if (halted) return true;
      const done = advance(time, shouldYield);
      // There may be more events at the time at which the run was interrupted.
      until = Math.max(until, done ? time : world.now - (halted ? 0 : 1));
      return done || halted;
    },
    recording: () => ({ trace: world.trace(), marks: marks.slice(), until, halted }),
  };
}
