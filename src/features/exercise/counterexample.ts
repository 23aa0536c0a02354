import { showsCause } from '../../figures/sequence/excerpt.ts';
import { descriptionOf, exerciseSystemOf, defaultScenarioOf } from '../../systems/harness/index.ts';
import { isModelFailure } from '../../systems/harness/reference-fallback.ts';
import { runLink } from '../../grading/verdict/run-link.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { SolutionSources, SandboxProgramRunner } from './run-in-sandbox.ts';
import { runScenarioInSandbox, type ScenarioRunResult } from './run-scenario.ts';

/**
 * Finds the shortest simulated run in which a solution violates an invariant, and returns a line that links to it.
 * The run can show another bug than the failed test, so it isn't described beside that test.
 *
 * @returns undefined if the default scenario violates nothing or can't run, or if the diagram wouldn't show the cause
 */
export async function linkToCounterexample(
  exercise: ExerciseId,
  solutions: SolutionSources,
  run: SandboxProgramRunner,
): Promise<string | undefined> {
  const defaultScenario = defaultScenarioOf(exerciseSystemOf(exercise));
  const runs = await new Promise<ScenarioRunResult | string>((resolve) =>
    runScenarioInSandbox(
      exercise,
      solutions,
      defaultScenario,
      run,
      (runs) => {
        if (typeof runs === 'string' || !runs.isSearching) resolve(runs);
      },
      { minimize: true },
    ),
  );
  if (typeof runs === 'string' || runs.run.checkResult.kind !== 'violated') return undefined;
  // A run that stopped at an exception, or at a timestamp in a log line, shows no violation.
  if (runs.run.trace.events.at(-1)?.kind === 'error') return undefined;
  const { trace, checkResult } = runs.shortest ?? runs.run;
  if (checkResult.kind === 'violated' && isModelFailure(checkResult.message)) return undefined;
  if (!showsCause(trace, descriptionOf(exercise))) return undefined;
  return runLink(
    exercise,
    runs.shortest?.scenario ?? defaultScenario,
    'See a separate simulation of your code',
  );
}
