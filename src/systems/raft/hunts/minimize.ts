import { printScenario, type Script, type Steps } from '../../../sim/index.ts';
import { ddmin } from '../../../sim/shrink/ddmin.ts';
import type { Hunt } from './hunt.ts';
import { isSolved, runHunt } from './run-hunt.ts';
import { parseHuntScenario } from './parse-scenario.ts';

/** How much a correct solution can be shortened. */
export interface MinimizationResult {
  /** The number of actions in the solution. */
  readonly originalLength: number;
  /** The size of the smallest subset that's known to solve the hunt too. */
  readonly minimalLength: number;
  /** Whether the search finished. If so, no single action can be removed from that subset. */
  readonly isComplete: boolean;
}

/** How many shorter scenarios are tried. Each takes two runs of a few milliseconds. */
const defaultMaxAttempts = 300;

/**
 * Removes the actions that a solution doesn't need, by delta debugging (Zeller and Hildebrandt 2002). Yields
 * before each attempt. It only tries subsets, so a shorter solution with other actions can exist.
 *
 * @returns null if the scenario doesn't solve the hunt
 */
export function* minimizeSolution(
  hunt: Hunt,
  text: string,
  maxAttempts = defaultMaxAttempts,
): Steps<MinimizationResult | null> {
  yield;
  const solution = parseHuntScenario(hunt, text);
  const solves = (text: string) => {
    const runs = runHunt(hunt, text);
    return 'buggy' in runs && isSolved(runs);
  };
  if ('message' in solution || !solves(text)) return null;
  let attempts = 0;
  const minimal = yield* ddmin(solution.script, function* (script: Script): Steps<boolean> {
    if (attempts++ >= maxAttempts) return false;
    yield;
    return solves(printScenario({ ...solution, script }));
  });
  return {
    originalLength: solution.script.length,
    minimalLength: minimal.length,
    isComplete: attempts <= maxAttempts,
  };
}

/** The feedback that a learner sees about the length of their solution. */
export function describeMinimization({
  originalLength,
  minimalLength,
  isComplete,
}: MinimizationResult): string {
  const summary = `Your scenario has ${originalLength} ${originalLength === 1 ? 'action' : 'actions'}`;
  if (minimalLength < originalLength) return `${summary}. It only needs ${minimalLength}.`;
  if (!isComplete) return `${summary}. We didn’t find a shorter one.`;
  return originalLength === 1
    ? `${summary}, which is the minimum.`
    : `${summary}, and all of them are needed.`;
}
