import type { Decision, Report, StateMachine } from '../../voting/index.ts';
import {
  sequencedReplica,
  sequencer,
  type ReplicaState,
  type SequencerMessage,
} from '../../ordering/index.ts';
import { note, send, type Input, type NodeId, type Program, type System } from '../../../sim/index.ts';

/** To the voter. */
export interface Reporting<State> {
  readonly kind: 'report';
  readonly report: Report<State>;
}

export interface VoterState<State> {
  /** The latest report of each replica. */
  readonly reports: readonly Report<State>[];
  readonly decision: Decision<State> | null;
}

export interface Voted<State> {
  readonly replicas: readonly NodeId[];
  machineOf(replica: NodeId): StateMachine<State, string, unknown>;
  vote(reports: readonly Report<State>[]): Decision<State>;
  /** What a wrong bit makes of a state, different for each replica. The timer `bit-flip` of a replica causes it. */
  flip(state: State, replica: number): State;
}

/** Replicas apply the entries of a sequencer, and report each new state to a voter. */
export function votedSystem<State>({ replicas, machineOf, vote, flip }: Voted<State>): System {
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
        return { state, effects: [...effects, send<Reporting<State>>('voter', { kind: 'report', report })] };
      },
    };
  };

  const initial = replicas.map((node, nth) => ({
    replica: nth + 1,
    position: 0,
    state: machineOf(node).initial,
  }));
  return {
    nodes: ['sequencer', ...replicas, 'voter'],
    program(node) {
      if (node === 'voter') return voterWith(vote, initial);
      return replicas.includes(node) ? replicaOf(node) : sequencer({ receivers: replicas });
    },
    clients: { retryAfter: 150, insists: true, tries: 40 },
    readCommand: (words) => words,
  };
}

/** Decides anew with each report that is not older than the last one of the same replica. */
export const voterWith = <State>(
  vote: Voted<State>['vote'],
  initial: readonly Report<State>[],
): Program<VoterState<State>, Reporting<State>> => ({
  init: () => ({ reports: initial, decision: null }),
  step(before, input) {
    if (input.kind !== 'message') return { state: before, effects: [] };
    const { report } = input.message;
    const isNews = (old: Report<State>) => old.replica === report.replica && old.position <= report.position;
    const reports = before.reports.map((old) => (isNews(old) ? report : old));
    return { state: { reports, decision: vote(reports) }, effects: [] };
  },
});
