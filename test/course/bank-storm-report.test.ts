import { expect, it } from 'vitest';
import type { StormRecord } from '../../src/systems/bank/index.ts';
import { transitiveExerciseDependencies, readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import type { SolutionSources } from '../../src/features/exercise/run-in-sandbox.ts';
import { capstoneBankExerciseId, runBankUnderFaults } from '../../src/features/exercise/run-capstone-bank.ts';
import { createNodeProgramRunner } from '../../src/features/cli/node-program-runner.ts';

const run = await createNodeProgramRunner();

/**
 * Runs a storm in the sandbox, as the bank's report page does. Resolves to the record or an error message.
 */
const storm = (solutions: SolutionSources | undefined) =>
  new Promise<StormRecord | string>((resolve) => runBankUnderFaults(solutions, 17, run, resolve));

const solved: SolutionSources = Object.fromEntries(
  [capstoneBankExerciseId, ...transitiveExerciseDependencies(capstoneBankExerciseId, repoRoot)].map((id) => [
    id,
    readReferenceSolution(id, repoRoot),
  ]),
);

/** Solutions from December 22, 2026. A solved exercise must stay solved, so these files never change. */
const earlierSolutions: SolutionSources = {
  ...solved,
  ...Object.fromEntries(
    Object.keys(solved)
      .filter((id) => id.startsWith('capstone/'))
      .map((id) => [id, readText(`${repoRoot}/test/course/bank/solved/${id.replace('capstone/', '')}.ts`)]),
  ),
};

it.each([
  ['the learner’s whole bank', solved],
  ['solutions from an earlier version', earlierSolutions],
  ['the course’s bank', undefined],
])('records a storm over %s', async (_, solutions) => {
  const record = await storm(solutions);
  expect(record).toMatchObject({ broken: null, report: { seed: 17, members: ['n1', 'n2', 'n3'] } });
  expect((record as StormRecord).accounts.map(({ account }) => account)).toEqual([
    'Ana',
    'Ben',
    'Cleo',
    'fees',
  ]);
});

it('says why there is no record', async () => {
  const broken = solved[capstoneBankExerciseId]!.replace('export const bank =', 'export const ledger =');
  expect(await storm({ ...solved, [capstoneBankExerciseId]: broken })).toMatch(/does not export bank/);
});
