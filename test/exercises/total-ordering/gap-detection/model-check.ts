import { WorldError, type Program } from '#course/sim';
import type { ReplicaState, SequencerMessage } from '#course/ordering';
import type { ExerciseModelCheck, ModelInstance } from '#systems/harness/model-spec';
import { learnerSequencedSystem } from '#systems/harness/total-ordering/sequenced-system';
import { findUnappliedRequest, sequencerModel } from '#systems/harness/total-ordering/sequencer-model';
import { globalStateAsWorld } from '#systems/harness/model-adapters';

export const modelCheckSpec: ExerciseModelCheck = {
  of: 'up to three sequenced messages',
  within: 'one replica, and either no timers or two messages with heartbeats and retries',
  worlds(own, gapDetector) {
    const system = learnerSequencedSystem(own, { gapDetector }, ['r1']);
    const checkedSystem = {
      ...system,
      program: (node: string) =>
        node === 'r1' ? withRetransmissionCheck(system.program(node) as never) : system.program(node),
    };
    const world = (
      journal: readonly number[],
      asks: Readonly<Record<string, number>>,
      faults: ModelInstance['faults'],
    ) =>
      sequencerModel(checkedSystem, {
        journal,
        requestCounts: asks,
        faults,
        broken: (at) => system.always!(globalStateAsWorld(at)) ?? findUnappliedRequest(at, 'r1', asks),
      });
    return [
      world([], { Ana: 3 }, {}),
      world([1], { Ana: 1 }, { timeouts: { 'sequencer heartbeat': 2 } }),
      world([1], { Ana: 1 }, { timeouts: { 'sequencer heartbeat': 1, 'r1 ask': 2 } }),
    ];
  },
};

interface CheckedReplica extends ReplicaState<unknown, unknown> {
  /** The highest sequence number that the replica knows to exist. */
  readonly known?: number;
}

/**
 * Checks that the replica requests each missing number as soon as it detects the gap, and again only when its
 * timer fires.
 */
const withRetransmissionCheck = ({
  init,
  step,
}: Program<CheckedReplica, SequencerMessage>): Program<CheckedReplica, SequencerMessage> => ({
  init,
  step(before, input) {
    const { state, effects } = step(before, input);
    const { known = 0 } = before;
    const latest = input.kind === 'message' ? Math.max(known, lastIn(input.message)) : known;
    const requested = new Set(
      effects.flatMap((effect) =>
        effect.kind === 'send' && effect.message.kind === 'ask' ? [...numbersIn(effect.message)] : [],
      ),
    );
    const hasReceived = (number: number) => state.heard.some(({ sequence }) => sequence === number);
    for (const number of requested) {
      if (hasReceived(number))
        throw new WorldError(`The replica requested sequence number ${number}, which it already has.`);
      if (input.kind !== 'timer' && number <= known)
        throw new WorldError(`The replica requested sequence number ${number} again before its timer fired.`);
    }
    for (let number = input.kind === 'timer' ? 1 : known + 1; number <= latest; number++)
      if (!hasReceived(number) && !requested.has(number))
        throw new WorldError(
          `The replica knows that sequence number ${number} is missing, but doesn’t request it.`,
        );
    return { state: { ...state, known: latest }, effects };
  },
});

const lastIn = (message: SequencerMessage): number =>
  message.kind === 'entry' ? message.entry.sequence : message.kind === 'heartbeat' ? message.last : 0;

function* numbersIn({ from, to }: { readonly from: number; readonly to: number }) {
  for (let number = from; number <= to; number++) yield number;
}
