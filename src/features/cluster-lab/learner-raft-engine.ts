import { printScenario, type StepMark, type Recording, type Scenario, type Time } from '../../sim/index.ts';
import { defaultTraceSizeLimits } from '../../sim/trace/validate-trace.ts';
import {
  exitedEarlyMessage,
  parseTrace,
  programSource,
  runInSandbox,
  type SolutionSources,
  type SandboxProgramRunner,
  type UnvalidatedSandboxOutput,
} from '../exercise/run-in-sandbox.ts';
import { raftNodeExerciseId } from '../../grading/verdict/sources-as-written.ts';
import type { SimulationEngine, EngineListener, TimeSliceScheduler } from './simulation-engine.ts';
import { createInvariantMonitor } from './invariant-monitor.ts';

/**
 * How far past the requested time a run goes, in simulated milliseconds, because extending a run means
 * restarting it.
 */
const lookaheadMs = 1_500;

/**
 * An engine that runs scenarios with the learner's Raft server, in the sandbox.
 *
 * @param solutions the server's source and its dependencies
 */
export function createLearnerRaftEngine(
  solutions: SolutionSources,
  run: SandboxProgramRunner,
  onRun: EngineListener,
  scheduler: TimeSliceScheduler,
): SimulationEngine {
  let current: { readonly scenario: Scenario; readonly until: Time } | undefined;
  let stop = () => {};

  function start(scenario: Scenario, until: Time): void {
    let recording: Recording | undefined;
    const onResult = (result: UnvalidatedSandboxOutput) => (recording = parseRecording(result, until));
    const request = { scenario: printScenario(scenario), until, maxEvents: defaultTraceSizeLimits.events };
    const main = programSource('clusterLabProgram', request, raftNodeExerciseId);
    stop = runInSandbox(solutions, main, run, onResult, (message) => {
      stop = () => {};
      if (message === undefined && recording) checkInvariants(scenario, recording);
      else onRun({ scenario, message: message ?? exitedEarlyMessage });
    });
  }

  function checkInvariants(scenario: Scenario, recording: Recording): void {
    const monitor = createInvariantMonitor();
    const checkInvariants = () => {
      const startedAt = scheduler.now();
      const done = monitor.check(recording.trace, () => scheduler.now() - startedAt > 8);
      if (done) return onRun({ scenario, recording, invariants: monitor.statuses(), running: false });
      stop = scheduler.schedule(checkInvariants);
    };
    checkInvariants();
  }

  return {
    runUntil(scenario, until) {
      if (current?.scenario === scenario && current.until >= until) return;
      stop();
      current = { scenario, until: until + lookaheadMs };
      start(scenario, current.until);
    },
    close: () => stop(),
  };
}

/** Validates a recording. The learner's code runs in the same worker, so the result is untrusted. */
function parseRecording(
  { marks, halted, ...result }: UnvalidatedSandboxOutput,
  until: Time,
): Recording | undefined {
  const trace = parseTrace(result['trace']);
  if (!trace) return undefined;
  const events = trace.events.length;
  const ends = halted === true || trace.omitted > 0;
  return {
    trace,
    marks: isMarks(marks) ? marks.filter((mark) => mark.events <= events) : [{ at: 0, events: 0 }],
    until: ends ? (trace.events.at(-1)?.at ?? 0) : until,
    halted: ends,
  };
}

const isMarks = (value: unknown): value is readonly StepMark[] =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every(
    (mark: Partial<StepMark> | null) => typeof mark?.at === 'number' && typeof mark.events === 'number',
  );
