/** Replaces one half of a replica's receiver with a learner's class. The other half stays as it is. */
import { GapDetector } from '#solution/total-ordering/gap-detection';
import { HoldBackBuffer } from '#solution/total-ordering/in-order-delivery';
import type { Effect, Message, Receiver, Step } from '../../ordering/sequenced/receiver.ts';
import type { ReceiverSolution } from '../../ordering/sequenced/replica.ts';
import type { LearnerExports } from '../exercise-system.ts';
import { createReplayer, type MethodCall } from './replay-calls.ts';

interface LearnerReceiver extends Receiver {
  readonly bufferCalls?: readonly MethodCall[];
  readonly detectorCalls?: readonly MethodCall[];
}

/** The learner's `HoldBackBuffer` decides what is delivered. */
export function withLearnerBuffer(
  base: ReceiverSolution,
  learnerExports: LearnerExports,
  onFallback: (name: string) => void,
): ReceiverSolution {
  const replay = createReplayer(learnerExports['HoldBackBuffer'], HoldBackBuffer, onFallback);
  return {
    ...base,
    onMessage(before: LearnerReceiver, message) {
      const { receiver, effects } = base.onMessage(before, message);
      const bufferCalls = [...(before.bufferCalls ?? []), ['receive', message] as const];
      const deliveries = replay<Message[]>(bufferCalls).map(({ sequence, command }): Effect => ({
        kind: 'deliver',
        message: { sequence, command },
      }));
      return {
        receiver: { ...before, ...receiver, bufferCalls },
        effects: [...deliveries, ...effects.filter(({ kind }) => kind === 'ask')],
      };
    },
  };
}

/** The learner's `GapDetector` decides what is requested. */
export function withLearnerGapDetector(
  base: ReceiverSolution,
  learnerExports: LearnerExports,
  onFallback: (name: string) => void,
): ReceiverSolution {
  const replay = createReplayer(learnerExports['GapDetector'], GapDetector, onFallback);
  function withRequests(before: LearnerReceiver, { receiver, effects }: Step, call: MethodCall) {
    const detectorCalls = [...(before.detectorCalls ?? []), call];
    const requests = replay<number[]>(detectorCalls).map((sequence): Effect => ({
      kind: 'ask',
      from: sequence,
      to: sequence,
    }));
    return {
      receiver: { ...before, ...receiver, detectorCalls },
      effects: [...effects.filter(({ kind }) => kind === 'deliver'), ...requests],
    };
  }
  return {
    ...base,
    onMessage: (before, message) =>
      withRequests(before, base.onMessage(before, message), ['onMessage', message.sequence]),
    onHeartbeat: (before, last) =>
      withRequests(before, base.onHeartbeat(before, last), ['onHeartbeat', last]),
    onTimer: (before) => withRequests(before, base.onTimer(before), ['onTimer']),
  };
}
