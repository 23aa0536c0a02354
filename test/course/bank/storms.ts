import {
  bankSystem,
  brokenBy,
  drawBankStorm,
  stormInSteps,
  type BankParts,
} from '../../../src/systems/bank/index.ts';
import { readSolution } from '../../../src/grading/cli/catalogue.ts';
import { root } from '../../../src/lib/node/repo-root.ts';
import {
  runToCompletion,
  keptUnless,
  printScenario,
  runScenario,
  formatRun,
} from '../../../src/sim/index.ts';
import { exportsOf } from '../own.ts';

/** The bank of the last chapter, made of the reference solutions. */
const { bank, parts, ...functions } = await exportsOf(readSolution('capstone/under-the-storm', root));
export const solved = {
  ...functions,
  ...(parts as object),
  initial: (bank as { readonly initial: unknown }).initial,
} as BankParts;

export const runStorm = (seed: number) => keptUnless(brokenBy(solved, seed)?.sentence);

/** The shortest run that breaks the same promise, and the command that runs the whole storm again. */
export function storyOf(seed: number): string {
  const broken = runToCompletion(stormInSteps(solved, seed));
  return `${broken?.story}\n\n${broken?.scenario}\nThe whole storm: npm run maintain -- fuzz --bank --seed ${seed}`;
}

/** Describes a storm event by event, and what broke. */
export function tellStorm(seed: number): string {
  const scenario = drawBankStorm(seed);
  const run = runScenario(bankSystem(solved), scenario);
  return `${printScenario(scenario)}\n${formatRun(run)}${run.judgement.kind === 'kept' ? '' : `\n${storyOf(seed)}\n`}`;
}
