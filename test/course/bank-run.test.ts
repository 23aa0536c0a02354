import { expect, it } from 'vitest';
import type { StormRecord } from '../../src/systems/bank/index.ts';
import { dependenciesOf, readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import type { SolutionSources } from '../../src/features/exercise/run-in-sandbox.ts';
import { bankExercise, startBankStorm } from '../../src/features/exercise/bank-run.ts';
import { openRunner } from '../../src/features/cli/program-runner.ts';

const run = await openRunner();

/** The program that the page of the learner’s own run gives to a worker. */
const storm = (answers: SolutionSources | undefined) =>
  new Promise<StormRecord | string>((tell) => startBankStorm(answers, 17, run, tell));

const solved: SolutionSources = Object.fromEntries(
  [bankExercise, ...dependenciesOf(bankExercise, root)].map((id) => [id, readReferenceSolution(id, root)]),
);

/** Solved on 22 December 2026. What a learner has solved stays solved, so these files never change. */
const solvedLongAgo: SolutionSources = {
  ...solved,
  ...Object.fromEntries(
    Object.keys(solved)
      .filter((id) => id.startsWith('capstone/'))
      .map((id) => [id, readText(`${root}/test/course/bank/solved/${id.replace('capstone/', '')}.ts`)]),
  ),
};

it.each([
  ['the learner’s whole bank', solved],
  ['a bank that was solved long ago', solvedLongAgo],
  ['the course’s bank', undefined],
])('records a storm over %s', async (_, answers) => {
  const record = await storm(answers);
  expect(record).toMatchObject({ broken: null, report: { seed: 17, members: ['n1', 'n2', 'n3'] } });
  expect((record as StormRecord).accounts.map(({ account }) => account)).toEqual([
    'Ana',
    'Ben',
    'Cleo',
    'fees',
  ]);
});

it('says why there is no record', async () => {
  const broken = solved[bankExercise]!.replace('export const bank =', 'export const ledger =');
  expect(await storm({ ...solved, [bankExercise]: broken })).toMatch(/does not export bank/);
});
