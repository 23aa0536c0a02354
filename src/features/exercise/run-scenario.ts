import * as v from 'valibot';
import type { ScenarioRunOptions, SolutionScenarioRun, ShortestRun } from '../../systems/harness/index.ts';
import { boundedArraySchema, truncatedStringSchema } from '../../grading/sandbox/parse-message.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import type { CheckResult, Trace } from '../../sim/index.ts';
import {
  exitedEarlyMessage,
  parseTrace,
  programSource,
  runInSandbox,
  type SolutionSources,
  type SandboxProgramRunner,
  type UnvalidatedSandboxOutput,
} from './run-in-sandbox.ts';

/** A solution's run. If it violates an invariant, `referenceTrace` is the reference's run. */
export interface RunWithReferenceTrace extends SolutionScenarioRun {
  readonly referenceTrace?: Trace;
}

export interface ScenarioRunResult {
  readonly run: RunWithReferenceTrace;
  /** Arrives after `run`, and only if that violates an invariant. */
  readonly shortest?: ShortestRun;
  /** Set while the search for `shortest` is still running. */
  readonly isSearching?: true;
}

/**
 * Runs a scenario with the learner's solutions in the sandbox.
 *
 * @param onResult receives the run, and is called again when the search ends. If there is no run, it receives
 * a message and the program's failure, if any
 * @returns a function that stops the run
 */
export function runScenarioInSandbox(
  exercise: ExerciseId,
  solutions: SolutionSources,
  scenario: string,
  run: SandboxProgramRunner,
  onResult: (runs: ScenarioRunResult | string, failure?: Failure) => void,
  options: ScenarioRunOptions = {},
): () => void {
  let found: ScenarioRunResult | undefined;
  const onValue = (payload: UnvalidatedSandboxOutput) => {
    const trace = parseTrace(payload['trace']);
    if (!trace) return;
    const { scenario, ...details } = v.parse(runDetailsSchema, payload);
    const referenceTrace = parseTrace(payload['referenceTrace']);
    const run = { trace, ...details, ...(referenceTrace && { referenceTrace }) };
    if (found) found = { run: found.run, shortest: { ...run, scenario } };
    else
      found = { run, ...(options.minimize && run.checkResult.kind === 'violated' && { isSearching: true }) };
    onResult(found);
  };
  return runInSandbox(
    solutions,
    programSource('scenarioProgram', { exercise, scenario, ...options }, exercise, solutions),
    run,
    onValue,
    (message, failure) => {
      if (!found) onResult(message ?? exitedEarlyMessage, failure);
      // If the search times out, the original run stands.
      else if (found.isSearching) onResult({ run: found.run });
    },
  );
}

const tamperedResult: CheckResult<never> = {
  kind: 'unknown',
  message: 'Your code modified the recording of the run, so the page can’t display it.',
};

function isCheckResult(value: unknown): boolean {
  const { kind, message } = (value ?? {}) as Readonly<Record<string, unknown>>;
  return kind === 'ok' || ((kind === 'violated' || kind === 'unknown') && typeof message === 'string');
}

/** The learner's code runs in the same worker, so the result is untrusted. */
const runDetailsSchema = v.object({
  checkResult: v.fallback(v.custom<ShortestRun['checkResult']>(isCheckResult), tamperedResult),
  fallbacks: v.fallback(boundedArraySchema(truncatedStringSchema, 500), []),
  scenario: v.fallback(v.string(), ''),
});
