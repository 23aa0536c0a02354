import { modelCheckSpecs, systems, modelCheck } from '../../src/systems/harness/index.ts';
import { exerciseOf } from '../../src/features/review/card.ts';
import { exportsOf, firstFaultsOf, tryOut } from './own.ts';

/** Whether the page can show how this wrong answer breaks its promise: with the usual faults, or in some order. */
export async function isBrokenByRun([mistake, text]: readonly [string, string]): Promise<boolean> {
  const exercise = exerciseOf(mistake);
  const answer = await exportsOf(text);
  const system = systems.find((system) => system.exercise === exercise);
  if (system && tryOut(system, answer, firstFaultsOf(system)).sentence !== null) return true;
  const hasOrders = modelCheckSpecs.some((spec) => spec.exercise === exercise);
  return hasOrders && modelCheck(exercise, answer).broken !== undefined;
}
