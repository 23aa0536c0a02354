import type { ExerciseModelCheck } from '#systems/harness/model-spec';
import { globalStateAsWorld } from '#systems/harness/model-adapters';
import { learnerSequencedSystem } from '#systems/harness/total-ordering/sequenced-system';
import {
  findUnappliedRequest,
  sequencerModel,
  findDuplicateSequenceNumber,
} from '#systems/harness/total-ordering/sequencer-model';

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'three requests',
  bounds: 'two clients, one replica, and either two duplicated messages or one duplicate and a crash',
  models(own, sequencer) {
    const system = learnerSequencedSystem(own, { sequencer }, ['r1']);
    const asks = { Ana: 2, Ben: 1 };
    const one = { Ana: 1 };
    return [
      sequencerModel(system, {
        requestCounts: asks,
        faults: { copies: 2 },
        violation: (at) => system.invariant!(globalStateAsWorld(at)) ?? findUnappliedRequest(at, 'r1', asks),
      }),
      sequencerModel(system, {
        requestCounts: asks,
        canCrashMidStep: true,
        faults: { crashes: { sequencer: 1 }, copies: 1 },
      }),
      sequencerModel(system, {
        journal: [1, 2],
        requestCounts: one,
        faults: { copies: 1 },
        violation: (at) => system.invariant!(globalStateAsWorld(at)) ?? findUnappliedRequest(at, 'r1', one),
      }),
      // The first entry was deleted from the log.
      sequencerModel(system, { journal: [2, 3], requestCounts: one, violation: findDuplicateSequenceNumber }),
    ];
  },
};
