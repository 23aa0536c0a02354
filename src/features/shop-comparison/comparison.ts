import type { ShopArchitecture, ArchitectureName } from '../../systems/shop/architecture.ts';
import { runShop, type ShopRun } from '../../systems/shop/run.ts';
import type { TimeSliceScheduler } from '../cluster-lab/simulation-engine.ts';
import { shopMetrics, type MetricValue } from './metrics.ts';
import { toShopFaults, type ShopSettings } from './settings.ts';

/** The settings that determine the runs. They're the same for all architectures. */
export type ComparisonInputs = Pick<ShopSettings, 'faults' | 'seed'>;

/** A run and its measurements, in the order of the table's rows. */
export interface MeasuredRun {
  readonly run: ShopRun;
  readonly answers: readonly MetricValue[];
}

export type RunsByArchitecture = ReadonlyMap<ArchitectureName, MeasuredRun>;

export const measureRun = (run: ShopRun): MeasuredRun => ({
  run,
  answers: shopMetrics.map((measure) => (run.failure ? runFailed : measure.compute(run))),
});

const runFailed: MetricValue = { text: 'the run failed', isBad: true };

/**
 * Runs each architecture in turn, starting with the selected one. It yields between runs, so that it can be
 * canceled.
 *
 * @returns a function that cancels the comparison
 */
export function compareArchitectures(
  shops: readonly ShopArchitecture[],
  { faults, seed }: ComparisonInputs,
  first: ArchitectureName,
  onRun: (compared: MeasuredRun) => void,
  { schedule }: Pick<TimeSliceScheduler, 'schedule'>,
): () => void {
  const waiting = [...shops].sort((one, other) => Number(other.name === first) - Number(one.name === first));
  let cancel = schedule(next);
  function next() {
    const shop = waiting.shift();
    if (!shop) return;
    cancel = schedule(next);
    onRun(measureRun(runShop(shop, { seed, faults: toShopFaults(faults) })));
  }
  return () => cancel();
}
