import { useEffect, useRef, useState } from 'react';
import { allShops } from '../../systems/shop/shops.ts';
import type { MeasuredRun, RunsByArchitecture } from '../../features/shop-comparison/comparison.ts';
import type { ShopSettings } from '../../features/shop-comparison/settings.ts';
import { createComparisonRunner, type ComparisonRunner } from './comparison-runner.ts';

interface Results {
  /** The finished runs of the current setting. */
  readonly fresh: RunsByArchitecture;
  /** The latest run of each architecture, which can be from earlier settings. */
  readonly all: RunsByArchitecture;
}

const noResults: Results = { fresh: new Map(), all: new Map() };

/** Runs every architecture with these settings. Previous results stay until new ones replace them. */
export function useComparison({ architecture, faults, seed }: ShopSettings) {
  const [results, setResults] = useState(noResults);
  const runner = useRef<ComparisonRunner>(undefined);
  const first = useRef(architecture);
  first.current = architecture;

  useEffect(() => () => runner.current?.close(), []);
  useEffect(() => {
    runner.current ??= createComparisonRunner();
    setResults(({ all }) => ({ fresh: noResults.fresh, all }));
    runner.current.run({ faults, seed }, first.current, (one) =>
      setResults(({ fresh, all }) => ({ fresh: withResult(fresh, one), all: withResult(all, one) })),
    );
  }, [faults, seed]);

  const { fresh, all } = results;
  return {
    runs: all,
    /** The run of the selected architecture. Until it is finished, the one that was shown before. */
    shown: useLast(all.get(architecture)),
    isFresh: fresh.size === allShops.length,
  };
}

const withResult = (runs: RunsByArchitecture, one: MeasuredRun): RunsByArchitecture =>
  new Map([...runs, [one.run.architecture.name, one]]);

function useLast(run: MeasuredRun | undefined): MeasuredRun | undefined {
  const last = useRef<MeasuredRun>(undefined);
  if (run) last.current = run;
  return last.current;
}
