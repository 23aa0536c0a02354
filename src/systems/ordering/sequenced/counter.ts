import type { System } from '../../../sim/index.ts';
import type { StateMachine } from '../../voting/index.ts';
import { sequencedReplica, type ReceiverSolution } from './replica.ts';
import { sequencer } from './sequencer.ts';

/** A number with two commands whose order matters. */
export const counterMachine: StateMachine<number, string, null> = {
  initial: 100,
  apply: (x, command) => ({ state: command === 'double' ? x * 2 : x + 10, output: null }),
};

export const replicaIds = ['r1', 'r2', 'r3'];

/** A sequencer and three replicas of the counter. @param receiver the reference solution by default */
export const sequencedCounterSystem = (receiver?: ReceiverSolution): System => ({
  nodes: ['sequencer', ...replicaIds],
  program: (node) =>
    node === 'sequencer' ? sequencer({ receivers: replicaIds }) : sequencedReplica(counterMachine, receiver),
  clients: { retryAfter: 150, retriesSameNode: true, maxAttempts: 100 },
  readCommand: (text) => text,
});
