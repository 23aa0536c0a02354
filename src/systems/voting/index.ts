export { run, type StateMachine, type Transition } from '../../sim/state-machine.ts';
export {
  reportsAfter,
  type Lagging,
  type ReplicaFault,
  type ReplicaGroup,
  type SkippedInput,
  type WrongValue,
} from './replicas.ts';
export { sameState } from '../../lib/data/deep-equal.ts';
export { vote, type Decision, type Report } from './vote.ts';
