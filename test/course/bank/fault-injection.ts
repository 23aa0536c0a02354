import {
  bankSystem,
  checkSeedInSteps,
  findViolation,
  generateBankScenario,
  type BankComponents,
} from '../../../src/systems/bank/index.ts';
import { readReferenceSolution } from '../../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import {
  runToCompletion,
  toCheckResult,
  printScenario,
  runScenario,
  formatRun,
} from '../../../src/sim/index.ts';
import { evaluateSolution } from '../simulate-solution.ts';

const { components, ...functions } = await evaluateSolution(
  readReferenceSolution('capstone/fault-injection', repoRoot),
);

/** The capstone's bank, made of the reference solutions. */
const solved = { ...functions, ...(components as object) } as unknown as BankComponents;

export const checkSeed = (seed: number) => toCheckResult(findViolation(solved, seed)?.message);

/** Describes the smallest run that violates the same property, with the command that repeats the whole run. */
export function describeFailure(seed: number): string {
  const failure = runToCompletion(checkSeedInSteps(solved, seed));
  return `${failure?.report}\n\n${failure?.scenario}\nThe whole run: npm run maintain -- fuzz --bank --seed ${seed}`;
}

/** Describes a run event by event, and the violation if there is one. */
export function describeRun(seed: number): string {
  const scenario = generateBankScenario(seed);
  const run = runScenario(bankSystem(solved), scenario);
  return `${printScenario(scenario)}\n${formatRun(run)}${run.checkResult.kind === 'ok' ? '' : `\n${describeFailure(seed)}\n`}`;
}
