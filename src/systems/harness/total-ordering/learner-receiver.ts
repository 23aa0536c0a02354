import { HoldBackBuffer } from '#solution/total-ordering/in-order-delivery';
import type { Effect, Message, Receiver } from '../../ordering/sequenced/receiver.ts';
import type { ReceiverSolution } from '../../ordering/sequenced/replica.ts';
import type { LearnerExports } from '../exercise-system.ts';
import { createReplayer, type MethodCall } from './replay-calls.ts';

interface LearnerReceiver extends Receiver {
  readonly bufferCalls?: readonly MethodCall[];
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
        effects: [...deliveries, ...effects.filter(({ kind }) => kind === 'resend')],
      };
    },
  };
}
