import { exerciseSystemOf, defaultScenarioOf } from '../../systems/harness/index.ts';
import { runLink } from '../../grading/verdict/run-link.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { SolutionSources, SandboxProgramRunner } from './run-in-sandbox.ts';
import { runScenarioInSandbox, type ScenarioRunResult } from './run-scenario.ts';

/**
 * Describes the shortest simulated run in which a solution violates an invariant. The last line is a link to
 * its diagram.
 *
 * @returns undefined if the default scenario violates nothing, or can't run
 */
export async function describeCounterexample(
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
  if (typeof runs === 'string' || runs.run.checkResult.kind !== 'broken') return undefined;
  const { sentence } = runs.run.checkResult;
  if (!runs.shortest)
    return `What this breaks in a separate, simulated run: ${sentence}\n${runLink(exercise, defaultScenario)}`;
  const { checkResult, causes, scenario } = runs.shortest;
  return [
    `What this breaks in a separate, simulated run: ${checkResult.kind === 'broken' ? checkResult.sentence : sentence}`,
    causes.length > 0 ? 'Minimal reproduction:' : 'It fails even without any faults.',
    ...causes.map((cause) => `  ${cause}`),
    runLink(exercise, scenario),
  ].join('\n');
}
