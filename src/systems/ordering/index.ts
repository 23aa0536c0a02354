export { compareTimestamps, isStable, lamportClock, receive, timestampOf, tick } from './lamport.ts';
export type { LamportClock, Timestamp } from './lamport.ts';
export type { ClientReply, ClientRequest } from './request.ts';
export { journal } from './journal-machine.ts';
export { appliedCommands, totalOrderCheck, checkReplicas, type ReplicaCheck } from './request-outcomes.ts';
export { receiverSolution, sequencedReplica, type ReplicaState } from './sequenced/replica.ts';
export { sequencer, sequencerSolution, type SequencerState } from './sequenced/sequencer.ts';
export type { SequencerMessage } from './sequenced/messages.ts';
export { sequencedSystem } from './sequenced/system.ts';
export { majorityOf } from './quorum/majority.ts';
export { quorumSolution, type QuorumMemberState } from './quorum/member.ts';
export { quorumSystem } from './quorum/system.ts';
export { partitionFor } from './kafka/partitioner.ts';
export {
  createPaymentFakes,
  emptyPaymentStorage,
  findWrongPayment,
  type PaymentStorage,
} from './kafka/payment-fakes.ts';
export type { BrokerState } from './kafka/broker.ts';
export type { Acks } from './kafka/messages.ts';
export { kafkaSystem } from './kafka/system.ts';
