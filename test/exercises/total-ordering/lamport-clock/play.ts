import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

export const play: StatefulTest<typeof Answer> = {
  // `sort` asks for the sign of the result, not for its size.
  observables: { compare: (order: number) => Math.sign(order) },
};
