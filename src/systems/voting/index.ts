export { run, type StateMachine, type Transition } from '../../sim/state-machine.ts';
export { reportsAfter, type ReplicaFault, type ReplicaGroup } from './replicas.ts';
export { vote, type VoteDecision, type ReplicaReport } from './vote.ts';
