import type { StateMachine } from '../../sim/state-machine.ts';
import type { ReplicaReport } from './vote.ts';

/** A fault in one replica, or in `all` of them, such as a bug that they share. */
export type ReplicaFault<State> = { readonly replica: number | 'all' } & (
  | WrongValue<State>
  | SkippedInput
  | Lagging
);

/** The replica computes a wrong state when it applies the entry at `position`. The first entry is 1. */
export interface WrongValue<State> {
  readonly kind: 'wrong-value';
  readonly position: number;
  readonly corrupt: (state: State) => State;
}

/** The replica counts the entry at `position` as applied, but the entry never reaches the machine. */
export interface SkippedInput {
  readonly kind: 'skipped-input';
  readonly position: number;
}

/** The replica is always `by` entries behind, but its state is correct for its position. */
export interface Lagging {
  readonly kind: 'lagging';
  readonly by: number;
}

/** Replicas of one machine, numbered from 1, that apply the same log, and their faults. */
export interface ReplicaGroup<State, Input, Output> {
  readonly machine: StateMachine<State, Input, Output>;
  readonly log: readonly Input[];
  readonly replicas: number;
  readonly faults?: readonly ReplicaFault<State>[];
}

/** The reports of all replicas after the first `delivered` entries of the log were sent to them. */
export function reportsAfter<State, Input, Output>(
  group: ReplicaGroup<State, Input, Output>,
  delivered: number = group.log.length,
): readonly ReplicaReport<State>[] {
  const { log, replicas, faults = [] } = group;
  if (!Number.isInteger(replicas) || replicas < 1) {
    throw new RangeError(`A group needs at least 1 replica, but has ${replicas}.`);
  }
  if (!Number.isInteger(delivered) || delivered < 0 || delivered > log.length) {
    throw new RangeError(`The log holds ${log.length} entries, so the replicas cannot receive ${delivered}.`);
  }
  for (const fault of faults) validateFault(fault, replicas);

  return Array.from({ length: replicas }, (_, index) => {
    const replica = index + 1;
    const replicaFaults = faults.filter((fault) => fault.replica === 'all' || fault.replica === replica);
    const lag = replicaFaults.reduce((sum, fault) => sum + (fault.kind === 'lagging' ? fault.by : 0), 0);
    const position = Math.max(0, delivered - lag);
    return { replica, position, state: stateAt(group, position, replicaFaults) };
  });
}

function stateAt<State, Input, Output>(
  { machine, log }: ReplicaGroup<State, Input, Output>,
  position: number,
  faults: readonly ReplicaFault<State>[],
): State {
  return log.slice(0, position).reduce((before, input, index) => {
    const entryFaults = faults.filter((fault) => fault.kind !== 'lagging' && fault.position === index + 1);
    const skipped = entryFaults.some((fault) => fault.kind === 'skipped-input');
    const after = skipped ? before : machine.apply(before, input).state;
    return entryFaults.reduce(
      (state, fault) => (fault.kind === 'wrong-value' ? fault.corrupt(state) : state),
      after,
    );
  }, machine.initial);
}

function validateFault<State>(fault: ReplicaFault<State>, replicas: number): void {
  const { replica, kind } = fault;
  if (replica !== 'all' && !(Number.isInteger(replica) && replica >= 1 && replica <= replicas)) {
    throw new RangeError(`A fault targets replica ${replica}, but the group has replicas 1 to ${replicas}.`);
  }
  const count = kind === 'lagging' ? fault.by : fault.position;
  if (!Number.isInteger(count) || count < 1) {
    const requirement = kind === 'lagging' ? 'A replica must lag by' : 'A fault must start at entry';
    throw new RangeError(`${requirement} 1 or more, but got ${count}.`);
  }
}
