import type { VoteDecision, ReplicaReport, StateMachine } from '../../voting/index.ts';
import {
  sequencedReplica,
  sequencer,
  type ReplicaState,
  type SequencerMessage,
} from '../../ordering/index.ts';
import { note, send, type Input, type NodeId, type Program, type System } from '../../../sim/index.ts';

/** A replica's message to the voter. */
export interface ReportMessage<State> {
  readonly kind: 'report';
  readonly report: ReplicaReport<State>;
}

export interface VoterNodeState<State> {
  /** The latest report of each replica. */
  readonly reports: readonly ReplicaReport<State>[];
  readonly decision: VoteDecision<State> | null;
}

export interface VotingSystemOptions<State> {
  readonly replicas: readonly NodeId[];
  machineOf(replica: NodeId): StateMachine<State, string, unknown>;
  vote(reports: readonly ReplicaReport<State>[]): VoteDecision<State>;
  /** Corrupts a state, differently for each replica. Called when a replica's `bit-flip` timer fires. */
  flip(state: State, replica: number): State;
}

/** Replicas apply the entries of a sequencer, and report each new state to a voter. */
export function votingSystem<State>({ replicas, machineOf, vote, flip }: VotingSystemOptions<State>): System {
  type Replica = ReplicaState<State, unknown>;

  const replicaOf = (node: NodeId) => {
    const number = replicas.indexOf(node) + 1;
    const program = sequencedReplica(machineOf(node));
    return {
      init: program.init,
      step(before: Replica, input: Input<SequencerMessage, string>) {
        if (input.kind === 'timer' && input.timer === 'bit-flip') {
          const machine = flip(before.machine, number);
          return { state: { ...before, machine }, effects: [note('has a flipped bit in memory')] };
        }
        const { state, effects } = program.step(before, input);
        const position = state.applied.length;
        if (position === before.applied.length) return { state, effects };
        const report = { replica: number, position, state: state.machine };
        return {
          state,
          effects: [...effects, send<ReportMessage<State>>('voter', { kind: 'report', report })],
        };
      },
    };
  };

  const initial = replicas.map((node, index) => ({
    replica: index + 1,
    position: 0,
    state: machineOf(node).initial,
  }));
  return {
    nodes: ['sequencer', ...replicas, 'voter'],
    program(node) {
      if (node === 'voter') return voterProgram(vote, initial);
      return replicas.includes(node) ? replicaOf(node) : sequencer({ receivers: replicas });
    },
    clients: { retryAfter: 150, insists: true, tries: 40 },
    readCommand: (command) => command,
  };
}

/**
 * The voter's program. It votes again after every report, and ignores one that's older than that replica's
 * latest.
 */
export const voterProgram = <State>(
  vote: VotingSystemOptions<State>['vote'],
  initial: readonly ReplicaReport<State>[],
): Program<VoterNodeState<State>, ReportMessage<State>> => ({
  init: () => ({ reports: initial, decision: null }),
  step(before, input) {
    if (input.kind !== 'message') return { state: before, effects: [] };
    const { report } = input.message;
    const isSuperseded = (old: ReplicaReport<State>) =>
      old.replica === report.replica && old.position <= report.position;
    const reports = before.reports.map((old) => (isSuperseded(old) ? report : old));
    return { state: { reports, decision: vote(reports) }, effects: [] };
  },
});
