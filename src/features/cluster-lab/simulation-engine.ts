import type { Recording, Scenario, Time, IncrementalRun } from '../../sim/index.ts';
import { createInvariantMonitor, type InvariantMonitor, type InvariantStatus } from './invariant-monitor.ts';

/** A run, as far as it has been simulated. */
export interface EngineRunProgress {
  readonly scenario: Scenario;
  readonly recording: Recording;
  readonly invariants: readonly InvariantStatus[];
  /** The run has not reached the requested time yet. */
  readonly running: boolean;
}

/** A scenario that can't be run, and the reason. */
export interface EngineFailure {
  readonly scenario: Scenario;
  readonly message: string;
}

/** Runs one scenario at a time. */
export interface SimulationEngine {
  /**
   * Runs a scenario at least up to `until`. Continues the current run if `scenario` is the same object, and
   * otherwise replaces it.
   */
  runUntil(scenario: Scenario, until: Time): void;
  close(): void;
}

export type EngineListener = (run: EngineRunProgress | EngineFailure) => void;

/** The clock and the scheduler that an engine uses. */
export interface TimeSliceScheduler {
  /** Milliseconds, on any clock. */
  now(): number;
  /**
   * Calls back after the browser has had time for other work.
   *
   * @returns a function that cancels the call
   */
  schedule(then: () => void): () => void;
}

/** How long the engine can block the page, and how often it reports progress on a long run. */
const timeSliceMs = 8;
const reportIntervalMs = 200;

/**
 * An engine that runs scenarios on the main thread, in short time slices.
 *
 * @param start throws an Error with a message for the learner if the scenario can't be run
 */
export function createMainThreadEngine(
  start: (scenario: Scenario) => IncrementalRun,
  onRun: EngineListener,
  scheduler: TimeSliceScheduler,
): SimulationEngine {
  let current:
    | { readonly scenario: Scenario; readonly simulation: IncrementalRun; readonly monitor: InvariantMonitor }
    | undefined;
  let targetTime: Time = 0;
  let reportedAt = 0;
  let cancel: (() => void) | undefined;

  function work(): void {
    cancel = undefined;
    const { scenario, simulation, monitor } = current!;
    const startedAt = scheduler.now();
    const shouldYield = () => scheduler.now() - startedAt > timeSliceMs;
    const hasReached = simulation.advanceTo(targetTime, shouldYield);
    const recording =
      hasReached || startedAt - reportedAt > reportIntervalMs ? simulation.recording() : undefined;
    const isChecked = recording !== undefined && monitor.check(recording.trace, shouldYield);
    const done = hasReached && isChecked;
    if (recording && (done || startedAt - reportedAt > reportIntervalMs)) {
      reportedAt = scheduler.now();
      onRun({ scenario, recording, invariants: monitor.statuses(), running: !done });
    }
    if (!done) cancel = scheduler.schedule(work);
  }

  return {
    runUntil(scenario, until) {
      if (current?.scenario === scenario) targetTime = Math.max(targetTime, until);
      else {
        cancel?.();
        cancel = undefined;
        current = undefined;
        targetTime = until;
        reportedAt = scheduler.now();
        try {
          current = { scenario, simulation: start(scenario), monitor: createInvariantMonitor() };
        } catch (error) {
          return onRun({ scenario, message: (error as Error).message });
        }
      }
      cancel ??= scheduler.schedule(work);
    },
    close: () => cancel?.(),
  };
}

/** A scheduler that yields through a MessageChannel, which avoids the minimum delay of `setTimeout`. */
export function createMessageChannelScheduler(): TimeSliceScheduler {
  return {
    now: () => performance.now(),
    schedule(then) {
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
