import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

export const play: StatefulTest<typeof Answer> = {
  // `sort` uses only the sign of the result.
  observables: { compare: (order: number) => Math.sign(order) },
};
