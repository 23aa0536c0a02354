import type { Architecture, ArchitectureName } from '../../systems/shop/architecture.ts';
import { runShop, type ShopRun } from '../../systems/shop/run.ts';
import type { Turns } from '../cluster-lab/engine.ts';
import { measures, type Measured } from './measures.ts';
import { switchesOf, type Setting } from './comparison-state.ts';

/** The part of a setting that determines the runs. It is the same for all architectures. */
export type Inputs = Pick<Setting, 'faults' | 'seed'>;

/** A run and its measurements, in the order of the table. */
export interface Compared {
  readonly run: ShopRun;
  readonly answers: readonly Measured[];
}

export type Runs = ReadonlyMap<ArchitectureName, Compared>;

export const comparedBy = (run: ShopRun): Compared => ({
  run,
  answers: measures.map((measure) => (run.failure ? brokeOff : measure.answer(run))),
});

const brokeOff: Measured = { text: 'the run failed', isBad: true };

/**
 * Runs one architecture after another, starting with the selected one. Each run has its own turn, so that the
 * comparison can be cancelled between two runs.
 *
 * @returns a function that cancels the comparison
 */
export function compare(
  shops: readonly Architecture[],
  { faults, seed }: Inputs,
  first: ArchitectureName,
  tell: (compared: Compared) => void,
  { later }: Pick<Turns, 'later'>,
): () => void {
  const waiting = [...shops].sort((one, other) => Number(other.name === first) - Number(one.name === first));
  let callOff = later(next);
  function next() {
    const shop = waiting.shift();
    if (!shop) return;
    callOff = later(next);
    tell(comparedBy(runShop(shop, { seed, faults: switchesOf(faults) })));
  }
  return () => callOff();
}
