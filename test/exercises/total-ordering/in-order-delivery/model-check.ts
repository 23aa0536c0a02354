import type { ExerciseModelCheck } from '#systems/harness/model-spec';
import { globalStateAsWorld, withMessageFilter } from '#systems/harness/model-adapters';
import { learnerSequencedSystem } from '#systems/harness/total-ordering/sequenced-system';
import { findUnappliedRequest, sequencerModel } from '#systems/harness/total-ordering/sequencer-model';

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'three sequenced messages',
  bounds: 'one replica, two duplicated messages',
  models(own, buffer) {
    const system = learnerSequencedSystem(own, { buffer }, ['r1']);
    // Nothing is lost here, and a retransmission would hide a buffer that drops early messages.
    const program = (node: string) => withMessageFilter(system.program(node), () => node !== 'r1');
    const requestCounts = { Ana: 3 };
    return [
      sequencerModel(
        { ...system, program },
        {
          requestCounts,
          faults: { copies: 2 },
          violation: (at) =>
            system.invariant!(globalStateAsWorld(at)) ?? findUnappliedRequest(at, 'r1', requestCounts),
        },
      ),
    ];
  },
};
