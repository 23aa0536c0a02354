import { modelCheckSpecs, systems, modelCheck } from '../../src/systems/harness/index.ts';
import { exerciseIdOfCard } from '../../src/features/review/card.ts';
import { evaluateSolution, defaultFaultsOf, simulateSolution } from './simulate-solution.ts';

/** Their runs fail, but the bug is in what one function computes, which the card's diff shows better. */
const withoutDiagram = [
  'total-ordering/in-order-delivery#recognizes-a-duplicate-by-its-command',
  'raft/request-vote#counts-its-log-from-0',
  'raft/run-election#leaves-its-vote-to-the-candidate-before',
  'raft/persist-before-reply#only-appends',
  'aeron-cluster/auction-timers#asks-its-own-clock-whether-a-bid-is-late',
];

/**
 * Whether the page can show this buggy solution violating an invariant, in a simulation with the default
 * faults or in the model checker.
 */
export async function hasCounterexample([bugId, text]: readonly [string, string]): Promise<boolean> {
  if (withoutDiagram.includes(bugId)) return false;
  const exercise = exerciseIdOfCard(bugId);
  const solution = await evaluateSolution(text);
  const system = systems.find((system) => system.exercise === exercise);
  if (system && simulateSolution(system, solution, defaultFaultsOf(system)).message !== null) return true;
  const hasModelCheck = modelCheckSpecs.some((spec) => spec.exercise === exercise);
  return hasModelCheck && modelCheck(exercise, solution).counterexample !== undefined;
}
