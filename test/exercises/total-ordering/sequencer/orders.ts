import type { ExerciseOrders } from '#systems/harness/model-spec';
import { worldIn } from '#systems/harness/small-model';
import { sequencedWith } from '#systems/harness/total-ordering/sequenced';
import { neverApplied, sequencedOrders, takenNumber } from '#systems/harness/total-ordering/small';

export const orders: ExerciseOrders = {
  of: 'three requests',
  within: 'two clients, one replica, and either two duplicated messages or one duplicate and a crash',
  worlds(own, sequencer) {
    const system = sequencedWith(own, { sequencer }, ['r1']);
    const asks = { Ana: 2, Bob: 1 };
    const one = { Ana: 1 };
    return [
      sequencedOrders(system, {
        asks,
        faults: { copies: 2 },
        broken: (at) => system.always!(worldIn(at)) ?? neverApplied(at, 'r1', asks),
      }),
      sequencedOrders(system, { asks, isTorn: true, faults: { crashes: { sequencer: 1 }, copies: 1 } }),
      sequencedOrders(system, {
        journal: [1, 2],
        asks: one,
        faults: { copies: 1 },
        broken: (at) => system.always!(worldIn(at)) ?? neverApplied(at, 'r1', one),
      }),
      // The first entry was deleted from the journal.
      sequencedOrders(system, { journal: [2, 3], asks: one, broken: takenNumber }),
    ];
  },
};
