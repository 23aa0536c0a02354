import { useEffect, useRef, useState } from 'react';
import { allShops } from '../../systems/shop/shops.ts';
import type { Compared, Runs } from '../../features/shop-comparison/comparison.ts';
import type { Setting } from '../../features/shop-comparison/comparison-state.ts';
import { createRunner, type Runner } from './runs.ts';

interface Found {
  /** The finished runs of the current setting. */
  readonly fresh: Runs;
  /** The same runs, and for the other architectures those of an earlier setting. */
  readonly all: Runs;
}

const nothing: Found = { fresh: new Map(), all: new Map() };

/** The runs of a setting. The runs of the previous setting stay until the new ones are finished. */
export function useComparison({ architecture, faults, seed }: Setting) {
  const [found, setFound] = useState(nothing);
  const runner = useRef<Runner>(undefined);
  const first = useRef(architecture);
  first.current = architecture;

  useEffect(() => () => runner.current?.close(), []);
  useEffect(() => {
    runner.current ??= createRunner();
    setFound(({ all }) => ({ fresh: nothing.fresh, all }));
    runner.current.run({ faults, seed }, first.current, (one) =>
      setFound(({ fresh, all }) => ({ fresh: withOne(fresh, one), all: withOne(all, one) })),
    );
  }, [faults, seed]);

  const { fresh, all } = found;
  return {
    runs: all,
    /** The run of the selected architecture. Until it is finished, the one that was shown before. */
    shown: useLast(all.get(architecture)),
    isFresh: fresh.size === allShops.length,
  };
}

const withOne = (runs: Runs, one: Compared): Runs => new Map([...runs, [one.run.architecture.name, one]]);

function useLast(run: Compared | undefined): Compared | undefined {
  const last = useRef<Compared>(undefined);
  if (run) last.current = run;
  return last.current;
}
