import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

export const play: StatefulTest<typeof Answer> = {
  turns: 60,
  begin({ vote }) {
    return (draw) => {
      const states: readonly Answer.Balances[] = [{ ana: 5 }, { ana: 5 }, { ana: 5 }, { ana: 5, bo: 1 }, {}];
      const reports = Array.from({ length: draw.integer(24) }, (_, at) => ({
        replica: 100 - 3 * at,
        position: draw.pick([10, 10, 10, 10, 9, 11, 0]),
        state: draw.pick(states),
      }));
      vote(reports);
    };
  },
};
