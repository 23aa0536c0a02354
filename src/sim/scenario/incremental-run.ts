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
  /** True if the run cannot continue: a program broke a rule of the world, as the end of the trace says, or the trace is full. */
  readonly halted: boolean;
}

export interface StepMark {
  readonly at: Time;
  /** How many events the trace held. */
  readonly events: number;
}

export interface IncrementalRun {
  /** Runs all events up to and including a time. Returns false if `enough` stopped it earlier; then call it again to continue. */
  goOn(until: Time, enough?: () => boolean): boolean;
  recording(): Recording;
}

/**
 * Starts a run that the caller advances bit by bit. The caller must also check what the system promises.
 *
 * @param most the maximum number of events in the trace
 * @throws WorldError if the scenario names something that does not exist
 */
export function watchScenario<State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  scenario: Scenario,
  most = 100_000,
): IncrementalRun {
  const world = startScenario(system, scenario, { trace: most });
  const marks: StepMark[] = [{ at: 0, events: 0 }];
  let until: Time = 0;
  let halted = false;

  function advance(time: Time, enough: () => boolean): boolean {
    const stopIf = () => {
      marks.push({ at: world.now, events: world.recorded });
      return world.recorded >= most || enough() ? 'This is enough.' : undefined;
    };
    try {
      const stopped = world.run({ until: time, budget: Infinity, stopIf });
      halted = world.recorded >= most;
      return stopped === undefined;
    } catch (error) {
      if (!(error instanceof WorldError)) throw error;
      halted = true;
      return false;
    }
  }

  return {
    goOn(time, enough = () => false) {
      if (halted) return true;
      const done = advance(time, enough);
      // There may be more events at the time at which the run was interrupted.
      until = Math.max(until, done ? time : world.now - (halted ? 0 : 1));
      return done || halted;
    },
    recording: () => ({ trace: world.trace(), marks: marks.slice(), until, halted }),
  };
}
