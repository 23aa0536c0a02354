import { reply, type NodeId, type Program, type Time } from '../../sim/index.ts';
import { vote, type VoteDecision, type ReplicaReport } from './vote.ts';

/** What a replica computed for a client's request, which is the log entry at `position`. */
export interface ReplicaResult<Output> {
  readonly kind: 'result';
  readonly client: NodeId;
  readonly request: number;
  readonly position: number;
  readonly output: Output;
}

export interface VoterState<Output> {
  /** The results for the latest position, by replica number. */
  readonly reports: readonly ReplicaReport<Output>[];
  /** Null while these results have no majority. */
  readonly decision: Extract<VoteDecision<Output>, { outcome: 'majority' }> | null;
  readonly repliedAt: Time | null;
}

/** Results that arrive within this many milliseconds of a response are stragglers. Later ones stem from a retry. */
const stragglerWindowMs = 100;

/** A node that responds to a client once a majority of `replicas` reports the same result. It votes on one request at a time. */
export function voter<Output>(
  replicas: readonly NodeId[],
): Program<VoterState<Output>, ReplicaResult<Output>, never, { position: number; output: Output }> {
  const empty: VoterState<Output> = { reports: [], decision: null, repliedAt: null };
  return {
    init: () => empty,
    step(before, input) {
      if (input.kind !== 'message') return { state: before, effects: [] };
      const { position, output } = input.message;
      const latest = before.reports[0]?.position ?? 0;
      if (position < latest) return { state: before, effects: [] };
      const round = position > latest ? empty : before;
      const incoming = { replica: replicas.indexOf(input.from) + 1, position, state: output };
      const reports = [...round.reports.filter(({ replica }) => replica !== incoming.replica), incoming].sort(
        (a, b) => a.replica - b.replica,
      );
      // A replica that hasn't reported still counts toward the size of the group.
      const result = vote(
        replicas.map(
          (_, index) =>
            reports.find(({ replica }) => replica === index + 1) ?? {
              ...incoming,
              replica: index + 1,
              position: 0,
            },
        ),
      );
      const decision = result.outcome === 'majority' && result.position === position ? result : null;
      const state = { ...round, reports, decision };
      if (!decision || (round.repliedAt !== null && input.clock < round.repliedAt + stragglerWindowMs))
        return { state, effects: [] };
      return {
        state: { ...state, repliedAt: input.clock },
        effects: [reply(input.message, { position, output: decision.state })],
      };
    },
  };
}
