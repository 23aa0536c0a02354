import { pageTurns } from '../../features/cluster-lab/engine.ts';
import { watched } from '../../grading/typecheck/worker-load-error.ts';
import { architectureNamed, allShops } from '../../systems/shop/shops.ts';
import { compare, type Compared, type Inputs } from '../../features/shop-comparison/comparison.ts';
import type { Ask, Told } from '../../features/shop-comparison/protocol.ts';
import type { Setting } from '../../features/shop-comparison/comparison-state.ts';

type Tell = (compared: Compared) => void;

/** Runs all shops with a setting. A new request replaces the previous one. */
export interface Runner {
  run(inputs: Inputs, first: Setting['architecture'], tell: Tell): void;
  close(): void;
}

/**
 * Five runs would block the page for too long. They run in a worker or, if no worker starts, in separate turns of the
 * page.
 */
export function createRunner(): Runner {
  let worker: Worker;
  try {
    worker = watched(new Worker(new URL('../../features/shop-comparison/worker.entry.ts', import.meta.url)));
  } catch {
    return inThePage();
  }
  let [number, hear]: [number, Tell] = [0, () => {}];
  let inPage: Runner | undefined;
  worker.onmessage = ({ data }: MessageEvent<Told>) => {
    const { name, answers, run } = data;
    if (data.number === number) hear({ run: { ...run, architecture: architectureNamed(name)! }, answers });
  };
  return {
    run(inputs, first, tell) {
      number += 1;
      hear = tell;
      if (inPage) return inPage.run(inputs, first, tell);
      // The constructor also succeeds if the script of the worker does not load. The error comes later.
      worker.onerror = () => (inPage ??= inThePage()).run(inputs, first, tell);
      worker.postMessage({ number, inputs, first } satisfies Ask);
    },
    close() {
      worker.terminate();
      inPage?.close();
    },
  };
}

function inThePage(): Runner {
  let close = () => {};
  return {
    run(inputs, first, tell) {
      close();
      close = compare(allShops, inputs, first, tell, pageTurns());
    },
    close: () => close(),
  };
}
