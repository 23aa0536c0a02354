import { runProgram } from '../../grading/sandbox/client.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import type { CounterexamplePath, SolutionScenarioRun } from '../../systems/harness/index.ts';
import { ok, type CheckResult } from '../../sim/check-result.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import { collectSolutions, type SolutionSources } from './run-in-sandbox.ts';
import { startModelCheck, type ModelCheckReport } from './model-check.ts';
import { runScenarioInSandbox } from './run-scenario.ts';

/** Which run the exercise page's diagram shows, and why. */
export interface SimulationRequest {
  /**
   * `fault-free`: no faults, up to the first unimplemented function. `checked`: the default faults.
   * `counterexample`: a run that this learner's code failed. `shared`: from a link. `harder`: with faults
   * that the learner added.
   */
  readonly kind: 'fault-free' | 'checked' | 'counterexample' | 'shared' | 'harder';
  /** Absent for a model checker run. */
  readonly scenario?: string | undefined;
  /** For `harder`: whether each of the system's faults is on, and the seed. */
  readonly selection?: { readonly faults: readonly boolean[]; readonly seed: number };
  /** The interleaving that the code failed earlier. */
  readonly counterexamplePath?: CounterexamplePath;
  /** How many interleavings there are, and how many of them fail. */
  readonly interleavings?: { readonly all: number; readonly violating: number } | undefined;
  /** The code that the counterexample was found for. */
  readonly solutions?: SolutionSources;
  readonly isModelCheck?: true;
}

export interface SimulationResult extends Pick<SolutionScenarioRun, 'trace' | 'fallbacks'> {
  readonly checkResult: CheckResult;
  /** The same run with the reference solution, if this one violates an invariant. */
  readonly referenceTrace?: Trace;
}

export interface ShownSimulation extends SimulationRequest {
  readonly run: SimulationResult;
  /** The code that ran. The last run stays on the page while newer code runs, or fails to. */
  readonly code: string;
}

/** What a model check covered without finding a counterexample. */
export type ModelCheckCoverage = Pick<ModelCheckReport, 'subject' | 'bounds' | 'stateCount'>;

/**
 * Runs the requested simulation in the sandbox.
 *
 * @param onError receives a message that says why there is no run
 * @returns a function that stops the run
 */
export function simulateSolution(
  exercise: ExerciseId,
  solutions: SolutionSources,
  { kind, scenario, counterexamplePath }: SimulationRequest,
  onResult: (run: SimulationResult) => void,
  onError: (message: string, failure?: Failure) => void = () => {},
): () => void {
  if (scenario !== undefined)
    return runScenarioInSandbox(
      exercise,
      solutions,
      scenario,
      runProgram,
      (runs, failure) => (typeof runs === 'string' ? onError(runs, failure) : onResult(runs.run)),
      { stopAtTodo: kind === 'fault-free' },
    );
  return startModelCheck(
    exercise,
    withImportsOnly(exercise, solutions),
    runProgram,
    (report, failure) => {
      if (typeof report === 'string') return onError(report, failure);
      const { counterexample, passingReplay, fallbacks } = report;
      if (counterexample)
        onResult({
          ...counterexample,
          fallbacks,
          checkResult: { kind: 'violated', message: counterexample.message },
        });
      else if (passingReplay) onResult({ trace: passingReplay, fallbacks, checkResult: ok });
    },
    counterexamplePath,
  );
}

/** Drops the solutions that this one doesn't import, so that their bugs aren't blamed on it. */
export const withImportsOnly = (exercise: ExerciseId, solutions: SolutionSources): SolutionSources =>
  collectSolutions(exercise, (each) => solutions[each])!;

interface SearchCallbacks {
  readonly onCounterexample: (request: SimulationRequest) => void;
  /** @param coverage defined if the exercise has a model check and it completed */
  readonly onPass: (coverage: ModelCheckCoverage | undefined) => void;
}

/**
 * Searches for the shortest failing run: first with the default faults, and then with the model checker.
 *
 * @returns a function that stops the search
 */
export function searchForCounterexample(
  exercise: ExerciseId,
  solutions: SolutionSources,
  defaultScenario: string | undefined,
  hasModelCheck: boolean,
  { onCounterexample, onPass }: SearchCallbacks,
): () => void {
  let stop = () => {};
  const runModelCheck = () => {
    if (!hasModelCheck) return onPass(undefined);
    stop = startModelCheck(exercise, withImportsOnly(exercise, solutions), runProgram, (report) => {
      const counterexample = typeof report === 'object' && report.counterexample;
      if (!counterexample)
        return onPass(typeof report === 'object' && report.isComplete ? report : undefined);
      const { counterexamplePath, interleavings } = counterexample;
      onCounterexample({
        kind: 'counterexample',
        isModelCheck: true,
        counterexamplePath,
        interleavings,
        solutions,
      });
    });
  };
  if (defaultScenario === undefined) runModelCheck();
  else
    stop = runScenarioInSandbox(
      exercise,
      solutions,
      defaultScenario,
      runProgram,
      (runs) => {
        const { run, shortest, isSearching = false } = typeof runs === 'string' ? {} : runs;
        if (!run || isSearching) return;
        if (run.checkResult.kind !== 'violated') return runModelCheck();
        onCounterexample({
          kind: 'counterexample',
          scenario: shortest?.scenario ?? defaultScenario,
          solutions,
        });
      },
      { minimize: true },
    );
  return () => stop();
}
