import { run as runProgram } from '../../grading/sandbox/client.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import type { CounterexamplePath, SolutionScenarioRun } from '../../systems/harness/index.ts';
import { kept, type CheckResult } from '../../sim/check-result.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import { collectSolutions, type SolutionSources, type CallMismatch } from './run-in-sandbox.ts';
import { startModelCheck, type ModelCheckReport } from './model-check.ts';
import { runScenarioInSandbox } from './run-scenario.ts';

/** Which run the exercise page's timeline shows, and why. */
export interface SimulationRequest {
  /**
   * `rehearsal`: no faults, up to the first unimplemented function. `checked`: the default faults.
   * `counterexample`: a run that this learner's code failed. `shared`: from a link. `harder`: with faults
   * that the learner added.
   */
  readonly kind: 'rehearsal' | 'checked' | 'counterexample' | 'shared' | 'harder';
  /** Absent for a model checker run. */
  readonly scenario?: string | undefined;
  /** The interleaving that the code failed earlier. */
  readonly again?: CounterexamplePath;
  /** The minimal reproduction, with one sentence per step. */
  readonly causes?: readonly string[];
  /** How many interleavings there are, and how many of them fail. */
  readonly ways?: { readonly all: number; readonly broken: number } | undefined;
  /**
   * The code that failed. A shared link contains this version, so that it never gives away a correct
   * solution.
   */
  readonly solutions?: SolutionSources;
  readonly isModelCheck?: true;
}

export interface SimulationResult extends Pick<SolutionScenarioRun, 'trace' | 'lent'> {
  readonly judgement: CheckResult;
  readonly again?: CounterexamplePath;
  /** The same run with the reference solution, if this one violates an invariant. */
  readonly should?: Trace;
  readonly wrong?: CallMismatch;
}

export type ShownSimulation = SimulationRequest & { readonly run: SimulationResult };

/** What a model check covered without finding a counterexample. */
export type ModelCheckCoverage = Pick<ModelCheckReport, 'of' | 'within' | 'situations'>;

/**
 * Runs the requested simulation in the sandbox.
 *
 * @param onError receives a message that says why there is no run
 * @returns a function that stops the run
 */
export function simulateSolution(
  exercise: ExerciseId,
  solutions: SolutionSources,
  { kind, scenario, again }: SimulationRequest,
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
      { stopAtTodo: kind === 'rehearsal' },
    );
  return startModelCheck(
    exercise,
    withImportsOnly(exercise, solutions),
    runProgram,
    (report, failure) => {
      if (typeof report === 'string') return onError(report, failure);
      const { broken, survived, lent } = report;
      if (broken) onResult({ ...broken, lent, judgement: { kind: 'broken', sentence: broken.sentence } });
      else if (survived) onResult({ trace: survived, lent, judgement: kept });
    },
    again,
  );
}

/** Drops the solutions that this one doesn't import, so that their bugs aren't blamed on it. */
const withImportsOnly = (exercise: ExerciseId, solutions: SolutionSources): SolutionSources =>
  collectSolutions(exercise, (each) => solutions[each])!;

interface SearchCallbacks {
  readonly onCounterexample: (request: SimulationRequest) => void;
  /** @param coverage defined if the exercise has a model check and it completed */
  readonly onPass: (report: ModelCheckCoverage | undefined) => void;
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
      const broken = typeof report === 'object' && report.broken;
      if (!broken) return onPass(typeof report === 'object' && report.isComplete ? report : undefined);
      const { again, causes, ways } = broken;
      onCounterexample({ kind: 'counterexample', isModelCheck: true, again, causes, ways, solutions });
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
        if (run.judgement.kind !== 'broken') return runModelCheck();
        onCounterexample({
          kind: 'counterexample',
          scenario: shortest?.scenario ?? defaultScenario,
          solutions,
          ...(shortest && { causes: shortest.causes }),
        });
      },
      { minimize: true },
    );
  return () => stop();
}
